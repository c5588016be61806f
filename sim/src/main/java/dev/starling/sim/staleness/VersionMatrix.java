package dev.starling.sim.staleness;

import dev.starling.version.Origins;
import dev.starling.version.Version;
import java.util.Arrays;

/**
 * What every learner knows of every tracked origin, and the arithmetic of gossip on it: the version
 * vectors of n learners as one matrix of counts, without models. Fed with the updates and pushes of
 * a run in their order, it holds exactly the versions that the learners of that run hold (a learner
 * that comes back with a higher incarnation is outside of it).
 *
 * <p>A push reads one of the {@link PackedRows} and raises another. At a million learners both are
 * far away in memory. Optionally each row has a second half, the births: for each origin the tick
 * at which the newest information that the row holds left the origin. They travel like versions,
 * since a clock is an origin whose version is the time.
 *
 * <p>Used by one thread.
 */
public final class VersionMatrix {
  /** Most counts that one matrix holds. */
  static final int LARGEST = Integer.MAX_VALUE - 64;

  private final Origins origins;
  private final int columns;
  private final int width;
  private final int[] columnOf;
  private final int[] newest;
  private final PackedRows rows;

  /** Nobody has made an update yet. */
  public VersionMatrix(Origins origins) {
    this(origins, false);
  }

  VersionMatrix(Origins origins, boolean births) {
    this.origins = origins;
    columns = origins.count();
    width = births ? 2 * columns : columns;
    newest = new int[columns];

    columnOf = new int[origins.learners()];
    Arrays.fill(columnOf, -1);
    for (int column = 0; column < columns; column++) {
      columnOf[origins.learnerAt(column)] = column;
    }
    rows = new PackedRows(origins.learners(), width, births ? Integer.SIZE : Byte.SIZE);
  }

  public Origins origins() {
    return origins;
  }

  /** {@code learner} has made one more update. */
  public void update(int learner) {
    int column = columnOf[learner];
    if (column >= 0) {
      newest[column] = Math.incrementExact(newest[column]);
      rows.set(learner, column, newest[column]);
    }
  }

  /** {@code target} has mixed in the model of {@code source}. */
  public void push(int source, int target) {
    rows.raise(target, rows, source);
  }

  /** Both have mixed in the other's model, as it was before. */
  public void exchange(int learner, int other) {
    rows.raise(learner, rows, other);
    rows.copy(other, rows, learner);
  }

  /** {@code target} has heard of the work of one {@code origin} what {@code source} knows. */
  public void push(int source, int target, int origin) {
    int column = columnOf[origin];
    if (column < 0) {
      return;
    }
    for (int c = column; c < width; c += columns) {
      rows.set(target, c, Math.max(rows.get(target, c), rows.get(source, c)));
    }
  }

  /** What {@code holder} has of {@code origin}, as a learner's vector says it. */
  public long version(int holder, int origin) {
    return Version.of(0, rows.get(holder, tracked(origin)));
  }

  /** S: updates of {@code origin} that {@code holder} lacks. */
  public long staleness(int origin, int holder) {
    return Version.behind(version(holder, origin), version(origin, origin));
  }

  /** Mean of S over all pairs of a tracked origin and another learner; 0 for a learner alone. */
  public double meanStaleness() {
    long sum = 0;
    for (int holder = 0; holder < learners(); holder++) {
      for (int column = 0; column < columns; column++) {
        sum += newest[column] - rows.get(holder, column);
      }
    }
    return learners() == 1 ? 0 : (double) sum / ((long) columns * (learners() - 1));
  }

  int learners() {
    return columnOf.length;
  }

  int columns() {
    return columns;
  }

  /** Counts of one row, births included. */
  int width() {
    return width;
  }

  boolean hasBirths() {
    return width > columns;
  }

  /** The column of {@code learner}, or −1 when it is not tracked. */
  int columnOf(int learner) {
    return columnOf[learner];
  }

  /** Updates that the origin in {@code column} has made. */
  int newest(int column) {
    return newest[column];
  }

  /** By learner. */
  PackedRows rows() {
    return rows;
  }

  /** The information that {@code learner} has of itself is of the time {@code tick}. */
  void stamp(int learner, int tick) {
    int column = columnOf[learner];
    if (column >= 0) {
      rows.set(learner, columns + column, tick);
    }
  }

  /**
   * Copies what {@code learner} knows of itself to a row of {@code into}, and zeros for the others.
   */
  void captureOwn(int learner, PackedRows into, int row) {
    into.clear(row);
    int column = columnOf[learner];
    for (int c = column; column >= 0 && c < width; c += columns) {
      into.set(row, c, rows.get(learner, c));
    }
  }

  private int tracked(int origin) {
    int column = columnOf[origin];
    if (column < 0) {
      throw new IllegalArgumentException("learner " + origin + " is not a tracked origin");
    }
    return column;
  }
}
