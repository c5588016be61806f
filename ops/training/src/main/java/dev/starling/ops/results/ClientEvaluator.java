package dev.starling.ops.results;

import dev.starling.baseline.Baselines;
import dev.starling.baseline.ClientScore;
import dev.starling.measure.LearnerScore;
import dev.starling.params.ParameterVector;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.NpyFile;
import dev.starling.summary.ClientSummary;
import dev.starling.summary.EvaluationSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Evaluates the saved model of each client on that client's test samples. Used by one thread. */
final class ClientEvaluator {

  private final RunAssembly assembly;
  private final EvaluationSet testSet;
  private final List<String> names;
  private final ClientScore[] scores;

  ClientEvaluator(RunAssembly assembly, EvaluationSet testSet) {
    this.assembly = assembly;
    this.testSet = testSet;
    names = assembly.partitions().clientNames();
    scores = new ClientScore[names.size()];
    Arrays.fill(scores, ClientScore.NONE);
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
          scores[each.learner()] =
              ClientScore.of(workspace, theta, assembly.data(), each.learner());
        }
      }
    }
  }

  /**
   * Returns the section {@code sites}; null unless the partitions are clients.
   *
   * @param baselines null if they have not been computed
   */
  List<ClientSummary> summaries(Baselines baselines) {
    return names.isEmpty()
        ? null
        : IntStream.range(0, names.size()).mapToObj(client -> summary(client, baselines)).toList();
  }

  private ClientSummary summary(int client, Baselines baselines) {
    return new ClientSummary(
        names.get(client),
        client,
        assembly.partitions().size(client),
        assembly.data().clients().testRows(client).length,
        ClientSummary.Scores.of(scores[client], testSet),
        baselines == null
            ? null
            : ClientSummary.Scores.of(baselines.isolated().get(client).sites().get(0), testSet),
        baselines == null
            ? null
            : ClientSummary.Scores.of(baselines.centralised().sites().get(client), testSet));
  }
}
