package dev.starling.data.partition;

import dev.starling.data.DataSet;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import org.apache.commons.lang3.ArrayUtils;

/**
 * Non-IID partitioning with label skew: each class is divided among the learners in proportions
 * drawn from its own Dirichlet(α) sample (Yurochkin et al., "Bayesian nonparametric federated
 * learning of neural networks", 2019, experiments). Partition sizes are therefore unequal too. Hsu,
 * Qi and Brown ("Measuring the effects of non-identical data distribution", 2019) draw class
 * proportions per learner instead, which keeps sizes equal.
 *
 * <p>Our extension: regression targets are first binned into {@value #TARGET_GROUPS} quantiles,
 * which act as classes.
 */
record DirichletPartitioner(double alpha) implements Partitioner.Strategy {
  private static final int TARGET_GROUPS = 10;

  @Override
  public int[][] assign(DataSet train, int learners, RandomStream random) {
    int[][] assigned = new int[learners][0];
    for (int[] members : classesOf(train, random.permutation(train.size()))) {
      append(DirichletShares.cut(members, learners, alpha, random), assigned);
    }
    return assigned;
  }

  static void append(int[][] more, int[][] assigned) {
    Arrays.setAll(assigned, learner -> ArrayUtils.addAll(assigned[learner], more[learner]));
  }

  /** Returns those of {@code rows} that belong to each class or quantile. */
  static int[][] classesOf(DataSet train, int[] rows) {
    int[] sorted = RowOrder.byTarget(train, rows);
    if (train.classes() == 0) {
      return RowOrder.pieces(sorted, Math.min(TARGET_GROUPS, rows.length));
    }
    int[] sizes = new int[train.classes()];
    Arrays.stream(rows).forEach(row -> sizes[(int) train.target(row)]++);
    return DirichletShares.cut(sorted, sizes);
  }
}
