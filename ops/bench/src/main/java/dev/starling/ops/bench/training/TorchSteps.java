package dev.starling.ops.bench.training;

import dev.starling.data.DataSet;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.process.TorchScript;
import java.util.List;
import java.util.Optional;

/** Baseline: single-threaded PyTorch training in a child process, if PyTorch is installed. */
final class TorchSteps implements Contender {
  static final String NAME = "PyTorch";

  private static final String SCRIPT = "sgd_torch.py";
  private static final String NOT_FUSED = ", not fused";

  private final TorchScript script;

  private TorchSteps(TorchScript script) {
    this.script = script;
  }

  /**
   * Starts the process and waits until it is ready.
   *
   * @return empty, after a notice on standard error, if no Python has PyTorch
   */
  static Optional<TorchSteps> start(DataSet data, StepCase step) {
    List<String> arguments =
        List.of(
            step.model(),
            step.isAdamW() ? "adamw" : "sgd",
            String.valueOf(step.batch()),
            String.valueOf(data.features()),
            String.valueOf(data.classes()),
            String.valueOf(data.size()));
    return TorchScript.start(SCRIPT, List.of(arguments)).stream().findFirst().map(TorchSteps::new);
  }

  @Override
  public String name() {
    return script.version().endsWith(NOT_FUSED) ? NAME + NOT_FUSED : NAME;
  }

  @Override
  public double measure(double seconds) {
    script.tell(seconds);
    return script.answer();
  }

  @Override
  public void close() {
    script.close();
  }
}
