package dev.starling.learning.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.params.ParameterVector;
import dev.starling.params.StateWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LearnerCountersTest {
  /** The order in which release 9320460 writes its counters into learner state 3. */
  private static final String SAVED_ORDER =
      """
      STEPS UPDATES GOSSIP_TICKS TICKS_BEHIND PUSHES_ASKED PUSHES_SENT PUSHES_NOT_CONNECTED
      PUSHES_ABANDONED PUSHES_BUSY PUSHES_WITHOUT_PEER PUSHES_MIXED PUSHES_PARTIAL SLOTS_EVICTED
      FRAMES_MIXED FRAMES_MISDIRECTED FRAMES_MALFORMED FRAMES_OUT_OF_ORDER FRAMES_INSANE
      FRAMES_IMPOSSIBLE FRAMES_OUTLIVED FRAMES_IN_QUARANTINE FRAMES_AFTER_STOP SCALE_CAPPED
      QUARANTINES RESTARTS EXCHANGES_BEGUN EXCHANGES_REFUSED EXCHANGES_UNANSWERED EXCHANGES_VOIDED
      EXCHANGES_COMPLETED EXCHANGES_GRANTED EXCHANGES_TURNED_AWAY EXCHANGES_ANSWERED
      EXCHANGE_QUERIES EXCHANGE_REMINDERS EXCHANGES_ABANDONED FRAMES_STALE MESSAGES_DROPPED\
      """;

  @Test
  void shouldSaveExactlyTheCountersOfTheCheckpointFormatInItsOrder() {
    LearnerCounters counters = new LearnerCounters();
    for (LearnerCounter counter : LearnerCounter.values()) {
      counters.add(counter, counter.index());
    }
    List<String> saved = new ArrayList<>();

    counters.save(
        new StateWriter() {
          @Override
          public void putLong(long value) {
            saved.add(LearnerCounter.values()[(int) value].name());
          }

          @Override
          public void putInt(int value) {
            saved.add("an int");
          }

          @Override
          public void putDouble(double value) {
            saved.add("a double");
          }

          @Override
          public void putParameters(ParameterVector vector) {
            saved.add("a vector");
          }
        });

    assertThat(saved).containsExactly(SAVED_ORDER.split("\\s+", -1));
  }
}
