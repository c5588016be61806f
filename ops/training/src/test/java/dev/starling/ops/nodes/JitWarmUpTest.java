package dev.starling.ops.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.sim.VirtualOutcome;
import org.junit.jupiter.api.Test;

class JitWarmUpTest {
  @Test
  void shouldTrainAndMixModels() {
    VirtualOutcome outcome = JitWarmUp.simulate();

    assertThat(outcome.counters().get(LearnerCounter.UPDATES)).isEqualTo(2000);
    assertThat(outcome.counters().get(LearnerCounter.PUSHES_MIXED)).isPositive();
  }
}
