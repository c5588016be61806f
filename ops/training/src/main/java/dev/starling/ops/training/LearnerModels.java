package dev.starling.ops.training;

import dev.starling.cluster.NodeException;
import dev.starling.learning.Learner;
import dev.starling.measure.LearnerScore;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.NpyFile;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Writes each learner's final model, and the run's representative model: that of the learner with
 * the median validation accuracy (or loss), or under {@code run.keep-best} with the lowest
 * validation loss, so a model that a learner really holds. Models are delivered one at a time, each
 * on its learner's thread.
 */
final class LearnerModels {
  private static final String AVERAGE = "model-average.npy";

  private final RunDirectory directory;
  private final int stages;
  private final BitSet kept = new BitSet();
  private RuntimeException fault;

  /** The learner whose model {@link #expect} has chosen; -1 if none. */
  private int first = -1;

  /**
   * @param stages the number of learners that together hold one pipeline-parallel model
   */
  LearnerModels(RunDirectory directory, int stages) {
    this.directory = directory;
    this.stages = stages;
  }

  /**
   * Chooses the representative model in advance, so that a crash or a full disk spares it. Stages
   * must be joined first, and have no such choice.
   *
   * @return the learner to deliver first
   */
  int expect(List<LearnerScore> validation) {
    first = stages == 1 ? representative(validation).orElse(-1) : -1;
    return Math.max(0, first);
  }

  private static Optional<Integer> representative(List<LearnerScore> validation) {
    return LearnerScore.bestValidated(validation)
        .map(LearnerScore::learner)
        .or(() -> median(validation));
  }

  /**
   * Writes one learner's model. An error is deferred to {@link #finish}, because throwing here
   * would terminate a lane.
   */
  void keep(Learner learner) {
    if (fault == null) {
      try {
        keep(learner.id(), learner.model().toArray());
      } catch (RuntimeException cannotWrite) {
        fault = cannotWrite;
      }
    }
  }

  /** Writes one learner's model, and throws immediately on failure. */
  void keep(int learner, float[] theta) {
    if (learner == first) {
      directory.writeModel(directory.model(), theta);
    }
    directory.writeLearner(learner, theta);
    kept.set(learner);
  }

  /** Returns the learners without a saved model. */
  BitSet missing(int learners) {
    BitSet missing = new BitSet();
    missing.set(0, learners);
    missing.andNot(kept);
    return missing;
  }

  /**
   * Fails if the saved stages make up no model, because other stages could not be collected.
   *
   * @param uncollected the learners that had a model when training stopped, but did not deliver it
   */
  void requireWholeReplica(BitSet uncollected) {
    boolean hasReplica =
        kept.stream().anyMatch(learner -> learner % stages == 0 && isWhole(learner));
    if (!hasReplica && !kept.isEmpty() && !uncollected.isEmpty()) {
      throw new NodeException(
          "no replica of the model is complete: the nodes of learners "
              + uncollected
              + " did not deliver their stages after training had ended");
    }
  }

  private boolean isWhole(int firstStage) {
    return kept.nextClearBit(firstStage) >= firstStage + stages;
  }

  /**
   * Writes the representative model, chosen from the saved ones.
   *
   * @param scores all learners' scores on the validation set
   * @param average whether to also write the mean of all models, to a separate file
   * @return the learner whose model it is; empty if all have diverged
   */
  Optional<Integer> finish(List<LearnerScore> scores, boolean average) {
    if (fault != null) {
      throw fault;
    }
    BitSet whole = stages == 1 ? kept : joined();
    List<LearnerScore> validation =
        scores.stream().filter(score -> whole.get(score.learner())).toList();
    Optional<Integer> saved = representative(validation);
    saved
        .filter(learner -> learner != first)
        .ifPresent(learner ->
            directory.writeModel(directory.model(), NpyFile.read(directory.model(learner))));
    List<Integer> healthy =
        validation.stream()
            .filter(score -> !score.quarantined())
            .map(LearnerScore::learner)
            .toList();
    if (average && !healthy.isEmpty()) {
      directory.writeModel(directory.root().resolve(AVERAGE), mean(healthy));
    }
    return saved;
  }

  /** Joins the stages of each replica into a whole model; an incomplete replica stays in parts. */
  private BitSet joined() {
    BitSet whole = new BitSet();
    for (int stage = 0; stage < kept.length(); stage += stages) {
      if (isWhole(stage)) {
        directory.joinStages(stage, stages);
        whole.set(stage);
      }
    }
    return whole;
  }

  /** Returns the median learner, the worse of two for an even count; empty if all have diverged. */
  static Optional<Integer> median(List<LearnerScore> scores) {
    List<Integer> ranked =
        scores.stream()
            .filter(score -> !score.quarantined())
            .sorted(
                Comparator.comparingDouble(LearnerScore::accuracy)
                    .thenComparing(LearnerScore::loss, Comparator.reverseOrder()))
            .map(LearnerScore::learner)
            .toList();
    return ranked.isEmpty() ? Optional.empty() : Optional.of(ranked.get((ranked.size() - 1) / 2));
  }

  private float[] mean(List<Integer> learners) {
    double[] sum = new double[NpyFile.read(directory.model(learners.get(0))).length];
    for (int learner : learners) {
      float[] theta = NpyFile.read(directory.model(learner));
      for (int i = 0; i < sum.length; i++) {
        sum[i] += theta[i];
      }
    }
    float[] mean = new float[sum.length];
    for (int i = 0; i < mean.length; i++) {
      mean[i] = (float) (sum[i] / learners.size());
    }
    return mean;
  }
}
