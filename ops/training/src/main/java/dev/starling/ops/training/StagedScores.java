package dev.starling.ops.training;

import dev.starling.cluster.messages.RunResult;
import dev.starling.data.DataSet;
import dev.starling.measure.LearnerScore;
import dev.starling.model.Evaluation;
import dev.starling.run.RunAssembly;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.NpyFile;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Evaluates pipeline-parallel learners: each gets the score of the replica to which its stage
 * belongs. No node can do this, because the stages come together only in the run directory. Not
 * thread-safe.
 */
record StagedScores(RunAssembly assembly, RunDirectory directory) {
  private static final Evaluation NONE = new Evaluation(Double.NaN, Double.NaN, 0);

  /**
   * Returns {@code result} with the replicas' scores. The stages must already be in the directory.
   */
  RunResult in(RunResult result) {
    return result.scored(
        score(result.validation(), assembly.data().validation()),
        score(result.test(), assembly.data().test()));
  }

  private List<LearnerScore> score(List<LearnerScore> scores, DataSet part) {
    int stages = assembly.description().stages();
    Map<Integer, Evaluation> copies = new HashMap<>();
    return scores.stream()
        .map(
            score -> {
              int first = score.learner() - score.learner() % stages;
              Evaluation copy = copies.computeIfAbsent(first, from -> evaluate(from, part));
              return new LearnerScore(
                  score.learner(),
                  score.updates(),
                  copy.loss(),
                  copy.accuracy(),
                  score.quarantined(),
                  score.passDelay());
            })
        .toList();
  }

  private Evaluation evaluate(int first, DataSet part) {
    boolean isWhole =
        IntStream.range(first, first + assembly.description().stages())
            .allMatch(learner -> Files.isRegularFile(directory.model(learner)));
    return isWhole
        ? assembly.evaluateStages(part, stage -> NpyFile.read(directory.model(first + stage)))
        : NONE;
  }
}
