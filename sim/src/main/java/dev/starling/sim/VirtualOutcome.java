package dev.starling.sim;

import dev.starling.learning.message.LearnerCounters;
import dev.starling.metrics.MetricsRow;
import dev.starling.model.Evaluation;
import dev.starling.summary.RunMeasurements;
import java.util.List;

/**
 * A finished simulation: the measurements that both hosts produce, and what only the simulator
 * knows.
 *
 * @param metrics one row per evaluation, the last at the end of the run
 * @param learners the learners present at the end, by ascending id
 * @param meanModel the test score of the mean of their models, if the listener has asked for it
 * @param counters sums over all learners
 * @param network the fate of all messages, including control messages
 * @param events number of events processed
 * @param traceHash see {@link TraceHash}: equal on every machine
 * @param parameterHash hash of all final models: equal for one BLAS kernel
 */
public record VirtualOutcome(
    RunMeasurements measured,
    List<MetricsRow> metrics,
    List<LearnerResult> learners,
    Evaluation meanModel,
    LearnerCounters counters,
    NetworkCounters network,
    long events,
    long traceHash,
    long parameterHash) {

  public VirtualOutcome {
    metrics = List.copyOf(metrics);
    learners = List.copyOf(learners);
  }

  /** Returns the virtual time for which the clocks ran. */
  public double seconds() {
    return measured.seconds();
  }
}
