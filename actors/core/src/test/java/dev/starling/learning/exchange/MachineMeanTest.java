package dev.starling.learning.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.AdamOptimizer;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.mixing.DivergenceGuard;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.params.ParameterVector;
import dev.starling.version.VersionVector;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MachineMeanTest {
  private final Delegate delegate =
      new Delegate(ParameterVector.allocate(4), ParameterVector.allocate(4), new LearnerCounters());
  private final MachineMean mean = new MachineMean(delegate);

  @AfterEach
  void close() {
    CloseHelper.closeAll(mean, delegate.parameters(), delegate.anchor());
  }

  @Test
  void shouldRemoveTheDelegatesSteadyOffsetButFollowAMoveAtOnce() {
    // One learner at 5 and three at 1 have the mean 2.
    delegate.parameters().fill(5);
    delegate.anchor().fill(1);
    assertThat(afterSteps(200)).isCloseTo(2, within(1e-3f));

    delegate.parameters().fill(6);
    assertThat(mean.read(1, 2, 4).get(2)).isCloseTo(3, within(1e-3f));
  }

  @Test
  void shouldBeTheModelItselfForASingleLearner() {
    assertThat(mean.read(0, 4, 1)).isSameAs(delegate.parameters());
  }

  @Test
  void shouldRecoverFromAModelThatHasDiverged() {
    delegate.anchor().fill(1);
    delegate.parameters().fill(Float.NaN);
    afterSteps(10);
    delegate.parameters().fill(5);

    assertThat(afterSteps(200)).isCloseTo(2, within(1e-3f));
  }

  private float afterSteps(int steps) {
    float latest = Float.NaN;
    for (int step = 0; step < steps; step++) {
      delegate.counters().increment(LearnerCounter.STEPS);
      latest = mean.read(1, 2, 4).get(1);
    }
    return latest;
  }

  private record Delegate(
      ParameterVector parameters, ParameterVector anchor, LearnerCounters counters)
      implements ExchangedModel {
    @Override
    public DivergenceGuard guard() {
      return new DivergenceGuard(
          DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.RESTART_FROM_PUSH));
    }

    @Override
    public VersionVector versions() {
      throw new UnsupportedOperationException();
    }

    @Override
    public boolean canExchange() {
      return true;
    }

    @Override
    public boolean needsModel() {
      return false;
    }

    @Override
    public AdamOptimizer sharedAdam() {
      return null;
    }
  }
}
