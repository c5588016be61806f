package dev.starling.baseline;

import dev.starling.learning.Learner;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.Objective;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.run.LearningRates;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;
import java.util.stream.IntStream;

/**
 * The centralised baseline (upper bound): plain SGD by one learner on the pooled training set. It
 * makes the run's mean number of updates per learner with a batch size of n·batch, times the mean
 * training frequency, and so computes as many per-sample gradients as the n learners together. The
 * optimizer is {@link LearningRates#ofBaselines}, without objective scaling. The batch size is
 * capped at the size of the training set. Immutable and thread-safe.
 */
public record CentralisedSgd(RunAssembly assembly, double seconds) {

  public BaselineScore train(long updates, BaselineProgress progress) {
    int learners = assembly.description().learners();
    double training = learners * assembly.frequencies().mean();
    long wanted = Math.round(training * assembly.description().steps().batch());
    int batch = (int) Math.min(wanted, assembly.data().train().size());
    long gradients = learners * LocalOnlyBaseline.gradientsPerUpdate(assembly);
    try (Workspace workspace = assembly.newWorkspace(batch);
        Learner learner = assembly.newPooledLearner(settings(), workspace)) {
      new StandaloneHost(false, seconds)
          .train(
              learner,
              updates,
              assembly.withSharedSets(),
              workspace,
              () -> progress.add(gradients));
      return new BaselineScore(
          assembly.evaluateCommon(workspace, learner.parameters(), assembly.data().test()),
          assembly.evaluateCommon(workspace, learner.parameters(), assembly.data().validation()),
          Fingerprint.of(learner.parameters()),
          IntStream.range(0, assembly.partitions().clientNames().size())
              .mapToObj(client ->
                  ClientScore.of(workspace, learner.parameters(), assembly.data(), client))
              .toList());
    }
  }

  private LearnerSettings settings() {
    // Use learner 0's settings without the per-learner parts: its speed and its share of the
    // samples.
    LearnerSettings own = assembly.settingsOf(0);
    return own.withPace(UpdatePace.NATURAL)
        .withOptimizer(LearningRates.ofBaselines(assembly))
        .withObjective(new Objective(false, 0, own.objective().scaleCap()))
        .withoutGossip();
  }
}
