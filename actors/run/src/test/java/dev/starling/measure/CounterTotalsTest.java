package dev.starling.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CounterTotalsTest {
  @Test
  void shouldReportEachRefusedFrameUnderOneReason() {
    LearnerCounters learner = new LearnerCounters();
    learner.add(LearnerCounter.FRAMES_OUTLIVED, 1);
    learner.add(LearnerCounter.FRAMES_INSANE, 2);
    learner.add(LearnerCounter.FRAMES_AFTER_STOP, 4);
    learner.add(LearnerCounter.FRAMES_OUT_OF_ORDER, 8);
    learner.add(LearnerCounter.FRAMES_STALE, 16);

    CounterTotals totals =
        CounterTotals.none().addAll(learner).add(LaneCounter.DROPPED_MADE_UP, 32);

    assertThat(totals.droppedByReason())
        .isEqualTo(
            Map.of("outlived", 1L, "insane", 2L, "stopped", 4L, "misfit", 24L, "made-up", 32L));
    assertThat(totals.droppedFrames()).isEqualTo(63);
  }

  @Test
  void shouldCountAsLostOnlyPushesThatArrivedNeitherCompleteNorInPart() {
    CounterTotals totals =
        CounterTotals.none()
            .add(LearnerCounter.PUSHES_SENT, 100)
            .add(LearnerCounter.PUSHES_MIXED, 40)
            .add(LearnerCounter.PUSHES_PARTIAL, 5);

    assertThat(totals.pushesLost()).isEqualTo(55);
    assertThat(totals.add(LearnerCounter.MESSAGES_RECEIVED, 90).pushesLost()).isEqualTo(5);
  }

  @Test
  void shouldCountUnansweredExchangesAsLostAlthoughBothPartnersMix() {
    CounterTotals totals =
        CounterTotals.none()
            .add(LearnerCounter.PUSHES_SENT, 60)
            .add(LearnerCounter.PUSHES_MIXED, 100)
            .add(LearnerCounter.EXCHANGES_UNANSWERED, 10);

    assertThat(totals.pushesLost()).isEqualTo(10);
  }
}
