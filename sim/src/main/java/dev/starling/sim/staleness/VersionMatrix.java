package dev.starling.sim.staleness;

import dev.starling.version.Origins;
import java.util.Arrays;

/**
 * The version vectors of n learners over the tracked origins, stored as one matrix of counters,
 * with the gossip operations on them. Replaying a run's updates and pushes in order reproduces
 * exactly the versions that its learners hold. Learners that rejoin with a higher incarnation are
 * not modelled.
 *
 * <p>A push reads one of the {@link PackedRows} and merges it into another; at a million learners
 * both accesses miss the cache. Optionally each row has a second half of timestamps, the "births":
 * for each origin, the tick at which the row's latest information left that origin. Timestamps
 * propagate like versions, by maximum.
 *
 * <p>Not thread-safe.
 */
class VersionMatrix {
  /** Maximum number of counters in one matrix. */
  static final int LARGEST = Integer.MAX_VALUE - 64;

  private final int columns;
  private final int width;
  private final int[] columnOf;
  private final int[] newest;
  private final PackedRows rows;

  /** Creates a matrix with all versions at 0. */
  VersionMatrix(Origins origins, boolean births) {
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

  public void update(int learner) {
    int column = columnOf[learner];
    if (column >= 0) {
      newest[column] = Math.incrementExact(newest[column]);
      rows.set(learner, column, newest[column]);
    }
  }

  /** Records that {@code target} has mixed in the model of {@code source}. */
  public void push(int source, int target) {
    rows.raise(target, rows, source);
  }

  /** Records that each of two learners has mixed in the other's previous model. */
  public void exchange(int learner, int other) {
    rows.raise(learner, rows, other);
    rows.copy(other, rows, learner);
  }

  /** Merges only the entry of {@code origin} from {@code source} into {@code target}. */
  public void push(int source, int target, int origin) {
    int column = columnOf[origin];
    if (column < 0) {
      return;
    }
    for (int c = column; c < width; c += columns) {
      rows.set(target, c, Math.max(rows.get(target, c), rows.get(source, c)));
    }
  }

  int learners() {
    return columnOf.length;
  }

  int columns() {
    return columns;
  }

  /** Returns the number of counters per row, including timestamps. */
  int width() {
    return width;
  }

  boolean hasBirths() {
    return width > columns;
  }

  /** Returns the column of {@code learner}, or −1 if it is not tracked. */
  int columnOf(int learner) {
    return columnOf[learner];
  }

  /** Returns the number of updates made by the origin in {@code column}. */
  int newest(int column) {
    return newest[column];
  }

  /** Returns the rows, indexed by learner. */
  PackedRows rows() {
    return rows;
  }

  /** Sets the timestamp of {@code learner}'s own entry to {@code tick}. */
  void stamp(int learner, int tick) {
    int column = columnOf[learner];
    if (column >= 0) {
      rows.set(learner, columns + column, tick);
    }
  }

  /**
   * Copies {@code learner}'s own entry to a row of {@code into}, and zeroes the rest of that row.
   */
  void captureOwn(int learner, PackedRows into, int row) {
    into.clear(row);
    int column = columnOf[learner];
    for (int c = column; column >= 0 && c < width; c += columns) {
      into.set(row, c, rows.get(learner, c));
    }
  }
}
