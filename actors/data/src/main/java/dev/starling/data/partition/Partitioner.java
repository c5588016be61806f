package dev.starling.data.partition;

import dev.starling.check.Check;
import dev.starling.data.Clients;
import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * Partitions the training set among learners. Each sample goes to exactly one learner, unless
 * partitions are replicated or come from a file, and each learner gets at least one sample. The
 * same data, learner count and seed give the same partitions on every machine.
 */
public record Partitioner(String spec, Strategy strategy, int copies) {

  Partitioner(String spec, Strategy strategy) {
    this(spec, strategy, 1);
  }

  /** Returns a partitioner that draws nothing, because clients or a file give the partitions. */
  static Partitioner given(String spec) {
    return new Partitioner(
        spec,
        (train, learners, random) -> {
          throw new DataException(
              "split '%s' needs data with clients: a table with by:COLUMN, a folder or glob of tables, or LEAF's JSON"
                  .formatted(spec));
        });
  }

  /**
   * Partitions the training set of {@code data}, by its clients or by a file if the split asks for
   * that.
   *
   * @throws DataException if there are more learners than samples, or not one learner per client
   */
  public Partitions partition(DataSplit data, int learners, long seed) {
    Optional<PartitionsFile> file = PartitionsFile.of(spec);
    if (file.isPresent()) {
      return file.get().partition(data, learners);
    }
    Clients clients = data.clients();
    if (!Partitioners.isByClient(spec) || clients.names().isEmpty()) {
      return partition(data.train(), learners, seed);
    }
    if (learners != clients.names().size()) {
      throw new DataException(
          "split '%s' makes one learner for each of %d clients, but run.learners is %d; remove --learners, or choose another --split"
              .formatted(spec, clients.names().size(), learners));
    }
    int[][] rows = IntStream.range(0, learners).mapToObj(clients::trainRows).toArray(int[][]::new);
    return new Partitions(data.train(), 0, rows, clients.names());
  }

  /**
   * Returns a partitioner that replicates each partition on {@code times} learners, as in
   * redundancy-infused SGD (mmkamani7/RI-SGD). Neighbours then hold more similar data, and losing a
   * learner loses no samples.
   */
  Partitioner copied(String newSpec, int times) {
    return new Partitioner(newSpec, strategy, copies * times);
  }

  /**
   * Partitions all of {@code train}.
   *
   * @param learners 1 to {@code train.size()}
   * @throws DataException if there are more learners than samples
   */
  public Partitions partition(DataSet train, int learners, long seed) {
    return partition(train, 0, learners, seed);
  }

  /**
   * Partitions all of {@code train} among a contiguous range of a run's learners.
   *
   * @param first index of the range's first learner; also selects the random stream, so different
   *     ranges draw differently
   * @param learners size of the range, 1 to {@code train.size()}
   * @throws DataException if there are more learners than samples
   */
  public Partitions partition(DataSet train, int first, int learners, long seed) {
    Check.argument(learners >= 1, "learners must be at least 1, was %s", learners);
    if (learners > train.size()) {
      throw new DataException(
          "%s learners exceed the %s samples of %s; each learner needs at least one"
              .formatted(learners, train.size(), train.name()));
    }
    RandomStream random = RandomStream.named(seed, "partition", first);
    int[][] rows = strategy.assign(train, learners, random);
    fillEmptyPartitions(rows);
    if (copies > learners) {
      throw new DataException(
          "split '%s' replicates each partition on %s learners, but there are %s"
              .formatted(spec, copies, learners));
    }
    rows = spread(rows, copies);
    for (int[] own : rows) {
      Arrays.sort(own);
    }
    return new Partitions(train, first, rows);
  }

  /** Returns the specification from which this partitioner was parsed. */
  @Override
  public String toString() {
    return spec;
  }

  /**
   * Gives each learner the rows of the following learners too, {@code copies} partitions in total.
   */
  private static int[][] spread(int[][] rows, int copies) {
    int[][] spread = new int[rows.length][];
    for (int learner = 0; learner < rows.length; learner++) {
      int at = learner;
      spread[learner] =
          IntStream.range(at, at + copies)
              .flatMap(part -> Arrays.stream(rows[part % rows.length]))
              .toArray();
    }
    return spread;
  }

  /** Moves the last row of the largest partition to each empty one. */
  private static void fillEmptyPartitions(int[][] rows) {
    List<Integer> empty = new ArrayList<>();
    PriorityQueue<Integer> largestFirst =
        new PriorityQueue<>(
            Comparator.<Integer>comparingInt(learner -> -rows[learner].length)
                .thenComparingInt(learner -> learner));
    for (int learner = 0; learner < rows.length; learner++) {
      if (rows[learner].length == 0) {
        empty.add(learner);
      } else {
        largestFirst.add(learner);
      }
    }
    for (int learner : empty) {
      int donor = largestFirst.remove();
      int left = rows[donor].length - 1;
      rows[learner] = new int[] {rows[donor][left]};
      rows[donor] = Arrays.copyOf(rows[donor], left);
      largestFirst.add(donor);
    }
  }

  /** A partitioning strategy. It may leave a learner's partition empty. */
  interface Strategy {
    /** Returns the row indices per learner; each row of {@code train} appears exactly once. */
    int[][] assign(DataSet train, int learners, RandomStream random);
  }
}
