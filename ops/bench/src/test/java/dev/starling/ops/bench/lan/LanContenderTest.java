package dev.starling.ops.bench.lan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LanContenderTest {
  private static final double LIMIT_SECONDS = 20;

  @Test
  void shouldNoteTheTimeAndBytesOfEachSeed() {
    LanContender contender = contender(LanContender.Figure.SECONDS, 2);

    assertThat(contender.measure(LIMIT_SECONDS)).isEqualTo(10);
    assertThat(contender.note())
        .isEqualTo("seed 1: 10.00 s and 1.5 MB; seed 2: 10.00 s and 3.0 MB");
  }

  @Test
  void shouldMarkARunThatReachedTheTimeLimit() {
    LanContender contender = contender(LanContender.Figure.SLOWDOWN, 1);

    assertThat(contender.measure(LIMIT_SECONDS)).isEqualTo(2);
    assertThat(contender.note())
        .isEqualTo("seed 1: 10.00 s and 1.5 MB, then more than 20.00 s and 1.5 MB");
  }

  /** Needs 10 s, and times out with a straggler. */
  private static LanContender contender(LanContender.Figure figure, int rounds) {
    LanTrainer trainer =
        new LanTrainer() {
          @Override
          public Cost costToTarget(int seed, boolean hasStraggler, double limitSeconds) {
            return new Cost(hasStraggler ? limitSeconds : 10, seed * 1_500_000L);
          }

          @Override
          public void close() {}
        };
    return new LanContender("a", () -> trainer, figure, rounds, () -> {});
  }
}
