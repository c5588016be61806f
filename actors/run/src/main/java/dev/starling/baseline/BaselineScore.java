package dev.starling.baseline;

import dev.starling.model.Evaluation;
import java.util.List;
import java.util.Objects;

/**
 * The evaluation of one baseline's final model.
 *
 * @param test metrics on the test set, used only for reporting
 * @param validation metrics on the validation set, used for model selection
 * @param fingerprint hash of θ; see {@link Fingerprint}
 * @param sites scores on the test samples of each client, or of its own client for a local-only
 *     model; empty unless the partitions are clients
 */
public record BaselineScore(
    Evaluation test, Evaluation validation, long fingerprint, List<ClientScore> sites) {
  public BaselineScore {
    Objects.requireNonNull(test, "test");
    Objects.requireNonNull(validation, "validation");
    sites = List.copyOf(sites);
  }
}
