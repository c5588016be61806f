package dev.starling.measure;

import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import java.util.BitSet;

/**
 * One sampling instant of the grid, filled incrementally: the version vectors of this node's
 * holders, and the own version of each tracked origin on any node. The vectors, holders × columns ×
 * 8 bytes, are allocated on first use. Not thread-safe.
 */
final class GridRow {
  private static final long UNUSED = -1;

  private final int learners;
  private final int columns;
  private final BitSet holders;
  private final BitSet awaiting;
  private final BitSet origins;
  private final long[] newest;

  private long index = UNUSED;
  private boolean joined;

  /** No wanted holder below this id is missing. */
  private int completeBelow;

  private int updateLength = 1;
  private long[][] known = {};

  GridRow(int learners, int columns) {
    this.learners = learners;
    this.columns = columns;
    holders = new BitSet(learners);
    awaiting = new BitSet(learners);
    origins = new BitSet(columns);
    newest = new long[columns];
  }

  /** Resets this row to collect the given index. */
  void begin(long newIndex, int newUpdateLength) {
    updateLength = newUpdateLength;
    index = newIndex;
    joined = false;
    completeBelow = 0;
    holders.clear();
    awaiting.clear();
    origins.clear();
  }

  /** Returns how many counted updates formed one update at the time of this row. */
  int updateLength() {
    return updateLength;
  }

  /**
   * Counts the updates that end among the last {@code versions} up to {@code newest}: one at every
   * multiple of {@link #updateLength()}.
   */
  long updatesAmong(long versions, long newest) {
    long count = Version.count(newest);
    return updateLength == 1 ? versions : count / updateLength - (count - versions) / updateLength;
  }

  long index() {
    return index;
  }

  /** Returns whether the row is still waiting for entries. */
  boolean isOpen() {
    return index != UNUSED && !joined;
  }

  /**
   * Records the version vector of {@code holder}, and its own version if it is a tracked origin.
   */
  void put(int holder, VersionVector vector, boolean isAwaiting) {
    awaiting.set(holder, isAwaiting);
    if (known.length == 0) {
      known = new long[learners][];
    }
    if (known[holder] == null) {
      known[holder] = new long[columns];
    }
    vector.copyTo(known[holder]);
    holders.set(holder);
    if (vector.ownColumn() >= 0) {
      putNewest(vector.ownColumn(), vector.own());
    }
  }

  /** Returns the holders that are waiting for a model; must not be modified. */
  BitSet awaiting() {
    return awaiting;
  }

  /**
   * Records an origin's own version. If two instances of the origin briefly coexist, the newer
   * version wins.
   */
  void putNewest(int column, long version) {
    newest[column] = origins.get(column) ? Math.max(newest[column], version) : version;
    origins.set(column);
  }

  /**
   * Returns whether the vectors of all {@code wanted} holders have been recorded. Goes on from the
   * last call, so that a row costs O(n) and not O(n²); {@link #keepOnly} must announce another set.
   */
  boolean hasHolders(BitSet wanted) {
    int next = wanted.nextSetBit(completeBelow);
    while (next >= 0 && holders.get(next)) {
      completeBelow = next + 1;
      next = wanted.nextSetBit(completeBelow);
    }
    return next < 0;
  }

  /** Returns whether the vectors of all {@code sources} have been recorded. */
  boolean hasSources(BitSet sources) {
    return containsAll(holders, sources);
  }

  /**
   * Returns whether the origins' own versions have been recorded for all {@code wanted} columns.
   */
  boolean hasOrigins(BitSet wanted) {
    return containsAll(origins, wanted);
  }

  /** Closes the row once it has been joined or dropped. */
  void close() {
    joined = true;
  }

  /** Returns the own version of the origin in {@code column}. */
  long newest(int column) {
    return newest[column];
  }

  /** Returns the versions that {@code holder} knew, by column. */
  long[] known(int holder) {
    return known[holder];
  }

  /** Frees the memory of all holders except {@code staying}. */
  void keepOnly(BitSet staying) {
    completeBelow = 0;
    for (int learner = 0; learner < known.length; learner++) {
      if (!staying.get(learner)) {
        known[learner] = null;
        holders.clear(learner);
      }
    }
  }

  private static boolean containsAll(BitSet present, BitSet wanted) {
    for (int i = wanted.nextSetBit(0); i >= 0; i = wanted.nextSetBit(i + 1)) {
      if (!present.get(i)) {
        return false;
      }
    }
    return true;
  }
}
