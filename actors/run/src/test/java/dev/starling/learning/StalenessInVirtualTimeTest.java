package dev.starling.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.StalenessLaw;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.measure.StalenessSummary;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The learner against the law of staleness: S = r·H(n−1)/λ on the complete graph. */
@Tag("compute")
class StalenessInVirtualTimeTest {
  private static final long SEED = 20240419;

  @ParameterizedTest
  @CsvSource({"8, 2500", "32, 700"})
  void shouldKeepTheStalenessOfTheLawAtAGivenRate(int n, double seconds) {
    double lambda = StalenessLaw.requiredGossipRate(1, n, 1);
    try (VirtualHost host = host(n, new CapacitySettings.Fixed(lambda), 0, SEED)) {
      StalenessSummary measured = measure(host, 30, seconds);
      assertThat(measured.mean()).as("seed %d", SEED).isCloseTo(1, within(0.04));
      assertThat(host.meanSample())
          .as("pushes see time averages, seed %d", SEED)
          .isCloseTo(measured.mean(), Percentage.withPercentage(4));
      assertThat(measured.worstHolder())
          .as("worst holder, seed %d", SEED)
          .isCloseTo(StalenessLaw.worstHolder(1, n, lambda), Percentage.withPercentage(5));
      assertThat(measured.coverage()).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 4000", "8, 2500", "32, 700"})
  void shouldReachTheTargetWithTheLawAlone(int n, double seconds) {
    try (VirtualHost host = host(n, CapacitySettings.Law.feedForward(1), 0, SEED)) {
      StalenessSummary measured = measure(host, 60, seconds);
      assertThat(measured.mean()).as("seed %d", SEED).isCloseTo(1, within(0.05));
    }
  }

  @Test
  void shouldMissTheTargetWithoutFeedbackWhenPushesAreLost() {
    // Theory: 1/0.7 = 1.43 at a loss of 30 %.
    try (VirtualHost host = host(8, CapacitySettings.Law.feedForward(1), 0.3, SEED)) {
      assertThat(measure(host, 60, 1500).mean()).as("seed %d", SEED).isCloseTo(1.43, within(0.08));
    }
  }

  @ParameterizedTest
  @CsvSource({"8, 0", "8, 0.3", "32, 0.3"})
  void shouldHoldTheTargetWithFeedbackWhateverIsLost(int n, double loss) {
    // Simulated independently: within 0.98 and 1.035 in 12 of 12 runs.
    try (VirtualHost host =
        host(n, new CapacitySettings.Law(1, true, CapacitySettings.Law.DEFAULT_GAIN), loss, SEED)) {
      double mean = measure(host, 300, n == 8 ? 2000 : 800).mean();
      assertThat(mean).as("seed %d", SEED).isBetween(0.95, 1.06);
    }
  }

  @ParameterizedTest
  @CsvSource({"8, 1, 2500", "32, 2, 700"})
  void shouldHalveTheStalenessByExchange(int n, double lambda, double seconds) {
    // r·H(n−1)/(2λ).
    try (VirtualHost host = exchanging(n, new CapacitySettings.Fixed(lambda))) {
      double mean = measure(host, 60, seconds).mean();
      assertThat(mean)
          .as("seed %d", SEED)
          .isCloseTo(StalenessLaw.mean(1, n, 2 * lambda), Percentage.withPercentage(4));
      assertThat(host.meanSample())
          .as("both sides see time averages, seed %d", SEED)
          .isCloseTo(mean, Percentage.withPercentage(4));
    }
  }

  @ParameterizedTest
  @CsvSource({"8, 2500", "32, 700"})
  void shouldReachTheTargetByExchangeAtHalfTheRate(int n, double seconds) {
    try (VirtualHost host =
        exchanging(n, new CapacitySettings.Law(1, true, CapacitySettings.Law.DEFAULT_GAIN))) {
      assertThat(measure(host, 300, seconds).mean()).as("seed %d", SEED).isCloseTo(1, within(0.05));
      double half = StalenessLaw.requiredGossipRate(1, n, 1) / 2;
      assertThat(host.learners[0].gossipRate())
          .as("seed %d", SEED)
          .isCloseTo(half, Percentage.withPercentage(20));
    }
  }

  @Test
  void shouldSeeTheWholeNetworksUpdateRateInItsOwnVersions() {
    LearnerSettings fast = paced(1.5).withCapacity(new CapacitySettings.Fixed(3));
    LearnerSettings slow = paced(0.5).withCapacity(new CapacitySettings.Fixed(3));
    try (VirtualHost host =
        new VirtualHost(16, i -> i % 2 == 0 ? fast : slow, i -> task(0), 0, SEED)) {
      host.runUntil(100);
      double sum = 0;
      for (int second = 101; second <= 500; second++) {
        host.runUntil(second);
        sum += host.learners[second % 16].gossip().updateRate();
      }
      assertThat(sum / 400).as("seed %d", SEED).isCloseTo(1, within(0.04));
    }
  }

  @Test
  void shouldRepeatItsTraceWithTheSameSeedAndNoOther() {
    assertThat(traceOf(7)).isEqualTo(traceOf(7)).isNotEqualTo(traceOf(8));
  }

  private static long traceOf(long seed) {
    try (VirtualHost host =
        host(8, new CapacitySettings.Law(1, true, CapacitySettings.Law.DEFAULT_GAIN), 0.1, seed)) {
      host.runUntil(50);
      return host.trace();
    }
  }

  private static StalenessSummary measure(VirtualHost host, double burnIn, double seconds) {
    host.runUntil(burnIn);
    host.measureFromNow();
    host.runUntil(burnIn + seconds);
    return host.grid.part().summary();
  }

  private static VirtualHost host(int n, CapacitySettings capacity, double loss, long seed) {
    return new VirtualHost(n, i -> paced(1).withCapacity(capacity), i -> task(0), loss, seed);
  }

  private static VirtualHost exchanging(int n, CapacitySettings capacity) {
    LearnerSettings settings = paced(1).withCapacity(capacity).withGossip(GossipSettings.EXCHANGE);
    return new VirtualHost(n, i -> settings, i -> task(0), 0, SEED);
  }

  private static LearnerSettings paced(double rate) {
    return LearnerSettings.defaults().withPace(UpdatePace.poisson(rate));
  }

  private static QuadraticTask task(double optimum) {
    return new QuadraticTask(optimum, 1, 1);
  }
}
