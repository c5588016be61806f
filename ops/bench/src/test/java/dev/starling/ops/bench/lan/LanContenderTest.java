package dev.starling.ops.bench.lan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.bench.comparison.Comparison;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.Interleaving;
import dev.starling.ops.bench.comparison.Pace;
import dev.starling.ops.bench.comparison.Target;
import java.util.List;
import org.junit.jupiter.api.Test;

class LanContenderTest {
  @Test
  void shouldNotCountARunThatTimedOutAsReachingTheTarget() {
    assertThat(isSlowdownTargetReached(12)).isTrue();
    // The slowdown is at least 2, which would meet the target, but its true value is unknown.
    assertThat(isSlowdownTargetReached(20)).isFalse();
  }

  /** DDP slows down from 1 s to 5 s, and Starling from 10 s; the limit is 20 s. */
  private static boolean isSlowdownTargetReached(double slowedSeconds) {
    Pace pace = new Pace(1, 0, 20, false);
    List<Comparison> cases = new LanBenchmark().comparisons(pace);
    Target target = cases.get(cases.size() - 1).target();
    List<Contender> contenders =
        List.of(slowed(Contender.STARLING, 10, slowedSeconds), slowed("DDP", 1, 5));
    return Interleaving.run("lan", new Comparison("", "", () -> contenders, target, ""), pace)
        .isReached();
  }

  private static Contender slowed(String name, double evenSeconds, double slowedSeconds) {
    LanTrainer trainer =
        new LanTrainer() {
          @Override
          public double secondsToTarget(int seed, boolean hasStraggler, double limitSeconds) {
            return hasStraggler ? slowedSeconds : evenSeconds;
          }

          @Override
          public void close() {}
        };
    return new LanContender(name, () -> trainer, LanContender.Figure.SLOWDOWN, 1, () -> {});
  }
}
