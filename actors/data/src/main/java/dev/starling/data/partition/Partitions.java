package dev.starling.data.partition;

import dev.starling.data.DataSet;
import dev.starling.data.Fnv;
import dev.starling.data.Target;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The assignment of training rows to learners. Never modified after construction; any number of
 * threads may read it.
 */
public final class Partitions {
  private static final long SEPARATOR = -1;

  private final DataSet train;
  private final int first;
  private final int[][] rows;
  private final List<String> clientNames;

  /**
   * Takes ownership of {@code rows}: row indices into {@code train} per learner, at least one each.
   *
   * @param first index of the learner that owns {@code rows[0]}
   */
  Partitions(DataSet train, int first, int[][] rows) {
    this(train, first, rows, List.of());
  }

  Partitions(DataSet train, int first, int[][] rows, List<String> clientNames) {
    this.clientNames = clientNames;
    this.train = train;
    this.first = first;
    this.rows = rows;
  }

  /** Returns an empty assignment, for a node that holds no learner's data. */
  public static Partitions none(DataSet like) {
    return new Partitions(like, 0, new int[0][]);
  }

  /** Gives each of {@code learners} all rows, for a node that may host any one of them. */
  public static Partitions whole(DataSet train, int learners) {
    int[] all = new int[train.size()];
    Arrays.setAll(all, row -> row);
    int[][] rows = new int[learners][];
    Arrays.fill(rows, all);
    return new Partitions(train, 0, rows);
  }

  /** Returns the name of each learner's client; empty unless the partitions are clients. */
  public List<String> clientNames() {
    return clientNames;
  }

  /** Returns the number of learners with a partition here. */
  public int learners() {
    return rows.length;
  }

  /**
   * Returns the rows of {@code learner} in ascending order. The array is shared and must not be
   * modified.
   *
   * @throws IllegalArgumentException if the learner's data are on another node
   */
  public int[] rows(int learner) {
    int index = learner - first;
    if (index < 0 || index >= rows.length) {
      throw new IllegalArgumentException(
          "the data of learner %s are on another node; the learners of this node are: %s"
              .formatted(learner, localLearners()));
    }
    return rows[index];
  }

  /** Number of samples that {@code learner} has, at least 1. */
  public int size(int learner) {
    return rows(learner).length;
  }

  private String localLearners() {
    return rows.length == 0 ? "none" : first + " to " + (first + rows.length - 1);
  }

  /** Returns whether a sample occurs more than once, in one partition or in several. */
  public boolean repeatsRows() {
    BitSet seen = new BitSet();
    Arrays.stream(rows).flatMapToInt(Arrays::stream).forEach(seen::set);
    return seen.cardinality() < Arrays.stream(rows).mapToLong(own -> own.length).sum();
  }

  /** Returns the mean partition size: m̄ in the pooled objective. */
  public double meanSize() {
    return Arrays.stream(rows)
        .mapToInt(own -> own.length)
        .average()
        .orElse(Double.POSITIVE_INFINITY);
  }

  /** Returns the number of samples per class that {@code learner} has; empty for regression. */
  public int[] classCounts(int learner) {
    int[] counts = new int[train.classes()];
    if (counts.length > 0) {
      for (int row : rows(learner)) {
        counts[(int) train.target(row)]++;
      }
    }
    return counts;
  }

  /**
   * Formats a table of each learner's partition size and its class counts or target range.
   *
   * @param target supplies the class labels or the target's scale
   * @param columns maximum line width; long class labels are truncated to fit
   */
  public String toTable(Target target, int columns) {
    return new PartitionTable(train, this, target, columns).toString();
  }

  /**
   * Returns a hash of all learners' row indices (FNV-1a over 64-bit words). Equal partitionings
   * have equal hashes.
   */
  public long fingerprint() {
    long hash = Fnv.OFFSET_BASIS;
    for (int[] own : rows) {
      for (int row : own) {
        hash = Fnv.add(hash, row);
      }
      hash = Fnv.add(hash, SEPARATOR);
    }
    return hash;
  }
}
