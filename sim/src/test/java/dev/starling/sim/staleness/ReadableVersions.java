package dev.starling.sim.staleness;

import dev.starling.version.Origins;
import dev.starling.version.Version;

/** A version matrix whose entries can be compared with those of real learners. */
public final class ReadableVersions extends VersionMatrix {
  public ReadableVersions(Origins origins) {
    this(origins, false);
  }

  ReadableVersions(Origins origins, boolean births) {
    super(origins, births);
  }

  /**
   * Returns {@code holder}'s version of {@code origin}, encoded as in a learner's version vector.
   */
  public long version(int holder, int origin) {
    return Version.of(0, rows().get(holder, tracked(origin)));
  }

  /** Returns the staleness S: the number of {@code origin}'s updates that {@code holder} lacks. */
  public long staleness(int origin, int holder) {
    return Version.behind(version(holder, origin), version(origin, origin));
  }

  /**
   * Returns the mean of S over all pairs of a tracked origin and another learner; 0 for a single
   * learner.
   */
  public double meanStaleness() {
    long sum = 0;
    for (int holder = 0; holder < learners(); holder++) {
      for (int column = 0; column < columns(); column++) {
        sum += newest(column) - rows().get(holder, column);
      }
    }
    return learners() == 1 ? 0 : (double) sum / ((long) columns() * (learners() - 1));
  }

  private int tracked(int origin) {
    int column = columnOf(origin);
    if (column < 0) {
      throw new IllegalArgumentException("learner " + origin + " is not a tracked origin");
    }
    return column;
  }
}
