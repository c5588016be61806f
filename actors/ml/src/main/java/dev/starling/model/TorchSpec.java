package dev.starling.model;

import dev.starling.python.PythonCode;
import dev.starling.python.PythonWorker;
import java.util.List;

/**
 * The code of a PyTorch module. Only {@link #create} reads and runs it.
 *
 * @param definition the {@link TorchModel#layout} that the module must have, as that of a saved
 *     model; empty to accept any
 */
public record TorchSpec(PythonCode code, String definition) implements ModelSpec {
  private static final String ROLE = "model";

  private static final String OPTION =
      "loss=[^=]+|device=[^=]+|shape=[1-9]\\d*(x[1-9]\\d*)*|batch-norm=(mixed|local)";

  public TorchSpec {
    for (String option : optionsOf(code)) {
      if (!option.matches(OPTION)) {
        throw new IllegalArgumentException(
            ("unknown option '%s' of a PyTorch model; known: loss=NAME, device=NAME,"
                    + " shape=CxHxW, batch-norm=mixed, batch-norm=local")
                .formatted(option));
      }
    }
  }

  private static List<String> optionsOf(PythonCode code) {
    return code.options().isEmpty() ? List.of() : List.of(code.options().split("&", -1));
  }

  /** Starts importing PyTorch in the background, for a model that is created soon. */
  public static void prepare() {
    PythonWorker.acquire(ROLE).close();
  }

  @Override
  public Model create(int features, int classes, int maxBatch) {
    PythonWorker worker = PythonWorker.acquire(ROLE);
    try {
      return new TorchModel(worker, this, features, classes, maxBatch);
    } catch (RuntimeException failure) {
      worker.close();
      throw failure;
    }
  }

  boolean areStatisticsLocal() {
    return optionsOf(code).contains("batch-norm=local");
  }
}
