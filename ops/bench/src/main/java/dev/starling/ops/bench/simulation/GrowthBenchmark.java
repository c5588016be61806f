package dev.starling.ops.bench.simulation;

import dev.starling.data.DataSet;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.VersionSettings;
import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.comparison.SimpleContender;
import dev.starling.ops.bench.training.GeneratedData;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Scalability benchmark: compares throughput and memory with many learners against few. */
public final class GrowthBenchmark extends Benchmark {
  private static final int[] LEARNERS = {16, 64, 256, 1_024, 4_096};
  private static final int[] FEW_LEARNERS = {4, 16};
  private static final int[] ENGINES = {1_000, 10_000, 100_000, 1_000_000};
  private static final int[] SMALL_ENGINES = {100, 1_000};
  private static final double NEVER = 1e-6;
  private static final String LABEL = "n = ";
  private static final String FIXED = "λ = r, an update per push";
  private static final String ALONE = "pushes alone";
  private static final String LAW = "λ = r·H(n−1)";
  private static final List<String> TIMED = List.of(FIXED, ALONE, LAW);
  private static final String MODEL = "softmax";
  private static final int FEATURES = 196;
  private static final int CLASSES = 10;
  private static final int BATCH = 16;

  public GrowthBenchmark() {
    super(
        "growth",
        "scaling with the number of learners, in virtual time on one core: softmax "
            + FEATURES
            + "-"
            + CLASSES
            + ", batch "
            + BATCH);
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    int[] sizes = pace.small() ? FEW_LEARNERS : LEARNERS;
    int[] engines = pace.small() ? SMALL_ENGINES : ENGINES;
    return List.of(
        comparison(
            FIXED,
            "pushes/s",
            sizes,
            (n, data) -> grown(n, data, 1, 1),
            List.of(),
            "cache misses on models and version vectors"),
        comparison(
            ALONE,
            "pushes/s",
            sizes,
            (n, data) -> grown(n, data, NEVER, 1),
            List.of(last(sizes), sizes[0]),
            "cache misses, and version vectors with one entry per learner up to 512 learners"),
        comparison(
            LAW,
            "updates/s",
            sizes,
            (n, data) -> grown(n, data, 1, harmonic(n)),
            List.of(),
            "pushes, H(n−1) for each update"),
        comparison(
            "heap, with all that the run keeps",
            "learners/MB",
            sizes,
            (n, data) -> new HeapOfLearners(label(n), last(sizes), crowd(n, 1, 1), data),
            List.of(),
            "version vectors: one entry per learner up to 512 learners, and 64 above that"),
        comparison(
            "version engine",
            "events/s",
            engines,
            (n, data) -> new VersionEngine(label(n), n),
            List.of(),
            "the version rows: 256 kB in total fit the L2 cache, 256 MB fit no cache"));
  }

  /**
   * Builds a comparison of the largest size against the smaller ones.
   *
   * @param maker creates a contender from a learner count and the shared data set
   * @param bare model counts for which a bare loop is measured too
   */
  private static Comparison comparison(
      String name,
      String unit,
      int[] sizes,
      BiFunction<Integer, DataSet, Contender> maker,
      List<Integer> bare,
      String limit) {
    int most = last(sizes);
    return new Comparison(
        name + ", ratios of " + label(most),
        unit,
        () -> {
          DataSet data = data(sizes);
          Stream<Contender> grown =
              IntStream.concat(IntStream.of(most), Arrays.stream(sizes, 0, sizes.length - 1))
                  .mapToObj(n -> maker.apply(n, data));
          return Stream.concat(grown, bare.stream().map(GrowthBenchmark::bare)).toList();
        },
        limit);
  }

  /** Generates one data set for all learner counts, so that cache locality is the same for all. */
  private static DataSet data(int[] sizes) {
    return GeneratedData.of(BATCH * Math.min(last(sizes), last(LEARNERS)), FEATURES, CLASSES);
  }

  private static VirtualLearners.Crowd crowd(int learners, double updateRate, double pushRate) {
    return new VirtualLearners.Crowd(learners, MODEL, BATCH, updateRate, pushRate);
  }

  private static Contender bare(int learners) {
    VersionSettings tracked = LearnerSettings.defaults().versions();
    int origins = learners <= tracked.fullUpTo() ? learners : tracked.tracked();
    return new BareModels(
        "bare loop, " + label(learners), learners, (FEATURES + 1) * CLASSES, origins);
  }

  private static String label(int learners) {
    return String.format(Locale.ROOT, LABEL + "%,d", learners);
  }

  /**
   * Parses the learner count from a contender's name; empty for other contenders, such as bare
   * loops.
   */
  public static OptionalInt learners(String contender) {
    return contender.startsWith(LABEL)
        ? OptionalInt.of(Integer.parseInt(contender.substring(LABEL.length()).replace(",", "")))
        : OptionalInt.empty();
  }

  /** Returns true if the comparison measures the throughput of learners with models. */
  public static boolean isOfLearners(Comparison comparison) {
    return TIMED.stream().anyMatch(comparison.name()::startsWith);
  }

  /** Returns the harmonic number H(n−1), by which the staleness law multiplies the update rate. */
  public static double harmonic(int learners) {
    return IntStream.range(1, learners).mapToDouble(k -> 1.0 / k).sum();
  }

  private static int last(int[] sizes) {
    return sizes[sizes.length - 1];
  }

  /** Measures the pushes of learners in virtual time, divided by their gossip rate. */
  private static Contender grown(int size, DataSet data, double updateRate, double pushRate) {
    VirtualLearners learners = new VirtualLearners(crowd(size, updateRate, pushRate), data);
    return new SimpleContender(
        label(size), seconds -> learners.measure(seconds) / pushRate, learners::note, learners);
  }
}
