package dev.starling.sim;

import dev.starling.baseline.Fingerprint;
import dev.starling.data.DataSet;
import dev.starling.data.Parallel;
import dev.starling.learning.Learner;
import dev.starling.model.Evaluation;
import dev.starling.model.TorchSpec;
import dev.starling.params.ParameterVector;
import dev.starling.run.FinalScores;
import dev.starling.run.RunAssembly;
import dev.starling.run.Workspace;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.concurrent.NanoClock;

/**
 * Scores the learners of a simulation that has stopped, on all cores if that takes long. The
 * results do not depend on the number of threads. Used by one thread.
 */
final class FinalEvaluation {
  /** Another thread needs a workspace, for which a Python worker takes seconds to start. */
  private static final long MIN_PARALLEL_NS = 8_000_000_000L;

  private final RunAssembly assembly;
  private final Workspace workspace;
  private final EvaluatedModels models;
  private final DataSet validation;
  private final FinalScores scores;
  private final Map<Integer, Long> fingerprints = new HashMap<>();

  /** A learner's own rows would be sampled anew for each call, and then count as other rows. */
  private final Map<Map.Entry<Integer, DataSet>, FinalScores.Pass> passes = new HashMap<>();

  FinalEvaluation(
      RunAssembly assembly, Workspace workspace, EvaluatedModels models, DataSet validation) {
    this.validation = validation;
    this.assembly = assembly;
    this.workspace = workspace;
    this.models = models;
    scores = new FinalScores(assembly);
  }

  FinalScores scores() {
    return scores;
  }

  /** Returns a learner's score on the validation or the test set. */
  Evaluation of(Learner learner, DataSet part) {
    return scores.score(passOf(learner, part), workspace, () -> models.of(learner));
  }

  private FinalScores.Pass passOf(Learner learner, DataSet part) {
    long model =
        fingerprints.computeIfAbsent(learner.id(), _ -> Fingerprint.of(models.of(learner)));
    return passes.computeIfAbsent(
        Map.entry(learner.id(), part), _ -> scores.passOf(learner.id(), model, part));
  }

  /**
   * Times the first pass, and computes all others in advance if they would take long.
   *
   * @param clock the real time
   */
  void computeInParallel(List<Learner> learners, NanoClock clock) {
    if (learners.isEmpty()
        || (assembly.model() instanceof TorchSpec module && module.usesDevice())) {
      return;
    }
    Map<FinalScores.Pass, Learner> distinct = new LinkedHashMap<>();
    for (DataSet part : List.of(assembly.data().test(), validation)) {
      learners.forEach(learner -> distinct.putIfAbsent(passOf(learner, part), learner));
    }
    long startNs = clock.nanoTime();
    int firstRows = of(learners.getFirst(), validation).samples();
    double nsPerRow = (double) (clock.nanoTime() - startNs) / Math.max(1, firstRows);
    long rows = distinct.keySet().stream().mapToLong(pass -> pass.rows().size()).sum() - firstRows;
    if (rows * nsPerRow >= MIN_PARALLEL_NS) {
      Queue<FinalScores.Pass> waiting = new ConcurrentLinkedQueue<>(distinct.keySet());
      Parallel.forEach(
          Math.min(Parallel.THREADS, Math.max(1, distinct.size() - 1)),
          thread -> {
            if (thread == 0) {
              drain(waiting, distinct, workspace);
              return;
            }
            try (Workspace own = assembly.newWorkspace()) {
              drain(waiting, distinct, own);
            } catch (RuntimeException | OutOfMemoryError _) {
              // A further copy of the model may not fit. The caller computes what is left, and
              // meets any failure of the model itself.
            }
          });
    }
  }

  private void drain(
      Queue<FinalScores.Pass> waiting, Map<FinalScores.Pass, Learner> learners, Workspace own) {
    try (ParameterVector theta = ParameterVector.allocate(own.parameters())) {
      for (FinalScores.Pass pass = waiting.poll(); pass != null; pass = waiting.poll()) {
        synchronized (this) {
          theta.copyFrom(models.of(learners.get(pass)));
        }
        scores.score(pass, own, () -> theta);
      }
    } catch (RuntimeException | Error failure) {
      waiting.clear();
      throw failure;
    }
  }
}
