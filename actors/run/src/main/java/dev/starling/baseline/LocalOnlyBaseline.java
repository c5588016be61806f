package dev.starling.baseline;

import dev.starling.learning.Learner;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.Objective;
import dev.starling.run.LearningRates;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;
import java.util.List;

/**
 * The local-only baseline (lower bound): the run's learners trained without communication. Seeds,
 * partitions, initial models, settings and update counts are those of the run, but the gossip rate
 * λ is 0. The optimizer is {@link LearningRates#ofBaselines}. A learner of plain gossip that
 * received no frame ends with a bitwise identical θ, provided that its learning rate does not
 * depend on wall-clock time (the cosine horizon is in updates) and it was not stopped mid-update.
 * Immutable and thread-safe.
 */
public record LocalOnlyBaseline(RunAssembly assembly, double seconds) {

  /** Trains learner {@code id} on the workspace of the calling thread. */
  public BaselineScore train(int id, long updates, Workspace workspace, BaselineProgress progress) {
    LearnerSettings settings = settingsOf(id);
    boolean paced = settings.updates().pace().isPaced();
    long gradients = gradientsPerUpdate(assembly);
    try (Learner learner = assembly.newBaselineLearner(id, settings, workspace)) {
      new StandaloneHost(paced, seconds)
          .train(learner, updates, assembly, workspace, () -> progress.add(gradients));
      return new BaselineScore(
          workspace.evaluate(learner.parameters(), assembly.partOf(id, assembly.data().test())),
          workspace.evaluate(
              learner.parameters(), assembly.partOf(id, assembly.data().validation())),
          Fingerprint.of(learner.parameters()),
          assembly.partitions().clientNames().isEmpty()
              ? List.of()
              : List.of(ClientScore.of(workspace, learner.parameters(), assembly.data(), id)));
    }
  }

  /**
   * Trains learner {@code id} as its owner would alone, and returns its θ: its steps are not scaled
   * by its share of the rows, and it ends on its own plateau or after {@code updates}.
   */
  public float[] model(int id, long updates) {
    LearnerSettings settings =
        settingsOf(id).withObjective(new Objective(false, 0, Objective.DEFAULT_SCALE_CAP));
    try (Workspace workspace = assembly.newWorkspace();
        Learner learner = assembly.newBaselineLearner(id, settings, workspace)) {
      new StandaloneHost(settings.updates().pace().isPaced(), seconds)
          .annealingAlone()
          .train(learner, updates, assembly, workspace, () -> {});
      return learner.parameters().toArray();
    }
  }

  private LearnerSettings settingsOf(int id) {
    LearnerSettings own = assembly.settingsOf(id);
    Objective objective = own.objective();
    return own.withoutGossip()
        .withOptimizer(LearningRates.ofBaselines(assembly))
        .withObjective(
            new Objective(
                objective.pooled(), objective.meanSamples(), Objective.DEFAULT_SCALE_CAP));
  }

  /**
   * Returns the per-sample gradients in one learner's update, assuming full batches even for small
   * partitions.
   */
  static long gradientsPerUpdate(RunAssembly assembly) {
    return (long) assembly.description().steps().perUpdate()
        * assembly.description().steps().batch();
  }
}
