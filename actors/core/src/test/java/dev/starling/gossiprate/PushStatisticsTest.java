package dev.starling.gossiprate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PushStatisticsTest {
  private static final long SEED = 5;
  private static final int DRAWS = 2000;

  // As measured on the links of LanLinkTest.
  private static final double PUSHES_PER_SECOND = 17.5;
  private static final double LINK_SECONDS = 0.15;

  private final PushStatistics pushes = new PushStatistics();
  private final RandomStream random = RandomStream.restored(SEED);

  @Test
  void shouldAddTheTransitTimeToTheSendTimeOfOnePushOnly() {
    pushes.onTransit(300_000_000);
    pushes.onSent(100_000_000);
    assertThat(pushes.delaySeconds()).isCloseTo(0.4, within(1e-3));
    for (int push = 0; push < 200; push++) {
      pushes.onSent(0);
    }
    assertThat(pushes.delaySeconds()).isCloseTo(0, within(1e-3));
  }

  @Test
  void shouldCountBothBusyTicksAndRefusedPushesAsSkipped() {
    for (int round = 0; round < 100; round++) {
      pushes.onTick(true, false);
      pushes.onTick(false, false);
      pushes.onTick(false, false);
      pushes.onRefused();
      pushes.onTick(false, false);
    }
    assertThat(pushes.skippedShare()).isCloseTo(0.5, within(0.02));
  }

  @Test
  void shouldReportBackPressureAfterTheLimitIsLiftedUntilPushesLeaveAgain() {
    for (int tick = 0; tick < 100; tick++) {
      pushes.onTick(false, tick == 50);
      pushes.onRefused();
      assertThat(pushes.isBackPressured()).as("tick %d", tick).isEqualTo(tick >= 50);
    }
    for (int tick = 0; tick < 30; tick++) {
      pushes.onTick(false, false);
    }
    assertThat(pushes.isBackPressured()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"3, 4, 0.6", "2, 8, 0.4", "3, 8, 0.5"})
  void shouldPredictTheStalenessWhenOnlyPushesBetweenMachinesAreSlow(
      int machines, int perMachine, double remoteShare) {
    int n = machines * perMachine;
    double predicted = 0;
    double simulated = 0;
    for (int draw = 0; draw < DRAWS; draw++) {
      pushes.onSent(random.nextDouble() < remoteShare ? (long) (LINK_SECONDS * 1e9) : 0);
      predicted += StalenessLaw.mean(1, n, PUSHES_PER_SECOND, pushes.delaySeconds()) / DRAWS;
      simulated += meanArrivalSeconds(n, perMachine, remoteShare) / DRAWS;
    }
    assertThat(predicted).as("seed %d", SEED).isCloseTo(simulated, withinPercentage(6));
  }

  /**
   * Draws the times at which an update of learner 0 reaches the others, by Dijkstra's algorithm.
   */
  private double meanArrivalSeconds(int n, int perMachine, double remoteShare) {
    double localRate = PUSHES_PER_SECOND * (1 - remoteShare) / (perMachine - 1);
    double remoteRate = PUSHES_PER_SECOND * remoteShare / (n - perMachine);
    double[] arrival = new double[n];
    Arrays.fill(arrival, 1, n, Double.POSITIVE_INFINITY);
    List<Integer> waiting = new ArrayList<>(IntStream.range(0, n).boxed().toList());
    while (!waiting.isEmpty()) {
      waiting.sort(Comparator.comparingDouble(learner -> arrival[learner]));
      int from = waiting.removeFirst();
      for (int to : waiting) {
        double hopSeconds =
            from / perMachine == to / perMachine
                ? random.nextExponential() / localRate
                : random.nextExponential() / remoteRate + LINK_SECONDS;
        arrival[to] = Math.min(arrival[to], arrival[from] + hopSeconds);
      }
    }
    return Arrays.stream(arrival).sum() / (n - 1);
  }
}
