package dev.starling.data.partition;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * Label shards (McMahan et al., "Communication-efficient learning of deep networks from
 * decentralized data", 2017, §3): the samples are sorted by target and split into n·K shards of
 * equal size, and each learner gets K shards, at random or in order.
 */
final class ShardPartitioner implements Partitioner.Strategy {
  private final int shards;
  private final boolean shuffled;

  private ShardPartitioner(int shards, boolean shuffled) {
    this.shards = shards;
    this.shuffled = shuffled;
  }

  /** Assigns {@code shards} random shards to each learner. */
  static ShardPartitioner shuffled(int shards) {
    return new ShardPartitioner(shards, true);
  }

  /** Assigns one shard per learner in order, so the first learner gets the smallest targets. */
  static ShardPartitioner inOrder() {
    return new ShardPartitioner(1, false);
  }

  @Override
  public int[][] assign(DataSet train, int learners, RandomStream random) {
    if ((long) learners * shards > train.size()) {
      throw new DataException(
          "%s learners with %s shards each need %s samples; %s has %s"
              .formatted(learners, shards, (long) learners * shards, train.name(), train.size()));
    }
    int pieces = learners * shards;
    int[] rows = RowOrder.byTarget(train, random);
    int[] order = new int[pieces];
    Arrays.setAll(order, i -> i);
    if (shuffled) {
      random.shuffle(order);
    }
    int[][] assigned = new int[learners][0];
    for (int i = 0; i < pieces; i++) {
      int learner = i / shards;
      assigned[learner] =
          RowOrder.joined(assigned[learner], RowOrder.piece(rows, order[i], pieces));
    }
    return assigned;
  }
}
