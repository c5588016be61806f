package dev.starling.ops.bench.lan;

import java.util.ArrayList;
import java.util.List;

/**
 * The training task of {@link ScalingBenchmark}: an MLP with two hidden layers, AdamW and a cosine
 * schedule.
 *
 * @param samples the rows of the training set
 * @param hidden the width of each hidden layer
 */
record ScalingWorkload(int samples, int hidden) {
  static final ScalingWorkload FULL = new ScalingWorkload(400_000, 512);
  static final ScalingWorkload SMALL = new ScalingWorkload(20_000, 32);
  static final int CORES = 2;
  static final int BATCH = 32;
  static final double WEIGHT_DECAY = 0.01;

  /** Starling's learning rate for any number of learners. */
  static final double LEARNING_RATE = 0.001;

  /** Returns the configuration keys; the algorithm and the learners keep their defaults. */
  List<String> keys(int seed) {
    return List.of(
        "run.seed=" + seed,
        "run.model=\"mlp:" + hidden + "," + hidden + "\"",
        "data.source=\"synthetic:teacher?samples=" + samples + "\"",
        "data.split=iid",
        "steps.batch=" + BATCH,
        "steps.optimizer=adam",
        "steps.size=" + LEARNING_RATE,
        "steps.weight-decay=" + WEIGHT_DECAY,
        "output.report=false");
  }

  /** Returns a partition per rank and the test set, for PyTorch. */
  LanData data(int ranks) {
    return new LanData(seed -> keysWithLearners(seed, ranks), ranks, run -> run.data().test());
  }

  private List<String> keysWithLearners(int seed, int learners) {
    List<String> keys = new ArrayList<>(keys(seed));
    keys.add("run.learners=" + learners);
    return keys;
  }
}
