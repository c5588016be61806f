package dev.starling.learning.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PairingScheduleTest {
  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 7, 16, 33})
  void shouldPermuteWithoutFixedPointsAndReachAllPairs(int machines) {
    List<PairingSchedule> schedules =
        Stream.generate(PairingSchedule::new).limit(machines).toList();
    Set<List<Integer>> pairs = new HashSet<>();

    // Any two cycles' worth of rounds contain a whole cycle.
    for (int round = 0; round < 2 * (machines - 1); round++) {
      int[] responders = new int[machines];
      for (int rank = 0; rank < machines; rank++) {
        responders[rank] = schedules.get(rank).advance(rank, machines, 0);
        assertThat(responders[rank]).isNotEqualTo(rank);
        pairs.add(List.of(rank, responders[rank]));
      }
      assertThat(responders).containsExactlyInAnyOrder(IntStream.range(0, machines).toArray());
    }

    assertThat(pairs).hasSize(machines * (machines - 1));
  }

  @Test
  void shouldFollowAnOlderScheduleFromTheRoundThatItHeardOf() {
    PairingSchedule older = new PairingSchedule();
    for (int round = 0; round < 100; round++) {
      older.advance(0, 2 + round % 9, 0);
    }
    PairingSchedule joined = new PairingSchedule();

    joined.onHeard(older.round() + 1);

    for (int round = 0; round < 30; round++) {
      assertThat(joined.advance(3, 8, 0)).isEqualTo(older.advance(3, 8, 0));
    }
  }

  @Test
  void shouldNeitherGoBackNorOverflow() {
    PairingSchedule schedule = new PairingSchedule();
    schedule.onHeard(50);
    schedule.advance(0, 3, 0);

    for (long heard : new long[] {7, -1, Long.MAX_VALUE}) {
      schedule.onHeard(heard);
    }
    schedule.advance(0, 3, 0);

    assertThat(schedule.round()).isEqualTo(51);
  }
}
