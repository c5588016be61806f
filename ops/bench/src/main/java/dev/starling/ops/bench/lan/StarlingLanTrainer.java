package dev.starling.ops.bench.lan;

import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsCsv;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.bench.process.ChildStart;
import dev.starling.ops.bench.process.TemporaryFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Starling's side of {@link LanBenchmark}: {@code starling node} on three machines, and {@code
 * starling train --cluster} on a fourth. Algorithm, gossip and compression keep their defaults.
 */
final class StarlingLanTrainer implements LanTrainer {
  private static final int SUBMITTER = LanWorkload.NODES;
  private static final long MAX_END_SECONDS = 10;
  private static final long POLL_MILLIS = 20;

  /** The first node of an installation also writes the class archive, which takes a minute. */
  private static final long MAX_FORMING_SECONDS = 240;

  /** An unmeasured first run lets the JIT compile the code, as on a long-running node. */
  private static final double WARM_UP_SECONDS = 15;

  private final LanWorkload workload;
  private final double learningRate;
  private final String cluster = "bench-" + ProcessHandle.current().pid();
  private final List<Process> nodes = new ArrayList<>();
  private final ShapedLan lan;
  private Path folder;
  private int runs;

  /** Starts the nodes and warms them up. */
  StarlingLanTrainer(LanWorkload workload, int megabitsPerSecond, double learningRate) {
    this.workload = workload;
    this.learningRate = learningRate;
    lan = new ShapedLan(LanWorkload.NODES + 1, megabitsPerSecond);
    try {
      folder = TemporaryFiles.folder("starling-bench-lan");
      for (int machine = 0; machine < LanWorkload.NODES; machine++) {
        nodes.add(startNode(machine));
      }
      awaitNodes();
      train(0, WARM_UP_SECONDS, List.of());
    } catch (IOException fault) {
      close();
      throw new UncheckedIOException(fault.getMessage(), fault);
    }
  }

  private Process startNode(int machine) throws IOException {
    String seeds =
        IntStream.range(0, LanWorkload.NODES)
            .mapToObj(ShapedLan::address)
            .collect(Collectors.joining(","));
    List<String> words = new ArrayList<>(List.of("node", "--ends-with-input", "--lanes", "1"));
    words.addAll(List.of("--bind", ShapedLan.address(machine), "--join", seeds));
    return start(machine, words, folder.resolve("node-" + machine + ".log"));
  }

  private void awaitNodes() throws IOException {
    Path log = folder.resolve("status.log");
    NanoClock clock = SystemNanoClock.INSTANCE;
    long deadlineNs = clock.nanoTime() + TimeUnit.SECONDS.toNanos(MAX_FORMING_SECONDS);
    while (clock.nanoTime() - deadlineNs < 0 && nodes.stream().allMatch(Process::isAlive)) {
      List<String> words = List.of("status", "--cluster", ShapedLan.address(0), "--format", "json");
      start(SUBMITTER, words, log).onExit().join();
      String status = Files.readString(log, StandardCharsets.UTF_8);
      if (status.split("\"ready\"", -1).length - 1 == LanWorkload.NODES) {
        return;
      }
    }
    throw new IOException("the nodes did not form a cluster: see " + keepLogs());
  }

  @Override
  public Cost costToTarget(int seed, boolean hasStraggler, double limitSeconds) {
    ProcessHandle last = nodes.get(LanWorkload.NODES - 1).toHandle();
    List<String> until = List.of("--until", "accuracy:" + workload.accuracy());
    try (Throttle unused = hasStraggler ? Throttle.of(last) : null) {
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
    Path run = folder.resolve("run-" + runs++);
    List<String> words = new ArrayList<>(List.of("train", "--cluster", ShapedLan.address(0)));
    words.addAll(List.of("--no-bounds", "--out", run.toString(), "--seconds", "" + seconds));
    words.addAll(options);
    List<String> keys = new ArrayList<>(workload.keys(seed));
    keys.addAll(
        List.of(
            "steps.size=" + learningRate,
            "steps.schedule=constant",
            "measuring.evaluation=" + LanWorkload.EVALUATION_MILLIS + "ms",
            "output.report=false"));
    keys.forEach(key -> words.addAll(List.of("--set", key)));
    Path metrics = run.resolve("metrics.csv");
    NavigableMap<Long, Long> sentBytesByFileSize = new TreeMap<>();
    long bytesBefore = lan.sentBytes(LanWorkload.NODES);
    Process submitter = start(SUBMITTER, words, Path.of(run + ".log"));
    boolean hasExited = false;
    while (!hasExited) {
      hasExited = exitsSoon(submitter);
      sentBytesByFileSize.computeIfAbsent(
          metrics.toFile().length(), size -> lan.sentBytes(LanWorkload.NODES) - bytesBefore);
    }
    int code = submitter.exitValue();
    if (!Files.exists(run.resolve("summary.json"))) {
      throw new IOException("starling train exited with code " + code + ": see " + keepLogs());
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

  private Process start(int machine, List<String> arguments, Path log) throws IOException {
    List<String> command = new ArrayList<>(lan.prefix(machine));
    command.addAll(ChildStart.starling(arguments));
    command.addAll(List.of("--cluster-name", cluster));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }

  private Path keepLogs() {
    Path kept = TemporaryFiles.keep(folder);
    folder = null;
    return kept;
  }

  @Override
  public void close() {
    nodes.forEach(Process::destroy);
    for (Process node : nodes) {
      node.onExit()
          .completeOnTimeout(node, MAX_END_SECONDS, TimeUnit.SECONDS)
          .join()
          .destroyForcibly();
    }
    lan.close();
    if (folder != null) {
      TemporaryFiles.remove(folder);
    }
  }
}
