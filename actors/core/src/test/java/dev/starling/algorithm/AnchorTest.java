package dev.starling.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AnchorTest {
  /** More than one block of the kernels. */
  private static final int LENGTH = 5000;

  private static final int LAST = LENGTH - 1;
  private static final int STATISTIC = 7;

  private final ParameterVector y = ParameterVector.allocate(LENGTH);
  private final ParameterVector received = ParameterVector.allocate(LENGTH);
  private final Anchor anchor =
      new Anchor(
          AlgorithmRegistry.get("anchored-gossip").defaults(),
          16,
          0,
          new int[] {STATISTIC},
          ParameterVector.allocate(LENGTH),
          ParameterVector::close);

  @AfterEach
  void close() {
    anchor.close();
    y.close();
    received.close();
  }

  @Test
  void shouldFollowTheRuleWhateverTheFramesOfAPush() {
    settleAtFourReceiptsPerUpdate();
    // R = 4 gives q = 0.2, so a step of 1 leaves y = -0.2 and p = 0.8.
    step(1);
    assertThat(y.get(LAST)).isCloseTo(-0.2f, within(1e-5f));

    received.fill(10);
    anchor.mix(y, 0, new ParameterView().wrap(received, 0, 300), 0.5);
    anchor.mix(y, 300, new ParameterView().wrap(received, 300, LENGTH - 300), 0.5);

    assertThat(anchor.model().get(LAST)).isCloseTo(0.02f * 10, within(1e-5f));
    assertThat(y.get(LAST)).isCloseTo((10 - 0.2f) / 2 - 0.2f * 0.8f, within(1e-5f));
    assertThat(y.get(0)).isCloseTo(y.get(LAST), within(1e-5f));
    ParameterVector x = anchor.beginStep(y);
    assertThat(x.get(LAST)).isCloseTo(0.8f * 0.2f + 0.2f * y.get(LAST), within(1e-5f));
    assertThat(x.get(STATISTIC)).isEqualTo(y.get(STATISTIC));
    assertThat(anchor.lagUpdates()).isCloseTo(1 / (0.02 * 4), within(1e-3));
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
    assertThat(anchor.model().get(LAST)).isCloseTo(-1, within(1e-4f));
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
    assertThat(anchor.model().get(LAST)).isEqualTo(6);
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
    anchor.mix(y, 0, new ParameterView().wrap(received, 0, LENGTH), weight);
  }
}
