package dev.starling.group;

import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;

/**
 * The initial weights from which a model descends: fresh ones, loaded ones, or a checkpoint. A
 * member takes the origin of each model that it copies.
 *
 * @param checkpointAge the age of the checkpoint; 0 for none
 * @param loadScore as {@link HeaderWord#LOAD_SCORE}; 0 for a checkpoint
 * @param startedMs the epoch time at which the member with these weights started
 * @param overridesFromMs the earliest start of an origin that this one {@link #overrides}
 */
public record Origin(long checkpointAge, long loadScore, long startedMs, long overridesFromMs) {
  /** Returns the origin of a member's own weights, which overrides no other. */
  public static Origin own(long checkpointAge, long loadScore, long startedMs) {
    return new Origin(checkpointAge, checkpointAge == 0 ? loadScore : 0, startedMs, Long.MAX_VALUE);
  }

  static Origin of(SharedModel shared) {
    return new Origin(
        shared.get(HeaderWord.CHECKPOINT_AGE),
        shared.get(HeaderWord.ORIGIN_SCORE),
        shared.get(HeaderWord.ORIGIN_STARTED_MS),
        shared.get(HeaderWord.OVERRIDES_FROM_MS));
  }

  void writeTo(SharedModel shared) {
    shared.set(HeaderWord.CHECKPOINT_AGE, checkpointAge);
    shared.set(HeaderWord.ORIGIN_SCORE, loadScore);
    shared.set(HeaderWord.ORIGIN_STARTED_MS, startedMs);
    shared.set(HeaderWord.OVERRIDES_FROM_MS, overridesFromMs);
  }

  /** Whether models of the two origins may be averaged, and share their age and progress. */
  boolean isLike(Origin other) {
    return checkpointAge == other.checkpointAge && loadScore == other.loadScore;
  }

  /** Whether this origin is more likely than the other to be loaded, and neither has an age. */
  boolean outscores(Origin other) {
    return other.checkpointAge == 0 && loadScore > other.loadScore;
  }

  /** Whether models of this origin replace those of the other, whatever their ages. */
  boolean overrides(Origin other) {
    return outscores(other) && overridesFromMs <= other.startedMs;
  }

  /** Returns a copy that overrides an origin which it outscores. */
  Origin overriding(Origin other) {
    return new Origin(
        checkpointAge, loadScore, startedMs, Math.min(overridesFromMs, other.startedMs));
  }
}
