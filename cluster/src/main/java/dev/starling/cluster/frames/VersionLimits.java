package dev.starling.cluster.frames;

import dev.starling.cluster.measure.OwnProgress;
import dev.starling.version.Version;
import dev.starling.wire.SentVersions;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Plausibility limits for the versions in frames, derived from the progress that nodes report for
 * their own learners over the control plane several times a second:
 *
 * <ul>
 *   <li>an update count is at most {@value #LEAP} times the highest reported count, plus {@value
 *       #HEAD_START};
 *   <li>a new incarnation is valid only after its host node has reported it.
 * </ul>
 *
 * <p>Versions only increase, so without these limits one fabricated number would persist until the
 * end of the run. A value is accepted while no report covers it. One thread writes; any thread may
 * read.
 */
public final class VersionLimits implements SentVersions.Validator {
  /** Far more than the growth between two reports of a node, except for the very first updates. */
  static final int LEAP = 4;

  static final long HEAD_START = 1024;

  /** Every node has reported its learners within this time after the first report. */
  static final long ALL_TOLD_NS = TimeUnit.SECONDS.toNanos(2);

  private static final int UNTOLD = Integer.MAX_VALUE;

  /** The newest incarnation of each tracked learner. */
  private final AtomicIntegerArray lives;

  private volatile long limit = Long.MAX_VALUE;
  private long most;
  private boolean hasHeard;
  private long firstNs;

  /**
   * @param columns the length of the run's version vectors
   */
  public VersionLimits(int columns) {
    lives = new AtomicIntegerArray(columns);
    for (int column = 0; column < columns; column++) {
      lives.set(column, UNTOLD);
    }
  }

  /** Records a node's progress report for its own learners. */
  public void hear(OwnProgress told, long nowNs) {
    for (int i = 0; i < told.columns().length; i++) {
      int column = told.columns()[i];
      if (isTracked(column)) {
        int known = lives.get(column);
        int life = told.incarnations()[i];
        lives.set(column, known == UNTOLD ? life : Math.max(known, life));
      }
    }
    most = Math.max(most, told.mostUpdates());
    if (!hasHeard) {
      hasHeard = true;
      firstNs = nowNs;
    }
    if (nowNs - firstNs >= ALL_TOLD_NS) {
      limit = LEAP * most + HEAD_START;
    }
  }

  @Override
  public boolean allows(int column, long version) {
    return Version.count(version) <= limit
        && (!isTracked(column) || Version.incarnation(version) <= lives.get(column));
  }

  private boolean isTracked(int column) {
    return column >= 0 && column < lives.length();
  }
}
