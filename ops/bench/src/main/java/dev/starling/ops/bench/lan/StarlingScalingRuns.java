package dev.starling.ops.bench.lan;

import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.TemporaryFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Starling's side of {@link ScalingBenchmark}. Each run starts fresh JVMs, and returns the test
 * loss of its worst learner.
 */
record StarlingScalingRuns(ScalingWorkload workload, Cores cores) {
  static final int MEGABITS_PER_SECOND = 1000;
  private static final int EXIT_DIVERGED = 5;

  private interface Launcher {
    Process start(List<String> options, Path log) throws IOException;
  }

  /** Runs the baseline, which is evaluated rarely so that its core goes to training. */
  double onOneCore(Tuning tuning, int seed, double seconds) {
    Launcher launcher =
        pinned(cores.pin(0), "train", "--learners", "1", "--set", "measuring.evaluation=3s");
    return loss(launcher, tuning, seed, seconds);
  }

  double onCores(Tuning tuning, int seed, double seconds) {
    return loss(pinned(cores.pin(0, 1), "train"), tuning, seed, seconds);
  }

  double onJvms(Tuning tuning, int seed, double seconds) {
    return loss(pinned(cores.pin(0, 1), "local", "--jvms", "2"), tuning, seed, seconds);
  }

  double onMachines(Tuning tuning, int seed, double seconds) {
    try (LanCluster nodes = new LanCluster(2, MEGABITS_PER_SECOND, cores::pin)) {
      return loss(nodes::submit, tuning, seed, seconds);
    }
  }

  private static Launcher pinned(List<String> pinning, String... arguments) {
    return (options, log) -> {
      ProcessBuilder builder = ChildJvm.starling(pinning, List.of(arguments));
      builder.command().addAll(options);
      return builder.redirectOutput(log.toFile()).start();
    };
  }

  private double loss(Launcher launcher, Tuning tuning, int seed, double seconds) {
    try {
      Path folder = TemporaryFiles.folder("starling-bench-scaling");
      Path run = folder.resolve("run");
      List<String> options = new ArrayList<>(List.of("--no-bounds", "--quiet"));
      options.addAll(List.of("--out", run.toString(), "--seconds", "" + seconds));
      workload.keys(tuning, seed).forEach(key -> options.addAll(List.of("--set", key)));
      int code = launcher.start(options, folder.resolve("run.log")).onExit().join().exitValue();
      if (code == EXIT_DIVERGED) {
        TemporaryFiles.remove(folder);
        return Double.NaN;
      }
      if (code != 0) {
        Path kept = TemporaryFiles.keep(folder);
        throw new IOException("starling exited with code " + code + ": see " + kept);
      }
      String summary = Files.readString(run.resolve("summary.json"));
      TemporaryFiles.remove(folder);
      return worstLoss(summary, seconds);
    } catch (IOException fault) {
      throw new UncheckedIOException(fault.getMessage(), fault);
    }
  }

  /**
   * Reads the loss from the text of {@code summary.json}.
   *
   * @throws IOException if a run of a second or more overran, which would distort the speed-up
   */
  static double worstLoss(String json, double seconds) throws IOException {
    JsonNode summary = new ObjectMapper().readTree(json);
    double actual = summary.at("/run/seconds").asDouble();
    if (seconds >= 1 && actual > 1.05 * seconds + 0.5) {
      throw new IOException(
          "a run of " + seconds + " s took " + actual + " s: measure on an idle machine");
    }
    return summary.at("/loss/max").asDouble(Double.NaN);
  }
}
