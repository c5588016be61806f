package dev.starling.data.partition;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;

/**
 * Range partitioning: sorts the samples stably by their first feature and splits them into n equal
 * parts. With a single feature, each learner sees one interval of its range.
 */
final class RangePartitioner implements Partitioner.Strategy {
  @Override
  public int[][] assign(DataSet train, int learners, RandomStream random) {
    if (learners > train.size()) {
      throw new DataException(
          learners + " learners need a sample each; " + train.name() + " has " + train.size());
    }
    int[] rows = RowOrder.byFirstFeature(train);
    int[][] assigned = new int[learners][];
    for (int i = 0; i < learners; i++) {
      assigned[i] = RowOrder.piece(rows, i, learners);
    }
    return assigned;
  }
}
