package dev.starling.cluster.aeron.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RetransmissionTest {
  private static final long MS = 1_000_000;
  private static final int TERM = 7;

  private final Retransmission lost = new Retransmission();

  @Test
  void shouldResumeWhereTheSocketRefused() {
    lost.onNak(TERM, 1000, 9000, 0);
    lost.onResentUpTo(4000, 0);
    lost.onNak(TERM, 2000, 8000, 5000 * MS);
    assertThat(lost.isPending()).isTrue();
    assertThat(lost.nextOffset()).isEqualTo(4000);
    assertThat(lost.endOffset()).isEqualTo(10_000);
  }

  @Test
  void shouldNotResendWhatIsOnItsWayUntilASecondHasPassed() {
    lost.onNak(TERM, 1000, 9000, 0);
    lost.onResentUpTo(10_000, 0);
    lost.onNak(TERM, 2000, 8000, 100 * MS);
    assertThat(lost.isPending()).isFalse();
    lost.onNak(TERM, 2000, 8000, 1000 * MS);
    assertThat(lost.nextOffset()).isEqualTo(2000);
  }

  @Test
  void shouldResendAgainOverANewConnectionAndInTheNextTerm() {
    lost.onNak(TERM, 1000, 9000, 0);
    lost.onResentUpTo(10_000, 0);
    lost.reset();
    lost.onNak(TERM, 2000, 8000, MS);
    assertThat(lost.nextOffset()).isEqualTo(2000);
    lost.onNak(TERM + 1, 3000, 64, 2 * MS);
    assertThat(lost.termId()).isEqualTo(TERM + 1);
    assertThat(lost.nextOffset()).isEqualTo(3000);
  }
}
