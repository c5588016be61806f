package dev.starling.cluster.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.measure.ConsensusMoments;
import dev.starling.params.ParameterVector;
import org.junit.jupiter.api.Test;

class ConsensusSampleTest {
  @Test
  void shouldWeighStagesByTheirSizeWhenEachLearnerIsOnItsOwnLane() {
    // Scale 1 is read whole, scale 1000 is sampled.
    for (int scale : new int[] {1, 1000}) {
      ConsensusMoments all = ConsensusMoments.NONE;
      float[] values = {1, 10, 3, 20};
      for (int learner = 0; learner < values.length; learner++) {
        int length = scale * (learner % 2 == 0 ? 3 : 1);
        try (ParameterVector theta = ParameterVector.allocate(length)) {
          for (int i = 0; i < length; i++) {
            theta.set(i, values[learner]);
          }
          ConsensusSample lane = new ConsensusSample(4 * scale, 2, 7);
          lane.add(learner, theta);
          all = all.plus(lane.moments());
        }
      }
      // Three quarters of the parameters are 1 from their mean, and one quarter is 5 from it.
      assertThat(all.rms()).isCloseTo(Math.sqrt(0.75 * 1 + 0.25 * 25), withinPercentage(1e-9));
    }
  }
}
