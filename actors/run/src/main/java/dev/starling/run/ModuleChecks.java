package dev.starling.run;

import dev.starling.data.DataSet;
import dev.starling.model.Batch;
import dev.starling.model.TorchModel;
import dev.starling.model.TorchOptimizer;
import dev.starling.model.TorchSpec;
import dev.starling.params.ParameterVector;
import dev.starling.python.PythonException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Verifies that a run's PyTorch module behaves as it does in plain PyTorch. Other models pass.
 * Stateless.
 */
public final class ModuleChecks {
  private ModuleChecks() {}

  /**
   * Checks a new run on one batch of its training set.
   *
   * @return a description of the model's own optimizer; empty if it has none
   * @throws RuntimeException with the cause, if the run would not train as PyTorch does
   */
  public static Optional<String> beforeTraining(RunAssembly assembly) {
    if (!(assembly.model() instanceof TorchSpec spec)) {
      return Optional.empty();
    }
    try (Workspace workspace = assembly.newWorkspace();
        ParameterVector theta = ParameterVector.allocate(workspace.parameters())) {
      TorchModel model = (TorchModel) workspace.model();
      long seed = spec.seed().orElse(0);
      requireOwnStarts(assembly.description(), model, theta, seed);
      model.initialise(theta, seed);

      model.checkTraining(theta, batchOf(workspace, assembly.data().train()));
      requireSmallestBatch(assembly, workspace, theta);
      if (!TorchSpec.metricsOf(assembly.description().model()).isEmpty()) {
        // One batch would not do: a metric such as the ROC AUC needs every class.
        model.initialise(theta, seed);
        workspace.evaluate(theta, assembly.curvePart());
      }
      RunDescription.Steps steps = assembly.description().steps();
      if (!steps.optimizer().rule().isTorch()) {
        return Optional.empty();
      }
      try (TorchOptimizer optimizer = model.tryOptimizer(steps.optimizer(), steps.perUpdate())) {
        optimizer.step(theta, workspace.gradient(), steps.stepSize());
        // What a checkpoint cannot hold must not fail a long run.
        optimizer.requireSaveable();
        return Optional.of(optimizer.description());
      }
    }
  }

  /** Describes the model's own optimizer; empty if it has none. */
  public static Optional<String> describeOptimizer(RunAssembly assembly) {
    RunDescription.Steps steps = assembly.description().steps();
    if (!steps.optimizer().rule().isTorch()) {
      return Optional.empty();
    }
    try (Workspace workspace = assembly.newWorkspace();
        TorchOptimizer optimizer =
            ((TorchModel) workspace.model()).tryOptimizer(steps.optimizer(), steps.perUpdate())) {
      return Optional.of(optimizer.description());
    }
  }

  /**
   * Checks the {@code model.pt} of θ on one batch of the test set.
   *
   * @throws PythonException if a new module that loads the file has other outputs
   */
  public static void afterTraining(RunAssembly assembly, float[] saved, Path stateDict) {
    try (Workspace workspace = assembly.newWorkspace();
        ParameterVector theta = ParameterVector.allocate(saved.length)) {
      theta.copyFrom(saved);
      ((TorchModel) workspace.model())
          .checkExport(theta, batchOf(workspace, assembly.data().test()), stateDict);
    }
  }

  private static Batch batchOf(Workspace workspace, DataSet rows) {
    Batch batch = workspace.batch();
    batch.clear();
    DataSet sample = rows.sample(workspace.batchSize());
    batch.addRange(sample, 0, sample.size());
    return batch;
  }

  private static void requireOwnStarts(
      RunDescription run, TorchModel model, ParameterVector theta, long seed) {
    if (run.commonInit() || run.learners() == 1 || !run.from().isEmpty()) {
      return;
    }
    model.initialise(theta, seed);
    float[] first = theta.toArray();
    model.initialise(theta, seed + 1);
    if (Arrays.equals(first, theta.toArray())) {
      throw new IllegalArgumentException(
          "run.init = own would have no effect, because the model has the same weights under every"
              + " seed: pass a function or a class that makes a new module and sets no seed, or"
              + " remove the setting");
    }
  }

  /** Batch normalization refuses a batch of one sample, with an error that names no learner. */
  private static void requireSmallestBatch(
      RunAssembly assembly, Workspace workspace, ParameterVector theta) {
    RunDescription run = assembly.description();
    if (run.data().placement().isLocal() || run.data().isSharded()) {
      return;
    }
    int learner =
        IntStream.range(0, run.learners())
            .filter(id -> assembly.partitions().size(id) == 1)
            .findFirst()
            .orElse(-1);
    if (learner < 0) {
      return;
    }
    Batch batch = workspace.batch();
    batch.clear();
    batch.add(assembly.data().train(), assembly.partitions().rows(learner), 0, 1);
    try {
      workspace.model().lossAndGradient(theta, batch, workspace.gradient());
    } catch (PythonException failure) {
      throw new PythonException(
          ("%s\nThe partition of learner %d has only one sample, and the module cannot train on a"
                  + " batch of one: give that learner more samples, or use fewer learners")
              .formatted(failure.getMessage(), learner),
          failure);
    }
  }
}
