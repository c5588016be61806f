package dev.starling.cluster.frames;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.measure.OwnProgress;
import dev.starling.version.Version;
import org.junit.jupiter.api.Test;

class VersionLimitsTest {
  private static final int HERE = 0;
  private static final int THERE = 1;
  private static final int UNTOLD = 2;
  private static final int UNTRACKED = -1;
  private static final long LATER_NS = VersionLimits.ALL_TOLD_NS;

  private final VersionLimits limits = new VersionLimits(3);

  @Test
  void shouldBelieveEverybodyUntilAllNodesHaveReported() {
    assertThat(limits.allows(HERE, Version.of(9, 1L << 39))).isTrue();
    limits.hear(told(HERE, 0, 10), 0);
    assertThat(limits.allows(THERE, Version.of(9, 70_000))).as("of another node").isTrue();
    limits.hear(told(THERE, 9, 70_000), LATER_NS - 1);
    limits.hear(told(HERE, 0, 20), LATER_NS);
    assertThat(limits.allows(THERE, Version.of(9, 70_100))).isTrue();
    assertThat(limits.allows(UNTOLD, Version.of(3, 70_100))).isTrue();
  }

  @Test
  void shouldBoundCountsByTheForemostLearnerWhoseNodeHasReported() {
    limits.hear(told(HERE, 0, 10), 0);
    limits.hear(told(THERE, 0, 5_000), LATER_NS);
    long most = VersionLimits.LEAP * 5_000 + VersionLimits.HEAD_START;
    assertThat(limits.allows(HERE, most)).isTrue();
    assertThat(limits.allows(HERE, most + 1)).isFalse();
    assertThat(limits.allows(UNTRACKED, most + 1)).isFalse();
    limits.hear(told(THERE, 0, 50_000), 2 * LATER_NS);
    assertThat(limits.allows(HERE, most + 1)).as("when they have gone on").isTrue();
  }

  @Test
  void shouldTakeANewLifeFromTheNodeOfTheLearnerAlone() {
    limits.hear(told(THERE, 1, 10), 0);
    long again = Version.of(2, 3);
    assertThat(limits.allows(THERE, again)).isFalse();
    limits.hear(told(THERE, 2, 10), 1);
    assertThat(limits.allows(THERE, again)).isTrue();
  }

  @Test
  void shouldKnowTheNewerOfTwoLivesForAWhile() {
    limits.hear(told(THERE, 2, 10), 0);
    limits.hear(told(THERE, 1, 900), 1);
    assertThat(limits.allows(THERE, Version.of(2, 11))).isTrue();
  }

  private static OwnProgress told(int column, int incarnation, long mostUpdates) {
    return new OwnProgress(mostUpdates, new int[] {column}, new int[] {incarnation});
  }
}
