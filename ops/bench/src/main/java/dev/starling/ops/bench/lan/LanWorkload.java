package dev.starling.ops.bench.lan;

import java.util.List;

/**
 * The training task that all contenders of {@link LanBenchmark} share.
 *
 * @param source the data set, as for {@code --data}
 * @param isSkewed whether the partitions have label skew
 * @param accuracy the validation accuracy to reach
 */
record LanWorkload(String source, boolean isSkewed, double accuracy) {
  static final int NODES = 3;
  static final int HIDDEN = 100;
  static final int BATCH = 32;
  static final int EVALUATION_MILLIS = 100;

  /** Returns the configuration keys that determine the model and each learner's samples. */
  List<String> keys(int seed, int learners) {
    return List.of(
        "run.learners=" + learners,
        "run.seed=" + seed,
        "run.model=\"mlp:" + HIDDEN + "\"",
        "data.source=" + source,
        "data.split=\"" + (isSkewed && learners > 1 ? "dirichlet:0.1" : "iid") + "\"",
        "steps.batch=" + BATCH);
  }
}
