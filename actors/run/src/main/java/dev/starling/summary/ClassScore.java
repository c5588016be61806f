package dev.starling.summary;

import dev.starling.model.ConfusionCounts;

/**
 * How well one model tells one class.
 *
 * @param name as the data have it, or its number
 * @param samples of it among those looked at; may be 0
 * @param recall share of these that was told right, 0 to 1; null where there are none
 * @param precision share of the answers for this class that was right; null where there was none
 */
public record ClassScore(String name, int samples, Double recall, Double precision) {
  /** Drops what is not finite. */
  public ClassScore {
    recall = Finite.orNull(recall);
    precision = Finite.orNull(precision);
  }

  static ClassScore of(String name, ConfusionCounts tally) {
    return new ClassScore(name, tally.samples(), tally.recall(), tally.precision());
  }
}
