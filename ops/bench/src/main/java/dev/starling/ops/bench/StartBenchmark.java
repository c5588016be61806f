package dev.starling.ops.bench;

import dev.starling.ops.bench.comparison.Benchmark;
import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.process.ChildStart;
import java.util.List;

/** Measures start-up latency, of a short command and until the first training update. */
final class StartBenchmark extends Benchmark {
  StartBenchmark() {
    super(
        "start",
        "start-up time through the launcher, until a command responds and until the first"
            + " update");
  }

  @Override
  public List<Comparison> comparisons(Pace pace) {
    if (pace.small()) {
      return List.of(comparison("a JVM", ChildStart.bareJava(), "JVM start-up"));
    }
    return List.of(
        comparison(
            "--help",
            ChildStart.help(),
            "the launcher script; the help text is generated at build time"),
        comparison(
            "train, until each of 16 learners has made its first update",
            ChildStart.training(),
            "loading Akka and BLAS, and joining the cluster"));
  }

  private static Comparison comparison(String name, ChildStart own, String limit) {
    return new Comparison(name, "seconds", () -> List.of(own, ChildStart.bareJava()), limit);
  }
}
