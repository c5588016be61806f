package dev.starling.learning.push;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.params.ParameterView;
import dev.starling.random.RandomStream;
import dev.starling.version.Origins;
import dev.starling.version.VersionVector;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class IncomingPushesTest {
  private static final int LEARNERS = 9;

  @Test
  void shouldGiveUpThePushThatWasQuietForLongestAndNoOther() {
    for (int seed = 0; seed < 2000; seed++) {
      interleave(seed);
    }
  }

  /** Sources send a version a frame, beside a plain list in the order of last use. */
  private static void interleave(int seed) {
    RandomStream random = RandomStream.named(seed, "sources", 0);
    int slots = 1 + random.nextInt(LEARNERS);
    LearnerCounters counters = new LearnerCounters();
    VersionVector known = new VersionVector(Origins.of(LEARNERS, LEARNERS, 1, 1), 0, 0);
    IncomingPushes table = new IncomingPushes(slots, new PushBlocks(), known, 1, counters);
    List<Integer> byUse = new ArrayList<>();
    int[] next = new int[LEARNERS];
    long[] sequences = new long[LEARNERS];
    int begun = 0;
    int finished = 0;
    int evicted = 0;
    for (int turn = 1; turn <= 100; turn++) {
      Integer source = 1 + random.nextInt(LEARNERS - 1);
      if (!byUse.remove(/* element */ source) && byUse.size() == slots) {
        int quietest = byUse.removeFirst();
        evicted += next[quietest] > 0 ? 1 : 0;
        next[quietest] = 0;
      }
      byUse.add(source);
      if (next[source] == 0) {
        sequences[source] = turn;
        begun++;
      }
      IncomingPush push = table.accept(new OneVersion(source, sequences[source], next[source]++));
      assertThat(push)
          .as("seed %d", seed)
          .extracting(taken -> taken.metadata().source())
          .isEqualTo(source);
      if (push.metadata().isComplete() || random.nextInt(3) == 0) {
        table.finish();
        next[source] = 0;
        finished++;
      }
    }
    table.abandonAll();
    assertThat(
            new long[] {
              counters.get(LearnerCounter.SLOTS_EVICTED),
              counters.get(LearnerCounter.PUSHES_PARTIAL)
            })
        .as("seed %d", seed)
        .containsExactly(evicted, begun - finished);
  }

  private record OneVersion(int source, long pushSequence, int offset) implements FrameView {
    @Override
    public int session() {
      return -1;
    }

    @Override
    public int target() {
      return 0;
    }

    @Override
    public long sourceVersion() {
      return 0;
    }

    @Override
    public double capacityIntegral() {
      return 0;
    }

    @Override
    public boolean carriesVersions() {
      return true;
    }

    @Override
    public int length() {
      return 1;
    }

    @Override
    public long version(int index) {
      return 0;
    }

    @Override
    public ParameterView parameters() {
      throw new IllegalStateException("a frame of versions");
    }
  }
}
