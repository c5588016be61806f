package dev.starling.ops.bench.training;

import dev.starling.data.DataSet;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.TorchScript;
import java.util.List;
import java.util.Optional;

/**
 * Single-threaded training with other libraries, each in a child process. A baseline that is not
 * installed or built is empty, after a notice on standard error.
 */
final class StepBaselines {
  private static final String NOT_FUSED = ", not fused";

  private StepBaselines() {}

  /** Starts DL4J and waits for its warm-up. */
  static Optional<Contender> dl4j(DataSet data, int hidden, int batch) {
    Object[] arguments = {batch, hidden, data.features(), data.classes(), data.size()};
    return ChildJvm.startPeers("DL4J", "dev.starling.peers.Dl4jPeer", 1, index -> arguments);
  }

  /** Starts PyTorch and waits until it is ready. */
  static Optional<Contender> torch(DataSet data, StepCase step) {
    String optimizer = step.isAdamW() ? "adamw" : "sgd";
    List<?> arguments =
        List.of(
            step.model(), optimizer, step.batch(), data.features(), data.classes(), data.size());
    return TorchScript.start("sgd_torch.py", 1, rank -> arguments, rank -> List.of())
        .map(script -> {
          boolean isFused = !script.children().get(0).greeting().endsWith(NOT_FUSED);
          return script.as("PyTorch" + (isFused ? "" : NOT_FUSED), rank -> "");
        });
  }
}
