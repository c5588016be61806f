package dev.starling.ops.report;

import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.metrics.MetricsSeries;
import dev.starling.ops.results.ReportInput;
import dev.starling.random.RandomStream;
import dev.starling.rundir.LearnerRow;
import dev.starling.rundir.SplitTable;
import dev.starling.summary.SampleSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A run as the defaults would leave it, made up: 16 learners, Dirichlet(0.1), ten classes. */
public final class SampleRun {
  static final int LEARNERS = 16;
  private static final int CLASSES = 10;
  private static final double SECONDS = 24;

  private SampleRun() {}

  static ReportInput input() {
    return new ReportInput(
        SampleSummary.whole(),
        new MetricsSeries("cosine step", rows(0.005, 7)),
        List.of(new MetricsSeries("constant step", rows(0.08, 8))),
        split(),
        learners(),
        "run {\n  learners = 16\n  data = \"fashion-mini\"\n  model = \"mlp:64\"\n  seed = 7\n}\n",
        "starling 0.1.0\njava 17.0.15\nakka 2.8.5\naeron 1.51.0\nnd4j 1.0.0-M2.1\nseed 7\n",
        "starling train --seed 7",
        null,
        List.of(),
        null);
  }

  /** A learning curve with the given spread over learners at its end. */
  public static List<MetricsRow> rows(double spreadAtEnd, long seed) {
    RandomStream random = RandomStream.named(seed, "sample-run", 0);
    List<MetricsRow> rows = new ArrayList<>();
    for (int i = 0; i <= 96; i++) {
      double seconds = i * SECONDS / 96;
      double left = StrictMath.exp(-seconds / 2.6);
      double spread = spreadAtEnd + 0.25 * left;
      double median = 0.855 - 0.74 * left + 0.004 * (random.nextDouble() - 0.5);
      double noise = 0.3 * spread * random.nextDouble();
      double worst = Math.max(0.05, median - spread - noise);
      double best = Math.min(0.9, median + 0.6 * spread);
      Spread accuracy = new Spread(worst, median, best);
      Spread loss =
          new Spread(
              0.41 + 1.7 * left, 0.43 + 1.8 * left + 0.2 * spread, 0.46 + 2.1 * left + spread);
      rows.add(row(seconds, accuracy, loss, 0.0021 + 0.05 * left, random));
    }
    return rows;
  }

  private static MetricsRow row(
      double seconds, Spread accuracy, Spread loss, double rms, RandomStream random) {
    double updates = 83.4 * seconds;
    double jitter = random.nextDouble() - 0.5;
    boolean started = seconds > 0;
    long pushes = (long) (276.5 * seconds * LEARNERS);
    return MetricsRow.at(seconds, updates)
        .with(MetricsColumn.UPDATES_MIN, (long) (0.98 * updates))
        .with(MetricsColumn.UPDATES_MAX, (long) (1.02 * updates))
        .with(MetricsColumn.UPDATE_RATE, started ? 83.4 + jitter : null)
        .with(MetricsColumn.ACCURACY_MIN, accuracy.min())
        .with(MetricsColumn.ACCURACY_MEDIAN, accuracy.median())
        .with(MetricsColumn.ACCURACY_MAX, accuracy.max())
        .with(MetricsColumn.LOSS_MIN, loss.min())
        .with(MetricsColumn.LOSS_MEDIAN, loss.median())
        .with(MetricsColumn.LOSS_MAX, loss.max())
        .with(MetricsColumn.CONSENSUS_RMS, rms)
        .with(MetricsColumn.STALENESS_MEAN, started ? 1.0 + 0.12 * jitter : null)
        .with(
            MetricsColumn.STALENESS_P99, started ? 4.0 + Math.rint(2 * random.nextDouble()) : null)
        .with(
            MetricsColumn.STALENESS_MAX, started ? 6.0 + Math.rint(6 * random.nextDouble()) : null)
        .with(
            MetricsColumn.STALENESS_LOCAL, started ? 1.0 + 0.1 * (random.nextDouble() - 0.5) : null)
        .with(MetricsColumn.STALENESS_LAW, started ? 1.0 + 0.01 * jitter : null)
        .with(MetricsColumn.STALENESS_RECENT, started ? 1.0 + 0.03 * jitter : null)
        .with(MetricsColumn.GOSSIP_RATE, started ? 276.7 + 6 * jitter : null)
        .with(MetricsColumn.GOSSIP_REQUIRED, 276.7 + 2 * jitter)
        .with(MetricsColumn.GOSSIP_BYTES, pushes * 54_000)
        .with(MetricsColumn.PUSHES_SENT, pushes)
        .with(MetricsColumn.PUSHES_MIXED, Math.max(0, pushes - 42))
        .with(MetricsColumn.PUSHES_PARTIAL, 31)
        .with(MetricsColumn.PUSHES_LOST, 11)
        .with(MetricsColumn.PUSHES_BUSY, 204)
        .with(MetricsColumn.FRAMES_DROPPED, 31)
        .with(MetricsColumn.LANE_BUSY_MIN, 0.93)
        .with(MetricsColumn.LANE_BUSY_MEDIAN, 0.96)
        .with(MetricsColumn.LANE_BUSY_MAX, 0.98)
        .with(MetricsColumn.HEAP_MEGABYTES, 120.5 + 10 * jitter)
        .with(MetricsColumn.RESIDENT_MEGABYTES, started ? 612.352 : null);
  }

  static SplitTable split() {
    RandomStream random = RandomStream.named(7, "sample-split", 0);
    int[][] samples = new int[LEARNERS][CLASSES];
    for (int[] learner : samples) {
      for (int label = 0; label < CLASSES; label++) {
        double u = random.nextDouble();
        learner[label] = (int) (520 * u * u * u * u * u * u * u * u);
      }
    }
    return new SplitTable(
        "dirichlet:0.1", IntStream.range(0, CLASSES).mapToObj(Integer::toString).toList(), samples);
  }

  private static List<LearnerRow> learners() {
    SplitTable split = split();
    List<LearnerRow> rows = new ArrayList<>();
    for (int learner = 0; learner < LEARNERS; learner++) {
      rows.add(
          new LearnerRow(
              learner,
              split.total(learner),
              2000 + learner % 5,
              0.846 + 0.001 * (learner % 9),
              0.845 + 0.001 * (learner * 7 % 16),
              0.43,
              0.98 + 0.003 * (learner * 5 % 16),
              "finished"));
    }
    return rows;
  }
}
