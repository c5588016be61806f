package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.process.TorchScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The workload of the benchmark that both steps and mixes: SGD of an MLP on generated images.
 *
 * @param hidden width of the MLP's hidden layer
 */
record SteppingCase(GeneratedImages.Shape images, int hidden) {
  static final int BATCH = 32;

  private static final int TESTS = 100;

  static SteppingCase of(Pace pace) {
    return new SteppingCase(
        new GeneratedImages.Shape(pace.size(60_000, 200), TESTS, pace.size(28, 5)),
        pace.size(100, 4));
  }

  int parameters() {
    return images.parametersOfMlp(hidden);
  }

  /** Returns the settings of the model and its steps, followed by {@code more}. */
  List<String> keys(String... more) {
    List<String> keys =
        new ArrayList<>(
            List.of("run.model=mlp:" + hidden, "steps.batch=" + BATCH, "steps.size=0.001"));
    keys.addAll(List.of(more));
    return keys;
  }

  /**
   * Starts the baseline: two single-threaded PyTorch processes that take a step and then average
   * their models over Gloo. It measures the total steps per second of all ranks.
   *
   * @return empty, after a notice on standard error, if no Python has PyTorch
   */
  Optional<Contender> overGloo() {
    int processes = 2;
    int port = PairAddresses.tcpPorts().get(0);
    int features = images.side() * images.side();
    int samples = images.samples() / processes;
    return TorchScript.start(
            "gossip_torch.py",
            processes,
            rank -> List.of(rank, port, BATCH, hidden, features, samples),
            rank -> List.of())
        .map(ranks -> ranks.as("PyTorch + gloo", rank -> ""));
  }
}
