package dev.starling.run;

import dev.starling.data.DataSet;
import dev.starling.model.Evaluation;
import dev.starling.model.Evaluator;
import dev.starling.params.ParameterVector;
import dev.starling.run.shard.TestPredictions;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Scores the models at the end of a run. Equal models are scored once. The predictions for the test
 * set are kept, so that the saved model's classes, curves and report need no further pass.
 * Thread-safe, if each thread has its own workspace.
 */
public final class FinalScores {
  /** Suffices for 38 learners on MNIST. Beside those of more, one further pass costs little. */
  private static final long MAX_KEPT_VALUES = 1 << 22;

  private final RunAssembly assembly;
  private final Map<Pass, Evaluation> scores = new ConcurrentHashMap<>();
  private final Map<Long, float[]> predictions = new ConcurrentHashMap<>();
  private final Map<Integer, Long> fingerprints = new ConcurrentHashMap<>();
  private final AtomicLong keptValues = new AtomicLong();

  /** A model, by its fingerprint, and the rows that it is scored on. */
  public record Pass(long model, DataSet rows) {}

  public FinalScores(RunAssembly assembly) {
    this.assembly = assembly;
  }

  /**
   * Returns the pass that gives a learner's score.
   *
   * @param part see {@link RunAssembly#partOf}
   */
  public Pass passOf(int learner, long fingerprint, DataSet part) {
    fingerprints.put(learner, fingerprint);
    return new Pass(fingerprint, assembly.partOf(learner, part));
  }

  /** Returns the result of a pass, and asks for the model only if it must compute that. */
  public Evaluation score(Pass pass, Workspace workspace, Supplier<ParameterVector> model) {
    Evaluation known = scores.get(pass);
    if (known != null) {
      return known;
    }
    long values = TestPredictions.valuesOf(pass.rows(), workspace.model().outputs());
    boolean isKept =
        pass.rows().equals(assembly.data().test())
            && assembly.shards().isEmpty()
            && keptValues.addAndGet(values) <= MAX_KEPT_VALUES;
    Evaluation result;
    if (isKept) {
      float[] kept = new float[(int) values];
      result =
          Evaluator.evaluate(workspace.model(), model.get(), pass.rows(), workspace.batch(), kept);
      predictions.put(pass.model(), kept);
    } else {
      result = workspace.evaluate(model.get(), pass.rows());
    }
    scores.put(pass, result);
    return result;
  }

  /** Returns what {@link TestPredictions#of(Evaluation, int, float[])} takes; empty if not kept. */
  public float[] predictionsOf(int learner) {
    Long model = fingerprints.get(learner);
    return model == null ? new float[0] : predictions.getOrDefault(model, new float[0]);
  }
}
