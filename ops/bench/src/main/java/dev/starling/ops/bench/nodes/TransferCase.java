package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.comparison.SimpleContender;
import java.util.List;
import java.util.Locale;

/**
 * One model size in the transfer benchmarks.
 *
 * @param hidden width of the MLP's hidden layer
 * @param side image width and height in pixels
 * @param pushesPerSecond requested rate per learner, high enough to saturate the transport
 */
record TransferCase(int hidden, int side, double pushesPerSecond) {
  private static final int SAMPLES = 100;
  private static final int TESTS = 20;
  private static final double MILLION = 1e6;

  static List<TransferCase> all(Pace pace) {
    return pace.small()
        ? List.of(new TransferCase(4, 5, 100))
        : List.of(
            new TransferCase(100, 28, 40_000),
            new TransferCase(3_144, 28, 2_000),
            new TransferCase(32_200, 28, 200));
  }

  int parameters() {
    return images().parametersOfMlp(hidden);
  }

  long bytes() {
    return (long) parameters() * Float.BYTES;
  }

  String name() {
    return String.format(Locale.ROOT, "%,d parameters (%.1f MB)", parameters(), bytes() / MILLION);
  }

  /**
   * Returns the settings of a run in which the learners push all the time and hardly ever train.
   */
  List<String> keys() {
    return List.of(
        "run.model=mlp:" + hidden,
        "clock.kind=paced",
        "clock.update-rate=0.001",
        "gossip.capacity=fixed",
        "gossip.rate=" + pushesPerSecond);
  }

  GeneratedImages.Shape images() {
    return new GeneratedImages.Shape(SAMPLES, TESTS, side);
  }

  /**
   * Returns Starling's contender: two learners that only push to each other, as fast as they can.
   *
   * @param isSealed whether frames between hosts are sealed (authenticated encryption)
   */
  Contender on(NodeGroup nodes, boolean isSealed) {
    return new SimpleContender(
        Contender.STARLING + (isSealed ? ", sealed" : ""),
        seconds -> bytes() * nodes.run(keys(), isSealed, seconds).pushes(),
        nodes::note,
        nodes);
  }
}
