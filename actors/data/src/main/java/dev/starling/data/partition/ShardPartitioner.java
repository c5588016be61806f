package dev.starling.data.partition;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;
import java.util.stream.IntStream;
import org.apache.commons.lang3.ArrayUtils;

/**
 * Label shards (McMahan et al., "Communication-efficient learning of deep networks from
 * decentralized data", 2017, §3): the samples are sorted by target and split into n·K shards of
 * equal size, and each learner gets K shards, at random or in order.
 *
 * @param shuffled false gives the first learner the smallest targets
 */
record ShardPartitioner(int shards, boolean shuffled) implements Partitioner.Strategy {
  @Override
  public int[][] assign(DataSet train, int learners, RandomStream random) {
    if ((long) learners * shards > train.size()) {
      throw new DataException(
          "%s learners with %s shards each need %s samples; %s has %s"
              .formatted(learners, shards, (long) learners * shards, train.name(), train.size()));
    }
    int[][] pieces = RowOrder.pieces(RowOrder.byTarget(train, random), learners * shards);
    int[] order = IntStream.range(0, pieces.length).toArray();
    if (shuffled) {
      random.shuffle(order);
    }
    int[][] assigned = new int[learners][0];
    for (int i = 0; i < order.length; i++) {
      int learner = i / shards;
      assigned[learner] = ArrayUtils.addAll(assigned[learner], pieces[order[i]]);
    }
    return assigned;
  }
}
