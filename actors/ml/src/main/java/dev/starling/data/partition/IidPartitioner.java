package dev.starling.data.partition;

import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;

/** IID partitioning: equal random shares, so every partition follows the overall distribution. */
final class IidPartitioner implements Partitioner.Strategy {

  @Override
  public int[][] assign(DataSet train, int learners, RandomStream random) {
    int[] rows = RowOrder.shuffled(train.size(), random);
    int[][] assigned = new int[learners][];
    for (int learner = 0; learner < learners; learner++) {
      assigned[learner] = RowOrder.piece(rows, learner, learners);
    }
    return assigned;
  }
}
