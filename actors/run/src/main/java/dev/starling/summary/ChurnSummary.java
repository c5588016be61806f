package dev.starling.summary;

/**
 * Counts of the learners that left a simulation and returned.
 *
 * @param departures crashes and graceful departures
 * @param fromCheckpoint returns from the learner's last checkpoint
 * @param fromPush returns that adopted the first model pushed to the learner
 * @param anew returns with a fresh model, because no peer could push one
 * @param updatesLost updates in the departing models that the returning models lack
 */
public record ChurnSummary(
    long departures, long fromCheckpoint, long fromPush, long anew, long updatesLost) {
  public static final ChurnSummary NONE = new ChurnSummary(0, 0, 0, 0, 0);

  public ChurnSummary withDeparture() {
    return new ChurnSummary(departures + 1, fromCheckpoint, fromPush, anew, updatesLost);
  }

  /** Counts a return from a checkpoint. */
  public ChurnSummary withRestored(long lost) {
    return new ChurnSummary(departures, fromCheckpoint + 1, fromPush, anew, updatesLost + lost);
  }

  /** Counts a return that waits for a pushed model. */
  public ChurnSummary withAwaiting(long lost) {
    return new ChurnSummary(departures, fromCheckpoint, fromPush + 1, anew, updatesLost + lost);
  }

  /** Counts a return with a fresh model. */
  public ChurnSummary withFresh(long lost) {
    return new ChurnSummary(departures, fromCheckpoint, fromPush, anew + 1, updatesLost + lost);
  }
}
