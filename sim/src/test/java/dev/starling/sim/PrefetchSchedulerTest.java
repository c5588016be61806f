package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.sun.management.ThreadMXBean;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.run.ChurnOptions;
import dev.starling.run.Latency;
import dev.starling.run.NetworkOptions;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prefetching does not change what learners do. */
class PrefetchSchedulerTest {
  private static final long SEED = 22;
  private static final int LEARNERS = 1_600;

  /** The hashes are those of a build whose {@code LEAST_LEARNERS} switched prefetching off. */
  @ParameterizedTest
  @CsvSource({
    "pushes, 4411bacac45291b4",
    "exchanges, 1238f42fbe8498e0",
    "latency, 41223216f30a3a16",
    "churn, bd3a199a9fa38b0e"
  })
  @Tag("compute")
  void shouldChangeNothingOfARun(String with, String traceHash) {
    LearnerSettings settings =
        BowlCluster.paced(1)
            .withCapacity(new CapacitySettings.Fixed(2))
            .withGossip(with.equals("exchanges") ? GossipSettings.EXCHANGE : GossipSettings.PUSH);
    VirtualOptions options =
        switch (with) {
          case "latency" ->
              VirtualOptions.DEFAULT.withNetwork(
                  NetworkOptions.PERFECT.withLatency(Latency.fixed(0.1)));
          case "churn" ->
              VirtualOptions.DEFAULT.withChurn(new ChurnOptions(List.of(), 60, 3, true, 2, 4));
          default -> VirtualOptions.DEFAULT;
        };

    try (BowlCluster bowls = new BowlCluster(LEARNERS, SEED, id -> settings, id -> 1, 3, options)) {
      bowls.start().runUntil(12);

      assertThat(Long.toHexString(bowls.cluster.traceHash()))
          .as("seed %d", SEED)
          .isEqualTo(traceHash);
    }
    assertThat(LEARNERS).isGreaterThanOrEqualTo(PrefetchScheduler.LEAST_LEARNERS);
  }

  /**
   * The figures are of that host too. Partitions have a few samples, so that epochs end all the
   * time, and mixing by staleness lets the models depend on the versions.
   */
  @ParameterizedTest
  @CsvSource({
    "1, 44764, 0.51253715",
    "16, 44764, 0.49367089",
    "17, 44764, 0.46075428",
    "65, 44764, 0.50617895"
  })
  void shouldLearnTheSameFromTheSameSamples(int features, long mixed, double meanLoss) {
    VirtualOutcome outcome =
        Configured.run(
            "run.learners=%d data.source=synthetic:linear?features=%d&samples=6000"
                    .formatted(LEARNERS, features)
                + " data.split=iid run.model=linear steps.batch=1 steps.size=0.01 run.updates=5"
                + " gossip.mixing=staleness");

    assertThat(outcome.counters().get(LearnerCounter.PUSHES_MIXED)).isEqualTo(mixed);
    assertThat(outcome.learners().stream().mapToDouble(each -> each.test().loss()).sum() / LEARNERS)
        .isCloseTo(meanLoss, withinPercentage(1e-4));
  }

  @Test
  void shouldAllocateNothingPerEvent() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (BowlCluster bowls =
        BowlCluster.of(LEARNERS, SEED, new CapacitySettings.Fixed(2), NetworkOptions.PERFECT)) {
      VirtualCluster cluster = bowls.start().cluster;
      double least = Double.POSITIVE_INFINITY;
      // What the compiler has not come to yet allocates: the steady state is the best window.
      for (int window = 1; window <= 200 && least >= 1; window++) {
        long eventsBefore = cluster.inputs();
        long bytesBefore = threads.getCurrentThreadAllocatedBytes();
        bowls.runUntil(5 * window);
        long bytes = threads.getCurrentThreadAllocatedBytes() - bytesBefore;
        least = Math.min(least, (double) bytes / (cluster.inputs() - eventsBefore));
      }

      assertThat(least).as("bytes per event").isLessThan(1);
    }
  }
}
