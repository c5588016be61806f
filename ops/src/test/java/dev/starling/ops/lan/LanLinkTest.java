package dev.starling.ops.lan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.gossiprate.StalenessLaw;
import dev.starling.summary.RunSummary;
import dev.starling.summary.SummaryJson;
import java.nio.file.Path;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three machines whose links carry less than the gossip that the law asks for. */
@Tag("system")
class LanLinkTest {
  private static final int NODES = 3;
  private static final int LEARNERS = 12;
  private static final double UPDATE_RATE = 10;

  /** Wire size of a push of an MLP 196-64-10: 13,258 floats, versions and headers. */
  private static final int PUSH_BYTES = 56_000;

  /** The tests' JVMs lack the C2 compiler, without which the cipher would limit the rate too. */
  private static final String UNSEALED = "--seal=off";

  @TempDir private Path folder;

  @Test
  @Tag("long")
  void shouldTellTheStalenessThatASlowLinkLetsItKeep() {
    try (Lan lan = Lan.of(NODES + 1, "a run over links that carry half of what the law asks for");
        LanCluster cluster = new LanCluster(lan, NODES + 1, folder)) {
      cluster.startUpTo(NODES);
      cluster.awaitAllKnown();
      for (int machine = 1; machine <= NODES; machine++) {
        lan.limitEgress(machine, (long) (0.5 * bytesPerSecondByTheLaw()), 100);
      }
      // The prediction is for the steady state. On cold JVMs the first steps take seconds, and the
      // paced clocks then catch up in a burst.
      trainPaced(cluster, 5).awaitEnd(120);
      LanRun run = trainPaced(cluster, 30);
      RunSummary summary = run.awaitEnd(120);

      String told = cluster + "\n" + SummaryJson.write(summary);
      assertThat(run.printed()).as(told).containsPattern("limited.* to \\d");
      assertThat(run.printed()).as(told).contains("back-pressure from the link or lane for");
      assertThat(run.printed())
          .as(told)
          .containsPattern("age of information .* ms, of which .* ms in transit");
      assertThat(summary.gossip().clamp().share()).as(told).isGreaterThan(0.8);
      assertThat(summary.gossip().rate())
          .as(told)
          .isBetween(0.35 * summary.gossip().required(), 0.65 * summary.gossip().required());
      assertThat(summary.gossip().clamp().carriedRate())
          .as(told)
          .isCloseTo(summary.gossip().rate(), Percentage.withPercentage(10));
      assertThat(summary.gossip().clamp().predictedStaleness())
          .as(told)
          .isCloseTo(summary.staleness().mean(), Percentage.withPercentage(15));
      cluster.stop();
    }
  }

  @Test
  @Tag("long")
  void shouldHoldTheStalenessTargetOnSlowLinksWithPushes() {
    try (Lan lan = Lan.of(NODES + 1, "a run with pushes over links of 20 Mbit/s");
        LanCluster cluster = new LanCluster(lan, NODES + 1, folder)) {
      cluster.startUpTo(NODES);
      cluster.awaitAllKnown();
      for (int machine = 1; machine <= NODES; machine++) {
        lan.limitEgress(machine, 2_500_000, 50);
      }

      LanRun run =
          cluster.train(1, "--seed", "1", "--set", "gossip.between-machines=push", UNSEALED);
      RunSummary summary = run.awaitEnd(240);

      String told = cluster + "\n" + SummaryJson.write(summary);
      assertThat(summary.staleness().mean()).as(told).isLessThanOrEqualTo(1.3);
      // Without the controller, release 9320460 had 11.6 steps on these links.
      assertThat(summary.staleness().steps()).as(told).isLessThan(11.6);
      assertThat(summary.gossip().control().bits()).as(told).isLessThan(32);
      assertThat(summary.gossip().control().fanOut()).as(told).isGreaterThan(1.5);
      assertThat(run.printed())
          .as(told)
          .containsPattern("bits per parameter, .* steps per gossip period");
      cluster.stop();
    }
  }

  @Test
  void shouldExchangeOnSlowLinksByDefaultAndOutliveANode() {
    try (Lan lan = Lan.of(NODES + 1, "a default run over links of 20 Mbit/s that loses a node");
        LanCluster cluster = new LanCluster(lan, NODES + 1, folder)) {
      cluster.startUpTo(NODES);
      cluster.awaitAllKnown();
      for (int machine = 1; machine <= NODES; machine++) {
        lan.limitEgress(machine, 2_500_000, 50);
      }

      LanRun run =
          cluster.train(cluster.oldest(), "--seed", "1", "--learners", "6", "--seconds", "30");
      run.awaitUpdates(100, 120);
      cluster.kill(cluster.youngest());
      RunSummary summary = run.awaitEnd(240);

      String told = cluster + "\n" + SummaryJson.write(summary);
      assertThat(summary.gossip().control().exchanged()).as(told).isTrue();
      assertThat(summary.gossip().control().slowedShare()).as(told).isZero();
      assertThat(run.models()).as(told).hasSize(6);
      assertThat(summary.accuracy().min()).as(told).isGreaterThan(0.78);
      cluster.stop();
    }
  }

  private static LanRun trainPaced(LanCluster cluster, int seconds) {
    String options =
        "--learners %s --model mlp:64 --split iid --clock paced --update-rate %s --seconds %s --verbose "
            + UNSEALED;
    return cluster.train(1, options.formatted(LEARNERS, UPDATE_RATE, seconds).split(" "));
  }

  /** Returns a node's egress at the gossip rate that the law gives for a staleness of 1. */
  private static double bytesPerSecondByTheLaw() {
    double rate = StalenessLaw.requiredGossipRate(UPDATE_RATE, LEARNERS, 1);
    int here = LEARNERS / NODES;
    double shareToOthers = (LEARNERS - here) / (LEARNERS - 1.0);
    return here * rate * shareToOthers * PUSH_BYTES;
  }
}
