package dev.starling.baseline;

import dev.starling.model.Evaluation;
import java.util.Objects;

/**
 * The evaluation of one baseline's final model.
 *
 * @param test metrics on the test set, used only for reporting
 * @param validation metrics on the validation set, used for model selection
 * @param fingerprint hash of θ; see {@link Fingerprint}
 */
public record BaselineScore(Evaluation test, Evaluation validation, long fingerprint) {
  public BaselineScore {
    Objects.requireNonNull(test, "test");
    Objects.requireNonNull(validation, "validation");
  }
}
