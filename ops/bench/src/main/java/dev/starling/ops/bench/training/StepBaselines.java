package dev.starling.ops.bench.training;

import dev.starling.data.DataSet;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.SimpleContender;
import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.ChildProcess;
import dev.starling.ops.bench.process.PeerClasses;
import dev.starling.ops.bench.process.TorchScript;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Single-threaded training with other libraries, each in a child process. A baseline that is not
 * installed or built is empty, after a notice on standard error.
 */
final class StepBaselines {
  private static final String NOT_FUSED = ", not fused";

  private StepBaselines() {}

  /** Starts DL4J and waits for its warm-up. */
  static Optional<Contender> dl4j(DataSet data, int hidden, int batch) {
    return PeerClasses.classPath("DL4J")
        .map(
            classPath -> {
              ChildProcess child =
                  ChildJvm.start(
                      "dev.starling.peers.Dl4jPeer", classPath, arguments(data, batch, hidden));
              child.greeting();
              return contender("DL4J", child, "go peer ");
            });
  }

  /** Starts PyTorch and waits until it is ready. */
  static Optional<Contender> torch(DataSet data, StepCase step) {
    List<String> arguments =
        arguments(data, step.model(), step.isAdamW() ? "adamw" : "sgd", step.batch());
    return TorchScript.start("sgd_torch.py", List.of(arguments)).stream()
        .findFirst()
        .map(
            child ->
                contender(
                    "PyTorch" + (child.greeting().endsWith(NOT_FUSED) ? NOT_FUSED : ""),
                    child,
                    ""));
  }

  /** Returns the given arguments, followed by the shape of the data. */
  private static List<String> arguments(DataSet data, Object... first) {
    return Stream.concat(Stream.of(first), Stream.of(data.features(), data.classes(), data.size()))
        .map(String::valueOf)
        .toList();
  }

  private static Contender contender(String name, ChildProcess child, String order) {
    return new SimpleContender(
        name, seconds -> Double.parseDouble(child.ask(order + seconds)), child);
  }
}
