package dev.starling.data.partition;

import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;

/** IID partitioning: equal random shares, so every partition follows the overall distribution. */
final class IidPartitioner implements Partitioner.Dealing {

  @Override
  public int[][] deal(DataSet train, int learners, RandomStream random) {
    int[] rows = RowOrder.shuffled(train.size(), random);
    int[][] dealt = new int[learners][];
    for (int learner = 0; learner < learners; learner++) {
      dealt[learner] = RowOrder.piece(rows, learner, learners);
    }
    return dealt;
  }
}
