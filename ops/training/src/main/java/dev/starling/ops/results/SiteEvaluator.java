package dev.starling.ops.results;

import dev.starling.baseline.Baselines;
import dev.starling.baseline.SiteScore;
import dev.starling.measure.LearnerScore;
import dev.starling.params.ParameterVector;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.NpyFile;
import dev.starling.summary.EvaluationSet;
import dev.starling.summary.SiteSummary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Evaluates the saved model of each site on that site's test samples. Used by one thread. */
final class SiteEvaluator {

  private final RunAssembly assembly;
  private final EvaluationSet testSet;
  private final List<String> names;
  private final SiteScore[] scores;

  SiteEvaluator(RunAssembly assembly, EvaluationSet testSet) {
    this.assembly = assembly;
    this.testSet = testSet;
    names = assembly.partitions().siteNames();
    scores = new SiteScore[names.size()];
    Arrays.fill(scores, SiteScore.NONE);
  }

  /** Evaluates the models of the learners that were present at the end and had not diverged. */
  void evaluate(RunDirectory directory, Outcome outcome) {
    if (names.isEmpty() || assembly.description().isStaged()) {
      return;
    }
    try (Workspace workspace = assembly.newWorkspace();
        ParameterVector theta = ParameterVector.allocate(workspace.parameters())) {
      for (LearnerScore each : outcome.measured().test()) {
        Path file = directory.model(each.learner());
        if (!each.quarantined() && Files.isRegularFile(file)) {
          theta.copyFrom(NpyFile.read(file));
          scores[each.learner()] = SiteScore.of(workspace, theta, assembly.data(), each.learner());
        }
      }
    }
  }

  /**
   * Returns the section {@code sites}; null unless the partitions are sites.
   *
   * @param baselines null if they have not been computed
   */
  List<SiteSummary> summaries(Baselines baselines) {
    return names.isEmpty()
        ? null
        : IntStream.range(0, names.size()).mapToObj(site -> summary(site, baselines)).toList();
  }

  private SiteSummary summary(int site, Baselines baselines) {
    return new SiteSummary(
        names.get(site),
        site,
        assembly.partitions().size(site),
        assembly.data().sites().testRows(site).length,
        SiteSummary.Scores.of(scores[site], testSet),
        baselines == null
            ? null
            : SiteSummary.Scores.of(baselines.isolated().get(site).sites().get(0), testSet),
        baselines == null
            ? null
            : SiteSummary.Scores.of(baselines.centralised().sites().get(site), testSet));
  }
}
