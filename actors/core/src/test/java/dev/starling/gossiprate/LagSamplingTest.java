package dev.starling.gossiprate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.TestFrame;
import dev.starling.learning.push.LagSampler;
import dev.starling.version.Origins;
import dev.starling.version.VersionVector;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LagSamplingTest {
  @ParameterizedTest
  @CsvSource({"0, 8, 1", "0, 11, 0", "1, 8, 0", "2, 8, 0"})
  void shouldSampleOnlyAPushThatTheLearnerAccepts(int source, long ofReceiver, int samples) {
    VersionVector known = new VersionVector(Origins.of(2, 2, 2, 1), 1, 10);
    known.raise(new long[] {5, 0});
    TestFrame frame =
        new TestFrame()
            .push(source, 1, 1)
            .sourceVersion(9)
            .versions(new long[] {9, ofReceiver}, 0, 2);
    NodeMeasurements measured = new NodeMeasurements();

    LagSampler.sample(frame, known, true, measured);

    assertThat(measured.remote().count()).isEqualTo(samples);
  }
}
