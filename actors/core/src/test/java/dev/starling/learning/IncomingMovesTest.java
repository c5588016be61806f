package dev.starling.learning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import dev.starling.topology.Topology;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Moves at a learner whose model is a weight, a running mean and a running variance, all 1. */
class IncomingMovesTest {
  private final ParameterVector move = ParameterVector.allocate(3);
  private final RecordedEffects effects = new RecordedEffects();
  private final TestFrame frame = new TestFrame().push(1, 0, 1).sourceVersion(7).integral(0.1);
  private final Learner learner =
      new Learner(0, LearnerSettings.defaults(), new Normalized(), Topology.complete(3), 1, 0);

  @BeforeEach
  void start() {
    learner.start(0, effects);
  }

  @AfterEach
  void freeMemory() {
    learner.close();
    move.close();
  }

  @Test
  void shouldLetARunningMeanChangeItsSignAndKeepAVariancePositive() {
    move.fill(-3);
    learner.onFrame(frame.parameters(move, 0, 3).as(FrameKind.MOVE), 1, effects);
    assertThat(learner.parameters().toArray()).containsExactly(-2, -2, 0.5f);

    move.fill(4);
    learner.onFrame(frame.parameters(move, 1, 2).as(FrameKind.MOVE), 2, effects);
    assertThat(learner.parameters().toArray()).containsExactly(-2, 2, 4.5f);
  }

  @Test
  void shouldMergeThePeersVersionsOnceAllHaveArrivedInOrder() {
    long[] versions = {0, 7, 5};

    learner.onFrame(frame.versions(versions, 2, 1).as(FrameKind.MOVE_VERSIONS), 1, effects);
    learner.onFrame(frame.versions(versions, 0, 2).as(FrameKind.MOVE_VERSIONS), 2, effects);
    assertThat(learner.counters().get(LearnerCounter.FRAMES_OUT_OF_ORDER)).isEqualTo(1);
    assertThat(learner.versions().of(1)).isZero();

    learner.onFrame(frame.versions(versions, 2, 1).as(FrameKind.MOVE_VERSIONS), 3, effects);
    assertThat(learner.versions().of(1)).isEqualTo(7);
    assertThat(learner.versions().of(2)).isEqualTo(5);
  }

  private final class Normalized implements LocalTask {
    @Override
    public int parameters() {
      return 3;
    }

    @Override
    public int samples() {
      return 1;
    }

    @Override
    public void initialise(ParameterVector theta, RandomStream random) {
      theta.fill(1);
    }

    @Override
    public double nextBatch(ParameterVector theta, RandomStream order) {
      return 0;
    }

    @Override
    public ParameterVector gradient() {
      return move;
    }

    @Override
    public int[] runningStatistics() {
      return new int[] {1, 2};
    }

    @Override
    public int[] runningVariances() {
      return new int[] {2};
    }
  }
}
