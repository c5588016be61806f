package dev.starling.baseline;

import dev.starling.model.Evaluation;
import java.util.Objects;

/**
 * How the model of one bound came out.
 *
 * @param test on the test part, which is only reported
 * @param validation on the validation part, by which choices are made
 * @param fingerprint of θ: see {@link Fingerprint}
 */
public record BaselineScore(Evaluation test, Evaluation validation, long fingerprint) {
  public BaselineScore {
    Objects.requireNonNull(test, "test");
    Objects.requireNonNull(validation, "validation");
  }
}
