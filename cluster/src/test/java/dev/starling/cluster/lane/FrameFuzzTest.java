package dev.starling.cluster.lane;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.cluster.node.TestRun;
import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.measure.LaneCounter;
import dev.starling.run.RunDescription;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A million frames that were changed, cut, grown, doubled or are of another run, between frames as
 * learners send them; a tenth of that in the default tier. {@code -Dstarling.fuzz.seed=SEED} draws
 * others, {@code -Dstarling.fuzz.frames=NUMBER} more.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class FrameFuzzTest {
  private static final long SEED = Long.getLong("starling.fuzz.seed", 20_261_121);
  private static final int FRAMES = Integer.getInteger("starling.fuzz.frames", 1_000_000);
  private static final int WAYS = 4;
  private static final int REPEATED_FRAMES = 6_000;

  private static final List<LaneCounter> REASONS =
      List.of(
          LaneCounter.DROPPED_MALFORMED,
          LaneCounter.DROPPED_FOREIGN,
          LaneCounter.DROPPED_ABSENT,
          LaneCounter.DROPPED_INSANE,
          LaneCounter.DROPPED_MISFIT);

  private static final RunDescription.Clock PACED = TestRun.paced(20);

  /** Heap bytes per frame: slots of exchanges are made when they are first used. */
  private static final double MEAN_HEAP_BYTES = 16;

  static List<String> ways() {
    return List.of(
        "push fixed uniform",
        "push law age",
        "push law staleness",
        "exchange law uniform",
        "push law uniform controlled");
  }

  @ParameterizedTest
  @MethodSource("ways")
  void shouldKeepThetaWholeWhateverFramesComeIn(String way) {
    assertThetaStaysWhole(way, FRAMES / 10);
  }

  @ParameterizedTest
  @MethodSource("ways")
  @Tag("long")
  void shouldKeepThetaWholeInALongRun(String way) {
    assertThetaStaysWhole(way, FRAMES);
  }

  private static void assertThetaStaysWhole(String way, int frames) {
    try (FrameFuzz fuzz = new FrameFuzz(describe(way), SEED, frames / WAYS).run()) {
      assertThat(fuzz.heapBytesPerFrame()).isLessThan(MEAN_HEAP_BYTES);
      assertThat(fuzz.mixed()).as("frames mixed, seed %d", SEED).isGreaterThan(frames / WAYS / 50);
      for (LaneCounter reason : REASONS) {
        assertThat(fuzz.dropped(reason)).as("%s, seed %d", reason, SEED).isPositive();
      }
    }
  }

  @Test
  void shouldGoTheSameWayAgainWithTheSameSeed() {
    assertThat(hash(SEED)).isEqualTo(hash(SEED)).isNotEqualTo(hash(SEED + 1));
  }

  private static long hash(long seed) {
    try (FrameFuzz fuzz =
        new FrameFuzz(describe("exchange law uniform"), seed, REPEATED_FRAMES).run()) {
      return fuzz.hash();
    }
  }

  private static RunDescription describe(String way) {
    String[] words = way.split(" ", 4);
    String protocol = words[0];
    String capacity = words[1];
    String mixing = words[2];
    RunDescription plain = LaneRig.describe(4, PACED, 200);
    return plain
        .with()
        .commonInit(false)
        .gossip(
            new RunDescription.Gossip(
                protocol,
                capacity,
                200,
                new CapacitySettings.Law(1, true, CapacitySettings.Law.DEFAULT_GAIN),
                rule(mixing),
                AlgorithmSettings.GOSSIP,
                0,
                words.length > 3 ? ControlSettings.AUTO : ControlSettings.OFF))
        .build();
  }

  private static GossipMixingRule rule(String mixing) {
    return switch (mixing) {
      case "age" -> new GossipMixingRule.AgeWeighted();
      case "staleness" -> new GossipMixingRule.StalenessWeighted();
      default -> GossipMixingRule.half();
    };
  }
}
