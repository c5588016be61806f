package dev.starling.ops.bench.simulation;

import static dev.starling.ops.bench.simulation.VirtualLearners.BATCH;

import dev.starling.data.DataSet;
import dev.starling.gossiprate.StalenessLaw;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.training.GeneratedData;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** Scalability benchmark: compares throughput with many learners against few. */
public final class GrowthBenchmark extends Benchmark {
  private static final int[] LEARNERS = {16, 64, 256, 1_024, 4_096};
  private static final int[] FEW_LEARNERS = {4, 16};
  private static final double NEVER = 1e-6;
  private static final int FEATURES = 196;
  private static final int CLASSES = 10;

  public GrowthBenchmark() {
    super(
        "growth",
        "scaling with the number of learners, in virtual time on one core: softmax %d-%d, batch %d"
            .formatted(FEATURES, CLASSES, BATCH));
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    int[] sizes = pace.small() ? FEW_LEARNERS : LEARNERS;
    return List.of(
        comparison(
            "λ = r, an update per push",
            "pushes/s",
            sizes,
            1,
            n -> 1,
            "cache misses on models and version vectors"),
        comparison(
            "pushes alone",
            "pushes/s",
            sizes,
            NEVER,
            n -> 1,
            "cache misses, and version vectors with one entry per learner up to 512 learners"),
        comparison(
            "λ = r·H(n−1)",
            "updates/s",
            sizes,
            1,
            n -> StalenessLaw.harmonic(n - 1),
            "pushes, H(n−1) for each update"));
  }

  /**
   * Builds a comparison of the largest size against the smaller ones.
   *
   * @param pushRate λ for a number of learners
   */
  private static Comparison comparison(
      String name,
      String unit,
      int[] sizes,
      double updateRate,
      IntToDoubleFunction pushRate,
      String limit) {
    int most = sizes[sizes.length - 1];
    return new Comparison(
        name + ", ratios of " + VirtualLearners.label(most),
        unit,
        () -> {
          // One data set for all learner counts, so that cache locality is the same for all.
          DataSet data = GeneratedData.of(BATCH * most, FEATURES, CLASSES);
          return IntStream.concat(IntStream.of(most), Arrays.stream(sizes, 0, sizes.length - 1))
              .<Contender>mapToObj(
                  n -> new VirtualLearners(n, updateRate, pushRate.applyAsDouble(n), data))
              .toList();
        },
        limit);
  }
}
