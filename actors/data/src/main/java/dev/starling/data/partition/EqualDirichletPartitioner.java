package dev.starling.data.partition;

import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Label skew in partitions of equal size, as in Lin et al., "Quasi-global momentum", 2021, and
 * Aketi et al., "Global update tracking", 2023. Each ten learners get a random sample of the rows.
 * They divide each class in Dirichlet(α) proportions among those that have less than an equal
 * share, and start over until each has half a share. All rows, in the learners' order, are then cut
 * into equal parts, so adjacent learners tend to share a class.
 */
record EqualDirichletPartitioner(double alpha) implements Partitioner.Strategy {
  private static final int GROUP_LEARNERS = 10;

  /**
   * The last draw stands: with a small α and fewer classes than learners, hardly any draw gives
   * each learner half a share. With ten classes and α = 0.01, about one in 200 does.
   */
  private static final int MAX_DRAWS = 10_000;

  @Override
  public int[][] assign(DataSet train, int learners, RandomStream random) {
    int[][] samples = RowOrder.pieces(random.permutation(train.size()), learners);
    int[][] assigned = new int[learners][];
    for (int first = 0; first < learners; first += GROUP_LEARNERS) {
      int count = Math.min(GROUP_LEARNERS, learners - first);
      int[] rows = joined(Arrays.copyOfRange(samples, first, first + count));
      int[][] classes = DirichletPartitioner.classesOf(train, rows);
      int[][] sizes = sizes(classes, count, (double) rows.length / count, random);
      int[][] ofGroup = new int[count][0];
      for (int label = 0; label < classes.length; label++) {
        DirichletPartitioner.append(DirichletShares.cut(classes[label], sizes[label]), ofGroup);
      }
      System.arraycopy(ofGroup, 0, assigned, first, count);
    }
    return RowOrder.pieces(joined(assigned), learners);
  }

  /** Returns the number of rows by class and learner. */
  private int[][] sizes(int[][] classes, int learners, double share, RandomStream random) {
    for (int draw = 1; ; draw++) {
      int[][] sizes = new int[classes.length][learners];
      int[] held = new int[learners];
      for (int label = 0; label < classes.length; label++) {
        if (classes[label].length > 0) {
          int[] open = IntStream.range(0, learners).filter(each -> held[each] < share).toArray();
          int[] drawn = DirichletShares.sizes(classes[label].length, open.length, alpha, random);
          for (int i = 0; i < open.length; i++) {
            sizes[label][open[i]] = drawn[i];
            held[open[i]] += drawn[i];
          }
        }
      }
      if (draw == MAX_DRAWS || Arrays.stream(held).allMatch(rows -> rows >= (int) (share / 2))) {
        return sizes;
      }
    }
  }

  private static int[] joined(int[][] parts) {
    return Arrays.stream(parts).flatMapToInt(Arrays::stream).toArray();
  }
}
