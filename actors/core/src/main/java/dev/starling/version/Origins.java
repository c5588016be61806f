package dev.starling.version;

import dev.starling.check.Check;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The learners that a version vector tracks, one per column. Up to a size limit, all learners are
 * tracked. Above it, all learners use the same sample, drawn from the run's seed, because a vector
 * over a million learners would be larger than the models. Versions are exact for the sampled
 * origins. Immutable.
 */
public final class Origins {
  private static final int UNTRACKED = -1;

  /**
   * Caches the last result, so that a run's learners share one instance, which every push reads.
   */
  private static volatile Origins latest = new Origins(1, 1, new int[0], 0);

  private final int learners;
  private final int count;

  /** The tracked learners, ascending; empty if all are tracked, when column equals learner id. */
  private final int[] sample;

  /** The column of each learner, looked up on every push; empty if all are tracked. */
  private final int[] columns;

  private final long seed;

  private Origins(int learners, int count, int[] sample, long seed) {
    this.learners = learners;
    this.count = count;
    this.sample = sample;
    columns = new int[sample.length == 0 ? 0 : learners];
    Arrays.fill(columns, UNTRACKED);
    for (int column = 0; column < sample.length; column++) {
      columns[sample[column]] = column;
    }
    this.seed = seed;
  }

  /**
   * @param learners n, at least 1
   * @param fullUpTo the largest n for which all learners are tracked, at least 1
   * @param sampled m: the number tracked when n is larger, at least 1
   * @param seed the run's seed
   */
  public static Origins of(int learners, int fullUpTo, int sampled, long seed) {
    Check.atLeast("learners", learners, 1);
    Check.atLeast("fullUpTo", fullUpTo, 1);
    Check.atLeast("sampled origins", sampled, 1);
    boolean all = learners <= fullUpTo || sampled >= learners;
    int count = all ? learners : sampled;
    Origins known = latest;
    if (known.learners == learners && known.count == count && known.seed == seed) {
      return known;
    }
    Origins fresh =
        new Origins(learners, count, all ? new int[0] : draw(learners, count, seed), seed);
    latest = fresh;
    return fresh;
  }

  /** Returns n, the number of learners in the run. */
  public int learners() {
    return learners;
  }

  /** Returns the number of columns. */
  public int count() {
    return count;
  }

  /** Whether every learner has a column. */
  public boolean isComplete() {
    return count == learners;
  }

  /** Returns the learner that {@code column} tracks. */
  public int learnerAt(int column) {
    return isComplete() ? Objects.checkIndex(column, count) : sample[column];
  }

  /** Returns the tracked learners, by column. */
  public int[] toArray() {
    int[] tracked = new int[count];
    Arrays.setAll(tracked, this::learnerAt);
    return tracked;
  }

  /** Returns the column of {@code learner}, or −1 if it is not tracked. */
  public int columnOf(int learner) {
    if (isComplete()) {
      return learner >= 0 && learner < learners ? learner : UNTRACKED;
    }
    return learner >= 0 && learner < learners ? columns[learner] : UNTRACKED;
  }

  private static int[] draw(int learners, int count, long seed) {
    // Floyd's algorithm: uniform over all subsets, at a cost that does not grow with n.
    RandomStream random = RandomStream.named(seed, "origins", 0);
    SortedSet<Integer> drawn = new TreeSet<>();
    for (int last = learners - count; last < learners; last++) {
      int candidate = random.nextInt(last + 1);
      drawn.add(drawn.contains(candidate) ? last : candidate);
    }
    return drawn.stream().mapToInt(Integer::intValue).toArray();
  }
}
