package dev.starling.learning;

import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;

/**
 * One learner's view of the progress toward an update limit that all learners share: the updates in
 * its version vector, across incarnations, divided by the origins that it has heard from. An origin
 * that has left still counts, so the others make its remaining updates.
 *
 * <p>Unless a learner restarts, the sum is a lower bound on the updates made, and gossip brings
 * every learner to the same sum. The learners therefore finish together, and never early. The
 * progress of {@link UpdateRateEstimator} has neither property, since it depends on when each
 * origin was first heard: the last learner would have to make up the difference alone, n updates
 * for each unit. Used by one thread.
 */
final class SharedProgress {
  private final VersionVector versions;
  private final UpdateRateEstimator rates;

  /** Known updates of other learners that {@link UpdateRateEstimator#advances()} leaves out. */
  private long offset;

  /** Origins heard from at the last count of the whole vector; 0 if a count is due. */
  private int heard;

  private boolean isReached;

  SharedProgress(VersionVector versions, UpdateRateEstimator rates) {
    this.versions = versions;
    this.rates = rates;
  }

  /**
   * Returns the mean number of updates per learner.
   *
   * @param updatesBefore the learner's own updates in its earlier incarnations
   */
  double mean(long updatesBefore) {
    long counted = rates.advances() + updatesBefore + Version.count(versions.own());
    if (heard != versions.heard()) {
      heard = versions.heard();
      offset = Math.max(offset, sumOfVector(updatesBefore) - counted);
    }
    return (double) (offset + counted) / heard;
  }

  /** Compares the mean with {@code limit}, at the end of an update. */
  void onUpdate(long updatesBefore, long limit) {
    isReached |= mean(updatesBefore) >= limit;
  }

  /** Whether the mean has ever reached the limit; a newly heard origin may lower it again. */
  boolean isReached() {
    return isReached;
  }

  /** Must be called after the version vector is replaced. */
  void onReplaced() {
    heard = 0;
  }

  void save(StateWriter out) {
    out.putLong(offset + rates.advances());
    out.putInt(heard);
    out.putInt(isReached ? 1 : 0);
  }

  void restore(StateReader in) {
    offset = in.getLong() - rates.advances();
    heard = in.getInt();
    isReached = in.getInt() != 0;
  }

  /**
   * A version does not show the updates of earlier incarnations. Learners mostly restart together,
   * so the learner's own number stands in for that of each restarted origin.
   */
  private long sumOfVector(long updatesBefore) {
    long sum = updatesBefore + Version.count(versions.own());
    for (int column = 0; column < versions.count(); column++) {
      if (column != versions.ownColumn()) {
        long version = versions.column(column);
        sum += Version.count(version) + (Version.incarnation(version) > 0 ? updatesBefore : 0);
      }
    }
    return sum;
  }
}
