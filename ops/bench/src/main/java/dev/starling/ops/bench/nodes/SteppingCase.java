package dev.starling.ops.bench.nodes;

import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.comparison.SimpleContender;
import dev.starling.ops.bench.process.ChildProcess;
import dev.starling.ops.bench.process.TorchScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * The workload of the benchmarks that both step and mix: SGD of an MLP on generated images.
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
   * Starts the baseline: single-threaded PyTorch processes that take a step and then average their
   * models over Gloo. It measures the total steps per second of all ranks.
   *
   * @param processes at least 2
   * @param mixing {@code ring} to average with two neighbours, {@code all} for all-reduce
   * @return empty, after a notice on standard error, if no Python has PyTorch
   */
  Optional<Contender> overGloo(int processes, String mixing) {
    int port = PairAddresses.tcpPorts().get(0);
    int features = images.side() * images.side();
    int samples = images.samples() / processes;
    List<List<String>> arguments =
        IntStream.range(0, processes)
            .mapToObj(
                rank ->
                    Stream.of(rank, port, BATCH, hidden, features, samples, processes, mixing)
                        .map(String::valueOf)
                        .toList())
            .toList();
    List<ChildProcess> ranks = TorchScript.start("gossip_torch.py", arguments);
    return ranks.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new SimpleContender(
                "PyTorch + gloo",
                seconds -> ChildProcess.sum(ranks, rank -> Double.toString(seconds)),
                () -> CloseHelper.closeAll(ranks)));
  }
}
