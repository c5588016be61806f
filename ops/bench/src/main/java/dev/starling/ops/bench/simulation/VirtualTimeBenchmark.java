package dev.starling.ops.bench.simulation;

import dev.starling.data.DataSet;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.training.GeneratedData;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures training throughput in virtual time, with the same learners as in real time, on one core
 * and without network faults.
 */
public final class VirtualTimeBenchmark extends Benchmark {
  /** The model has one more weight than this, for the bias. */
  private static final int FEATURES = 56;

  private static final double NEVER = 1e-6;
  private static final int[] LEARNERS = {100, 4_140};
  private static final int[] FEW_LEARNERS = {10, 20};

  public VirtualTimeBenchmark() {
    super(
        "virtual-time",
        "pushes in virtual time through Learner, logistic regression with "
            + (FEATURES + 1)
            + " weights, versions on, one core");
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    List<Comparison> comparisons = new ArrayList<>();
    for (int learners : pace.small() ? FEW_LEARNERS : LEARNERS) {
      DataSet data = GeneratedData.of(pace.size(4_140, 20), FEATURES, 2);
      comparisons.add(comparison(learners, data, 1));
      comparisons.add(comparison(learners, data, NEVER));
    }
    return comparisons;
  }

  private static Comparison comparison(int learners, DataSet data, double stepsPerPush) {
    boolean learns = stepsPerPush > NEVER;
    return new Comparison(
        String.format(
            Locale.ROOT, "n = %,d, %s", learners, learns ? "an SGD step per push" : "pushes alone"),
        "pushes/s",
        () ->
            List.of(
                new VirtualLearners(
                    new VirtualLearners.Crowd(learners, "logistic", 1, stepsPerPush, 1), data),
                new BareLearners(learners, data, learns)),
        learns
            ? "two events per push, whose clocks, versions and checks outweigh the arithmetic"
            : "clocks, versions and checks, which outweigh the mixing of "
                + (FEATURES + 1)
                + " weights");
  }
}
