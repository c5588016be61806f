package dev.starling.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.membership.Membership.Absence;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AbsenceTest {
  private static final long GONE_NS = 5;
  private static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

  @Test
  void shouldBeMissedForAnHourAfterItWasGivenUp() {
    Absence lost = new Absence(1, 2, GONE_NS, "lost", "");
    assertThat(lost.isMissedAt(GONE_NS + HOUR_NS - 1)).isTrue();
    assertThat(lost.isMissedAt(GONE_NS + HOUR_NS)).isFalse();
  }

  @Test
  void shouldBeMissedAsLongAsTheClusterWaitsForIt() {
    Absence unreachable = new Absence(1, 2, Membership.NEVER, "lost", "");
    assertThat(unreachable.isMissedAt(10 * HOUR_NS)).isTrue();
  }

  @Test
  void shouldNotBeMissedWhenItLeftInGoodOrder() {
    assertThat(new Absence(1, Membership.NEVER, GONE_NS, "left", "").isMissedAt(GONE_NS)).isFalse();
  }
}
