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
    int[] rows = RowOrder.byTarget(train, random);
    int[][] assigned = new int[learners][0];
    int groups = train.classes() == 0 ? Math.min(TARGET_GROUPS, rows.length) : train.classes();
    int from = 0;
    for (int group = 0; group < groups; group++) {
      int to = groupEnd(train, rows, group, groups, from);
      int[] members = Arrays.copyOfRange(rows, from, to);
      int[][] cut = DirichletShares.cut(members, learners, alpha, random);
      for (int learner = 0; learner < learners; learner++) {
        assigned[learner] = ArrayUtils.addAll(assigned[learner], cut[learner]);
      }
      from = to;
    }
    return assigned;
  }

  private static int groupEnd(DataSet train, int[] rows, int group, int groups, int from) {
    if (train.classes() == 0) {
      return (int) ((long) rows.length * (group + 1) / groups);
    }
    int end = from;
    while (end < rows.length && train.target(rows[end]) == group) {
      end++;
    }
    return end;
  }
}
