package dev.starling.ops.bench.lan;

import java.util.ArrayList;
import java.util.List;

/**
 * The training task of {@link ScalingBenchmark}: an MLP with two hidden layers, AdamW and a cosine
 * schedule with a warm-up. Without one, the best rate of every contender leaves only a few units
 * alive, and their number decides the result.
 *
 * @param samples the rows of the training set
 * @param hidden the width of each hidden layer
 */
record ScalingWorkload(int samples, int hidden) {
  static final ScalingWorkload FULL = new ScalingWorkload(400_000, 512);
  static final ScalingWorkload SMALL = new ScalingWorkload(20_000, 32);
  static final int CORES = 2;
  static final double WEIGHT_DECAY = 0.01;

  /** Returns the configuration keys; the algorithm and the learners keep their defaults. */
  List<String> keys(Tuning tuning, int seed) {
    return List.of(
        "run.seed=" + seed,
        "run.model=\"mlp:" + hidden + "," + hidden + "\"",
        "data.source=\"synthetic:teacher?samples=" + samples + "\"",
        "data.split=iid",
        "steps.batch=" + tuning.batch(),
        "steps.optimizer=adam",
        "steps.schedule=warmup-cosine",
        "steps.size=" + tuning.learningRate(),
        "steps.weight-decay=" + WEIGHT_DECAY,
        "output.report=false");
  }

  /** Returns a partition per rank and the test set, for PyTorch. */
  LanData data(int ranks) {
    return new LanData(seed -> keysWithLearners(seed, ranks), ranks, run -> run.data().test());
  }

  private List<String> keysWithLearners(int seed, int learners) {
    List<String> keys = new ArrayList<>(keys(Tuning.START, seed));
    keys.add("run.learners=" + learners);
    return keys;
  }
}
