package dev.starling.learning.external;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PushScheduleTest {
  private static final long THREE_PEERS = 1L << 63 | 0b101;

  @ParameterizedTest
  @CsvSource({"0.3, 300", "1.5, 1500", "2, 2000", "8, 3000"})
  void shouldMeetTheRateWithAtMostOnePushPerPeerAndStep(double rate, int expected) {
    PushSchedule schedule = new PushSchedule(rate, RandomStream.named(1, "peers", 0));
    List<Integer> all = new ArrayList<>();
    for (int step = 0; step < 1_000; step++) {
      schedule.onSteps(1);
      List<Integer> targets = drain(schedule);
      assertThat(targets).doesNotHaveDuplicates();
      all.addAll(targets);
    }

    assertThat(all).hasSizeBetween(expected - 1, expected).containsOnly(0, 2, 63);
  }

  @Test
  void shouldStopPushingWhenTheTrainerStops() {
    PushSchedule schedule = new PushSchedule(2, RandomStream.named(1, "peers", 0));
    assertThat(drain(schedule)).isEmpty();

    schedule.onSteps(1_000);
    assertThat(drain(schedule)).hasSize(2);
    schedule.onSteps(0);
    assertThat(drain(schedule)).isEmpty();
  }

  private static List<Integer> drain(PushSchedule schedule) {
    List<Integer> targets = new ArrayList<>();
    for (int next = schedule.next(THREE_PEERS); next >= 0; next = schedule.next(THREE_PEERS)) {
      targets.add(next);
    }
    return targets;
  }
}
