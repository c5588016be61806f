package dev.starling.ops.training;

import dev.starling.measure.LearnerScore;
import dev.starling.params.ParameterVector;
import dev.starling.rundir.RunDirectory;
import java.io.UncheckedIOException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.agrona.concurrent.NanoClock;

/**
 * Saves the models of a simulation in progress under the names of its final models, so that a
 * killed simulation leaves them. Each save writes the median learner's model, and those of the next
 * learners in turn as far as the {@link SaveBudget} allows. Used by the simulation's thread.
 */
final class LatestModels {
  private final RunDirectory directory;
  private final int learners;
  private final Runnable describe;
  private final Consumer<String> warn;
  private final NanoClock clock;
  private final long startNs;
  private final SaveBudget budget;
  private final BitSet written = new BitSet();
  private List<LearnerScore> scores = List.of();
  private boolean isDescribed;
  private boolean hasWarned;
  private int next;

  /**
   * @param describe writes the files that accompany the models; called before the first is saved
   */
  LatestModels(
      RunDirectory directory,
      int learners,
      SaveBudget budget,
      Runnable describe,
      Consumer<String> warn,
      NanoClock clock) {
    this.directory = directory;
    this.learners = learners;
    this.budget = budget;
    this.describe = describe;
    this.warn = warn;
    this.clock = clock;
    startNs = clock.nanoTime();
  }

  /** Takes the validation scores that choose the median learner. */
  void onScored(List<LearnerScore> latest) {
    scores = latest;
  }

  /**
   * Saves if that is due. A failure does not end the simulation, whose final models may still fit.
   *
   * @param models returns a learner's model, or null if it has none
   */
  void poll(IntFunction<ParameterVector> models) {
    long begunNs = elapsedNs();
    if (!budget.isDue(begunNs)) {
      return;
    }
    try {
      save(models, begunNs);
    } catch (UncheckedIOException | OutOfMemoryError fault) {
      if (!hasWarned) {
        warn.accept("the simulation goes on without saving its models: " + fault.getMessage());
      }
      hasWarned = true;
    }
    budget.onSaved(begunNs, elapsedNs());
  }

  private void save(IntFunction<ParameterVector> models, long begunNs) {
    Optional<float[]> representative =
        IntStream.concat(
                LearnerModels.median(scores).stream().mapToInt(Integer::intValue),
                IntStream.range(0, learners))
            .mapToObj(learner -> finite(models.apply(learner)))
            .filter(Objects::nonNull)
            .findFirst();
    if (representative.isEmpty()) {
      return;
    }
    if (!isDescribed) {
      describe.run();
      isDescribed = true;
    }
    directory.writeModel(directory.model(), representative.get());
    for (int turn = 0; turn < learners && budget.allowsMore(begunNs, elapsedNs()); turn++) {
      float[] theta = finite(models.apply(next));
      if (theta != null) {
        directory.writeLearner(next, theta);
        written.set(next);
      }
      next = (next + 1) % learners;
    }
  }

  /** Returns null for a diverged model, which must not replace a usable one. */
  private static float[] finite(ParameterVector model) {
    if (model == null) {
      return null;
    }
    float[] theta = model.toArray();
    for (float value : theta) {
      if (!Float.isFinite(value)) {
        return null;
      }
    }
    return theta;
  }

  /**
   * Deletes the files that the final models have not replaced, since the results of a simulation
   * must not depend on the machine's speed.
   *
   * @param missing the learners without a final model
   * @param hasModel whether the run has a final representative model
   */
  void removeOutdated(BitSet missing, boolean hasModel) {
    written.stream()
        .filter(missing::get)
        .forEach(learner -> IoUtil.delete(directory.model(learner).toFile(), true));
    if (!hasModel) {
      IoUtil.delete(directory.model().toFile(), true);
      IoUtil.delete(directory.trainedRows().toFile(), true);
    }
  }

  private long elapsedNs() {
    return clock.nanoTime() - startNs;
  }
}
