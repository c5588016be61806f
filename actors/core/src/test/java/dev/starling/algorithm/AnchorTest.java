package dev.starling.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.learning.StateBuffer;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AnchorTest {
  /** More than one block of the kernels. */
  private static final int LENGTH = 5000;

  private static final int LAST = LENGTH - 1;
  private static final int STATISTIC = 7;
  private static final double MIN_RATE_FACTOR = 0.5;

  private final ParameterVector y = ParameterVector.allocate(LENGTH);
  private final ParameterVector received = ParameterVector.allocate(LENGTH);
  private Anchor anchor = anchor(0);

  @AfterEach
  void close() {
    anchor.close();
    y.close();
    received.close();
  }

  @Test
  void shouldTrailTheOwnModelByTheLagThatASlowLinkAllows() {
    anchor.allowLag(100);
    for (int update = 0; update < 2000; update++) {
      step(1);
    }

    assertThat(anchor.lagUpdates(1)).isEqualTo(100);
    // A moving average with the weight 1/L trails steps of 1 by L − 1.
    assertThat(anchor.model(y).get(LAST) - y.get(LAST)).isCloseTo(99, within(0.5f));
  }

  @Test
  void shouldFollowTheRuleWhateverTheFramesOfAPush() {
    settleAtFourReceiptsPerUpdate();
    // R = 4 gives q = 0.2, so a step of 1 leaves y = -0.2 and p = 0.8.
    step(1);
    assertThat(y.get(LAST)).isCloseTo(-0.2f, within(1e-5f));

    received.fill(10);
    anchor.mix(y, 0, new ParameterView().wrap(received, 0, 300), 0.5, 1);
    anchor.mix(y, 300, new ParameterView().wrap(received, 300, LENGTH - 300), 0.5, 1);

    assertThat(anchor.model(y).get(LAST)).isCloseTo(0.02f * 10, within(1e-5f));
    assertThat(y.get(LAST)).isCloseTo((10 - 0.2f) / 2 - 0.2f * 0.8f, within(1e-5f));
    assertThat(y.get(0)).isCloseTo(y.get(LAST), within(1e-5f));
    ParameterVector x = anchor.beginStep(y);
    assertThat(x.get(LAST)).isCloseTo(0.8f * 0.2f + 0.2f * y.get(LAST), within(1e-5f));
    assertThat(x.get(STATISTIC)).isEqualTo(y.get(STATISTIC));
    assertThat(anchor.lagUpdates(1)).isCloseTo(1 / (0.02 * 4), within(1e-3));
  }

  @Test
  void shouldTakeAMoveLikeTheModelThatWouldCauseIt() {
    settleAtFourReceiptsPerUpdate();
    // As above: y = -0.2 and p = 0.8, and a model of 10 moves y by 5.1.
    step(1);
    received.fill(5.1f);

    // The slices of a move start anywhere, and wrap around.
    anchor.move(y, 300, new ParameterView().wrap(received, 300, LENGTH - 300));
    assertThat(y.get(299)).isCloseTo(-0.2f, within(1e-5f));
    assertThat(anchor.model(y).get(299)).isZero();
    anchor.move(y, 0, new ParameterView().wrap(received, 0, 300));

    for (int index : new int[] {0, 299, 300, LAST}) {
      assertThat(anchor.model(y).get(index)).isCloseTo(0.02f * 10, within(1e-5f));
      assertThat(y.get(index)).isCloseTo((10 - 0.2f) / 2 - 0.2f * 0.8f, within(1e-5f));
    }
  }

  @Test
  void shouldTakeAMoveFromTheMeanOfAMachineWithSeveralLearners() {
    settleAtFourReceiptsPerUpdate();
    anchor.shareMoves(4);
    // As above: y = -0.2, p = 0.8 and z = 0, so the machine's mean is -0.05.
    step(1);
    received.fill(5);

    anchor.move(y, 0, new ParameterView().wrap(received, 0, LENGTH));

    assertThat(anchor.model(y).get(LAST)).isCloseTo(0.02f * (10 - 0.05f), within(1e-5f));
    assertThat(y.get(LAST)).isCloseTo(5 - 0.2f - 0.2f * 0.8f, within(1e-5f));
  }

  @Test
  void shouldApplyAWholeStepOnceEnoughMovesHaveArrived() {
    settleAtFourReceiptsPerUpdate();
    step(1);
    received.fill(0);
    for (int i = 0; i < 60; i++) {
      anchor.move(y, 0, new ParameterView().wrap(received, 0, LENGTH));
    }
    assertThat(y.get(LAST)).isCloseTo(-1, within(1e-3f));
    assertThat(anchor.pendingSteps()).isLessThan(1e-3);
  }

  @Test
  void shouldApplyAWholeStepOnceEnoughModelsHaveArrived() {
    settleAtFourReceiptsPerUpdate();
    step(1);
    for (int i = 0; i < 60; i++) {
      receive(0, 0);
    }
    assertThat(y.get(LAST)).isCloseTo(-1, within(1e-5f));
    assertThat(anchor.pendingSteps()).isZero();
  }

  @Test
  void shouldFollowTheOwnModelWhenNoneArrives() {
    step(1);
    for (int i = 0; i < 300; i++) {
      step(0);
    }
    assertThat(anchor.model(y).get(LAST)).isCloseTo(-1, within(1e-4f));
  }

  @Test
  void shouldReplaceOutdatedModelsAfterAReturn() {
    settleAtFourReceiptsPerUpdate();
    step(1);
    anchor.onReturned();
    receive(4, 0.5);
    assertThat(y.get(LAST)).isEqualTo(4);
    receive(8, 0.5);
    assertThat(y.get(LAST)).isEqualTo(6);
    assertThat(anchor.model(y).get(LAST)).isEqualTo(6);
  }

  @Test
  void shouldTakeTheGradientNearThePushedModelAndLowerTheRateWhileTheAnchorIsFar() {
    limitTheDrift();
    assertThat(anchor.stepFactor()).isEqualTo(MIN_RATE_FACTOR);
    // Without the limit, x would trail y by 0.8·(y − z), which is more than 30 here.
    assertThat(y.get(LAST) - anchor.model(y).get(LAST)).isGreaterThan(40);
    assertThat(anchor.beginStep(y).get(LAST)).isCloseTo(y.get(LAST), within(3f));
  }

  @Test
  void shouldReturnToTheFullRateOnceTheAnchorHasCaughtUp() {
    limitTheDrift();
    for (int update = 0; update < 300; update++) {
      step(update % 2 == 0 ? 1 : -1);
      for (int i = 0; i < 4; i++) {
        receive(100, 0.5);
      }
    }
    assertThat(anchor.stepFactor()).isEqualTo(1);
  }

  @Test
  void shouldGoOnFromASavedStateAsIfItHadNeverStopped() {
    limitTheDrift();
    StateBuffer state = new StateBuffer();
    anchor.save(state);
    float[] saved = y.toArray();
    float[] expected = afterNineSteps();

    anchor.close();
    anchor = anchor(1.25);
    anchor.restore(state.rewind());
    y.copyFrom(saved);
    assertThat(afterNineSteps()).isEqualTo(expected);
  }

  @Test
  void shouldRestoreAStateThatWasSavedWithoutADriftLimit() {
    StateBuffer state = new StateBuffer();
    state.putDouble(4);
    state.putDouble(0);
    state.putLong(100);
    state.putDouble(0.5);
    state.putDouble(-1);
    received.fill(3);
    state.putParameters(received);
    state.putParameters(received);

    anchor.restore(state.rewind());
    assertThat(state.remaining()).isZero();
    assertThat(anchor.model(y).get(LAST)).isEqualTo(3);
    assertThat(anchor.pendingSteps()).isEqualTo(0.5);
    assertThat(anchor.lagUpdates(1)).isCloseTo(1 / (0.02 * 4), within(1e-3));
  }

  @Test
  void shouldWidenTheDriftLimitOnlyForAStalenessWithinTheMaximalLag() {
    DriftLimit limit = new DriftLimit(AlgorithmSettings.GOSSIP, 1, MIN_RATE_FACTOR);
    limit.observe(4, 1);
    anchor.close();
    anchor = anchor(AlgorithmSettings.GOSSIP, limit);

    anchor.allowDrift(16);
    assertThat(anchor.stepFactor()).isEqualTo(1);

    anchor.allowDrift(17);
    assertThat(anchor.stepFactor()).isEqualTo(MIN_RATE_FACTOR);
  }

  /** Lets the peers run far ahead of the anchor while the learner takes steps of length 1. */
  private void limitTheDrift() {
    anchor.close();
    anchor = anchor(1.25);
    settleAtFourReceiptsPerUpdate();
    for (int update = 0; update < 8; update++) {
      for (int i = 0; i < 4; i++) {
        receive(100, 0.5);
      }
      step(1);
    }
  }

  @Test
  void shouldWarmUpOnlyBetweenMachinesAndForATwentiethOfTheRunAtMost() {
    assertThat(anchor.warmupFactor(24, 0)).isEqualTo(1);

    anchor.allowLag(1);

    assertThat(anchor.warmupFactor(24, 0)).isEqualTo(0.25);
    assertThat(anchor.warmupFactor(24, 0.025)).isEqualTo(0.5);
    assertThat(anchor.warmupFactor(24, 0.1)).isEqualTo(1);
    assertThat(anchor.warmupFactor(99, 0)).isEqualTo(1);
  }

  private float[] afterNineSteps() {
    for (int update = 0; update < 9; update++) {
      step((float) anchor.stepFactor());
      receive(100, 0.5);
    }
    return y.toArray();
  }

  private static Anchor anchor(double maxDrift) {
    AlgorithmSettings settings =
        GossipAlgorithmSettings.of(
            AlgorithmSettings.ANCHORED_GOSSIP,
            new AlgorithmSettings.Value(DriftLimit.MAX_DRIFT.name(), maxDrift));
    return anchor(settings, new DriftLimit(settings, 1, MIN_RATE_FACTOR));
  }

  private static Anchor anchor(AlgorithmSettings settings, DriftLimit limit) {
    return new Anchor(
        settings,
        16,
        0,
        limit,
        new int[] {STATISTIC},
        ParameterVector.allocate(LENGTH),
        ParameterVector::close);
  }

  private void settleAtFourReceiptsPerUpdate() {
    for (int update = 0; update < 100; update++) {
      step(0);
      for (int i = 0; i < 4; i++) {
        receive(0, 0.5);
      }
    }
  }

  private void step(float size) {
    ParameterVector x = anchor.beginStep(y);
    for (int i = 0; i < LENGTH; i++) {
      x.set(i, x.get(i) - size);
    }
    anchor.endStep(y, true);
  }

  private void receive(float value, double weight) {
    received.fill(value);
    anchor.mix(y, 0, new ParameterView().wrap(received, 0, LENGTH), weight, 1);
  }
}
