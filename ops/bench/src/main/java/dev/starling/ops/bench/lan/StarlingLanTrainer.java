package dev.starling.ops.bench.lan;

import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsCsv;
import dev.starling.metrics.MetricsRow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Starling's side of {@link LanBenchmark}: runs on a {@link LanCluster}. Algorithm, gossip and
 * compression keep their defaults.
 */
final class StarlingLanTrainer implements LanTrainer {
  private static final long POLL_MILLIS = 20;

  /** An unmeasured first run lets the JIT compile the code, as on a long-running node. */
  private static final double WARM_UP_SECONDS = 15;

  private final LanWorkload workload;
  private final double learningRate;
  private final int learners;
  private final LanCluster cluster;
  private int runs;

  /** Starts a node per learner and warms them up. A single node is pinned to one core. */
  StarlingLanTrainer(LanWorkload workload, int learners, int megabits, double learningRate) {
    this.workload = workload;
    this.learners = learners;
    this.learningRate = learningRate;
    List<String> pinning = learners == 1 ? Cores.allowed().pin(0) : List.of();
    cluster = new LanCluster(learners, megabits, node -> pinning);
    try {
      train(0, WARM_UP_SECONDS, List.of());
    } catch (IOException fault) {
      close();
      throw new UncheckedIOException(fault.getMessage(), fault);
    }
  }

  @Override
  public Cost costToTarget(int seed, boolean hasStraggler, double limitSeconds) {
    ProcessHandle last = cluster.lastNode();
    List<String> until = List.of("--until", "accuracy:" + workload.accuracy());
    try (Throttle _ = hasStraggler ? Throttle.of(last) : null) {
      Run run = train(seed, limitSeconds, until);
      List<MetricsRow> rows = MetricsCsv.read(run.metrics());
      for (int row = 0; row < rows.size(); row++) {
        if (isAtTarget(rows.get(row))) {
          return new Cost(Math.min(rows.get(row).seconds(), limitSeconds), run.sentBytesAt(row));
        }
      }
      return new Cost(limitSeconds, run.sentBytesByFileSize().lastEntry().getValue());
    } catch (IOException fault) {
      throw new UncheckedIOException(fault.getMessage(), fault);
    }
  }

  private boolean isAtTarget(MetricsRow row) {
    Double worst = row.number(MetricsColumn.ACCURACY_MIN);
    return worst != null && worst >= workload.accuracy();
  }

  /**
   * A finished run. The nodes go on sending until the run has stopped, so the bytes to the target
   * are those that had been sent when the target's row appeared in {@code metrics.csv}.
   */
  private record Run(Path metrics, NavigableMap<Long, Long> sentBytesByFileSize) {
    long sentBytesAt(int row) throws IOException {
      long fileSize =
          Files.readAllLines(metrics).stream()
              .limit(row + 2L) // The header comes first.
              .mapToLong(line -> line.length() + 1)
              .sum();
      return sentBytesByFileSize.ceilingEntry(fileSize).getValue();
    }
  }

  private Run train(int seed, double seconds, List<String> options) throws IOException {
    Path run = cluster.folder().resolve("run-" + runs++);
    List<String> words = new ArrayList<>(options);
    words.addAll(List.of("--no-bounds", "--out", run.toString(), "--seconds", "" + seconds));
    List<String> keys = new ArrayList<>(workload.keys(seed, learners));
    keys.addAll(
        List.of(
            "steps.size=" + learningRate,
            "steps.schedule=constant",
            "measuring.evaluation=" + LanWorkload.EVALUATION_MILLIS + "ms",
            "output.report=false"));
    keys.forEach(key -> words.addAll(List.of("--set", key)));
    Path metrics = run.resolve("metrics.csv");
    NavigableMap<Long, Long> sentBytesByFileSize = new TreeMap<>();
    long bytesBefore = cluster.sentBytes();
    Process submitter = cluster.submit(words, Path.of(run + ".log"));
    boolean hasExited = false;
    while (!hasExited) {
      hasExited = exitsSoon(submitter);
      sentBytesByFileSize.computeIfAbsent(
          metrics.toFile().length(), size -> cluster.sentBytes() - bytesBefore);
    }
    int code = submitter.exitValue();
    if (!Files.exists(run.resolve("summary.json"))) {
      throw new IOException(
          "starling train exited with code " + code + ": see " + cluster.keepLogs());
    }
    return new Run(metrics, sentBytesByFileSize);
  }

  private static boolean exitsSoon(Process process) throws IOException {
    try {
      return process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while starling train ran", interrupted);
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
