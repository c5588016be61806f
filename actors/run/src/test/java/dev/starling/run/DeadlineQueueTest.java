package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeadlineQueueTest {
  private static final long SEED = 12;

  @Test
  void shouldPollInTheOrderOfDeadlinesThenOfSlots() {
    DeadlineQueue queue = new DeadlineQueue(4);
    queue.set(3, 10);
    queue.set(1, 10);
    queue.set(0, 20);
    queue.set(2, 5);
    queue.set(2, 30);
    queue.clear(0);
    assertThat(queue.nextDeadlineNs()).isEqualTo(10);
    assertThat(new int[] {queue.poll(), queue.poll(), queue.poll()}).containsExactly(1, 3, 2);
    assertThat(queue.isEmpty()).isTrue();
    assertThat(queue.nextDeadlineNs()).isEqualTo(Long.MAX_VALUE);
    assertThatThrownBy(queue::poll).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void shouldOrderDeadlinesOnBothSidesOfZero() {
    DeadlineQueue queue = new DeadlineQueue(3);
    queue.set(0, 7);
    queue.set(1, -1_000_000_000_000_000_000L);
    queue.set(2, 1_000_000_000_000_000_000L);
    assertThat(new int[] {queue.poll(), queue.poll(), queue.poll()}).containsExactly(1, 0, 2);
    assertThat(queue.isEmpty()).isTrue();
  }

  @Test
  void shouldForgetASlotThatIsSetToNever() {
    DeadlineQueue queue = new DeadlineQueue(1);
    queue.set(0, 7);
    queue.set(0, Long.MAX_VALUE);
    assertThat(queue.isEmpty()).isTrue();
    assertThatThrownBy(() -> queue.set(1, 7)).isInstanceOf(IndexOutOfBoundsException.class);
  }

  /** Some are around the largest that leaves room for its slot, and many are equal. */
  @Test
  void shouldKeepTheOrderAcrossTheFirstDeadlineThatIsFarAway() {
    for (int seed = 0; seed < 2_000; seed++) {
      RandomStream random = RandomStream.named(seed, "deadlines", 0);
      long[] deadline = new long[1 + random.nextInt(40)];
      Arrays.fill(deadline, Long.MAX_VALUE);
      DeadlineQueue queue = new DeadlineQueue(deadline.length);
      for (int round = 0; round < 100; round++) {
        int slot = random.nextInt(deadline.length);
        long far = (random.nextInt(3) - 1L) << (53 + random.nextInt(9));
        deadline[slot] = (random.nextInt(20) == 0 ? far : 0) + random.nextInt(7) - 3;
        queue.set(slot, deadline[slot]);
        long earliest = Arrays.stream(deadline).min().orElseThrow();
        int[] due =
            IntStream.range(0, deadline.length)
                .filter(each -> deadline[each] == earliest)
                .toArray();

        assertThat(queue.nextDeadlineNs()).as("seed %d", seed).isEqualTo(earliest);
        assertThat(queue.dueUntil(earliest, new int[40])).as("seed %d", seed).isEqualTo(due.length);
        if (random.nextInt(2) == 0) {
          assertThat(queue.poll()).as("seed %d", seed).isEqualTo(due[0]);
          deadline[due[0]] = Long.MAX_VALUE;
        }
      }
    }
  }

  @Test
  void shouldTellWhoIsDueUntilSomeTimeAsFarAsThereIsRoom() {
    for (int seed = 0; seed < 2_000; seed++) {
      RandomStream random = RandomStream.named(seed, "deadlines", 0);
      long[] deadline = new long[1 + random.nextInt(40)];
      DeadlineQueue queue = new DeadlineQueue(deadline.length);
      for (int slot = 0; slot < deadline.length; slot++) {
        deadline[slot] = random.nextInt(4) == 0 ? Long.MAX_VALUE : random.nextInt(30) - 10;
        queue.set(slot, deadline[slot]);
      }
      if (!queue.isEmpty()) {
        deadline[queue.poll()] = Long.MAX_VALUE;
      }
      long untilNs = random.nextInt(10) == 0 ? Long.MAX_VALUE : random.nextInt(32) - 11;
      int[] due =
          IntStream.range(0, deadline.length)
              .filter(slot -> deadline[slot] <= Math.min(untilNs, 30))
              .toArray();
      int[] into = new int[1 + random.nextInt(40)];

      int found = queue.dueUntil(untilNs, into);

      assertThat(Arrays.stream(into, 0, found).boxed().toList())
          .as("seed %d", seed)
          .hasSize(Math.min(due.length, into.length))
          .doesNotHaveDuplicates()
          .isSubsetOf(Arrays.stream(due).boxed().toList());
    }
  }

  @Test
  void shouldAgreeWithASortedMapWhateverIsSetAndCleared() {
    int slots = 50;
    RandomStream random = RandomStream.named(SEED, "deadlines", 0);
    DeadlineQueue queue = new DeadlineQueue(slots);
    TreeMap<Long, Integer> expected = new TreeMap<>();
    long[] deadline = new long[slots];
    for (int round = 0; round < 20_000; round++) {
      int slot = random.nextInt(slots);
      expected.remove(deadline[slot], slot);
      if (random.nextInt(4) == 0) {
        queue.clear(slot);
      } else {
        // Distinct by construction, so that a map can hold them.
        deadline[slot] = random.nextInt(1000) * (long) slots + slot;
        queue.set(slot, deadline[slot]);
        expected.put(deadline[slot], slot);
      }
      if (!expected.isEmpty() && random.nextInt(3) == 0) {
        assertThat(queue.poll())
            .as("round %d, seed %d", round, SEED)
            .isEqualTo(expected.pollFirstEntry().getValue());
      }
    }
  }
}
