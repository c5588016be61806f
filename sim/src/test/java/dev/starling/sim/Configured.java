package dev.starling.sim;

import dev.starling.config.RunConfig;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs in virtual time as their keys describe them. */
final class Configured {
  private Configured() {}

  /** Runs plain gossip, unless the overrides, separated by spaces, name another algorithm. */
  static VirtualOutcome run(String overrides, String... withSpaces) {
    RunConfig config =
        RunConfig.load(
            Optional.empty(),
            Stream.of(
                    ("measuring.evaluation=1h algorithm.name=gossip " + overrides).split(" +"),
                    withSpaces)
                .flatMap(Stream::of)
                .toList());
    RunDescription run = config.describe("test");
    return VirtualRun.run(
        RunAssembly.open(run),
        VirtualOptionsReader.read(config.virtual(), run),
        VirtualRunListener.NONE);
  }

  static double worstAccuracy(VirtualOutcome outcome) {
    return outcome.learners().stream()
        .mapToDouble(each -> each.test().accuracy())
        .min()
        .orElseThrow();
  }
}
