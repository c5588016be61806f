package dev.starling.learning;

import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.learning.settings.UpdateSettings;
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
 * for each unit.
 *
 * <p>The learners write their checkpoints in turn, so their saved sums differ. After a run is
 * resumed, every learner therefore counts on from the same {@link UpdateSettings#resumedUpdates()}.
 * Used by one thread.
 *
 * <p>The learners hear of each other's counts by gossip, so each makes about 2 updates too many,
 * and more on slow links. Where only a sample of the origins is tracked, the count is an estimate.
 */
final class SharedProgress {
  private final UpdateSettings settings;
  private final VersionVector versions;
  private final UpdateRateEstimator rates;

  /** Known updates of other learners that {@link UpdateRateEstimator#advances()} leaves out. */
  private long offset;

  /** Origins heard from at the last count of the whole vector; 0 if a count is due. */
  private int heard;

  /** Whether the vector held versions from before the run was resumed, at the last count. */
  private boolean hasOldVersions;

  private boolean isReached;

  /** The highest mean that the host has told. Not saved, since the host tells it again. */
  private long floor;

  SharedProgress(UpdateSettings settings, VersionVector versions, UpdateRateEstimator rates) {
    this.settings = settings;
    hasOldVersions = settings.firstIncarnation() > 0;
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
    if (hasOldVersions || heard != versions.heard()) {
      recount(updatesBefore, counted);
      offset = Math.max(offset, floor * heard - counted);
    }
    return Math.max((double) floor, (double) (offset + counted) / heard);
  }

  /**
   * Keeps the mean at {@code known} or above. The count goes on from there only when the origins
   * change. At other times {@code known} is ahead by updates that the version vector will learn of
   * soon, and that would then count twice.
   */
  void raiseTo(long known) {
    floor = Math.max(floor, known);
  }

  /** Compares the mean with the limit, at the end of an update. */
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
    out.putInt(settings.firstIncarnation());
    out.putInt(hasOldVersions ? 1 : 0);
    out.putInt(isReached ? 1 : 0);
  }

  void restore(StateReader in) {
    offset = in.getLong() - rates.advances();
    heard = in.getInt();
    boolean isResumed = in.getInt() < settings.firstIncarnation();
    hasOldVersions = in.getInt() != 0 || isResumed;
    isReached = in.getInt() != 0 && !isResumed;
  }

  /**
   * Corrects the sum by a pass over the whole version vector. A version does not show the updates
   * of earlier incarnations, so a restarted learner assumes that other restarted origins have made
   * as many updates as itself.
   */
  private void recount(long updatesBefore, long counted) {
    boolean hadOldVersions = hasOldVersions;
    hasOldVersions = false;
    heard = versions.heard();
    long own = Version.count(versions.own());
    long assumed = 0;
    if (hasRestarted(versions.own())) {
      own += Math.max(updatesBefore - settings.resumedUpdates(), versions.ownLost());
      assumed = own;
    }
    long sum = heard * settings.resumedUpdates() + own;
    for (int column = 0; column < versions.count(); column++) {
      long version = versions.column(column);
      if (column == versions.ownColumn() || version == Version.NONE) {
        continue;
      }
      if (Version.incarnation(version) < settings.firstIncarnation()) {
        hasOldVersions = true;
      } else {
        sum += Math.max(Version.count(version), hasRestarted(version) ? assumed : 0);
      }
    }
    // The advances of old versions are already part of the resumed updates.
    offset = hadOldVersions || hasOldVersions ? sum - counted : Math.max(offset, sum - counted);
  }

  private boolean hasRestarted(long version) {
    return Version.incarnation(version) > settings.firstIncarnation();
  }
}
