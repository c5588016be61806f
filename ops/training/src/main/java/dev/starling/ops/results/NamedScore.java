package dev.starling.ops.results;

import dev.starling.summary.ModelScore;
import java.util.Optional;

/**
 * One row of a report's table of scores.
 *
 * @param name a noun phrase without an article: "saved model"
 * @param score any component but the number of samples may be null
 */
public record NamedScore(String name, ModelScore score) {
  /** Returns the row of {@link ModelScore#constant}, if there is one. */
  public Optional<NamedScore> constant() {
    return score.constant().map(constant -> new NamedScore("constant prediction", constant));
  }
}
