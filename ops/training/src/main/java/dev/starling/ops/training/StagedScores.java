package dev.starling.ops.training;

import dev.starling.cluster.messages.RunResult;
import dev.starling.data.DataSet;
import dev.starling.measure.LearnerScore;
import dev.starling.measure.ModelDistance;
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
  private static final int BLOCK_PARAMETERS = 1 << 20;

  /**
   * Returns {@code result} with the replicas' scores. The stages must already be in the directory.
   */
  RunResult in(RunResult result) {
    return result.scored(
        score(result.validation(), assembly.data().validation()),
        score(result.test(), assembly.data().test()),
        consensusRms(result.validation()));
  }

  /**
   * Returns the consensus distance of the complete replicas that have not diverged; NaN if there is
   * none. Reads block by block, because a replica need not fit into this process.
   */
  private double consensusRms(List<LearnerScore> scores) {
    int stages = assembly.description().stages();
    // As in the simulator, a replica counts once for each of its learners that has not diverged.
    int[] firstLearners =
        scores.stream()
            .filter(score -> !score.quarantined())
            .mapToInt(score -> score.learner() - score.learner() % stages)
            .filter(this::isComplete)
            .toArray();
    if (firstLearners.length == 0) {
      return Double.NaN;
    }
    double squares = 0;
    long parameters = 0;
    for (int stage = 0; stage < stages; stage++) {
      int length = BLOCK_PARAMETERS;
      for (long from = 0; length == BLOCK_PARAMETERS; from += length) {
        ModelDistance distance = null;
        for (int first : firstLearners) {
          float[] block = NpyFile.read(directory.model(first + stage), from, BLOCK_PARAMETERS);
          length = block.length;
          distance = distance == null ? new ModelDistance(length) : distance;
          distance.add(block);
        }
        squares += distance.rms() * distance.rms() * length;
        distance.close();
        parameters += length;
      }
    }
    return Math.sqrt(squares / parameters);
  }

  private boolean isComplete(int first) {
    return IntStream.range(first, first + assembly.description().stages())
        .allMatch(learner -> Files.isRegularFile(directory.model(learner)));
  }

  private List<LearnerScore> score(List<LearnerScore> scores, DataSet part) {
    int stages = assembly.description().stages();
    Map<Integer, Evaluation> copies = new HashMap<>();
    return scores.stream()
        .map(score -> {
          int first = score.learner() - score.learner() % stages;
          Evaluation copy = copies.computeIfAbsent(first, from -> evaluate(from, part));
          return new LearnerScore(
              score.learner(),
              score.updates(),
              copy.loss(),
              copy.accuracy(),
              score.quarantined() || copy.hasDiverged(),
              score.passDelay());
        })
        .toList();
  }

  private Evaluation evaluate(int first, DataSet part) {
    return isComplete(first)
        ? assembly.evaluateStages(part, stage -> NpyFile.read(directory.model(first + stage)))
        : Evaluation.NONE;
  }
}
