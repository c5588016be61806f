package dev.starling.gossiprate.pacing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.gossiprate.StalenessLaw;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TwoLevelLawTest {
  @Test
  void shouldEqualTheFlatLawOnOneMachineAndWithOneLearnerPerMachine() {
    double flat = StalenessLaw.mean(1, 16, 3);

    assertThat(new TwoLevelLaw(1, 16, 1).mean(3, 0)).isCloseTo(flat, within(1e-12));
    assertThat(new TwoLevelLaw(16, 1, 1).mean(0, 3)).isCloseTo(flat, within(1e-12));
  }

  @Test
  void shouldFindTheMachineRateThatMeetsATarget() {
    TwoLevelLaw law = new TwoLevelLaw(1000, 16, 6);
    double rate = law.requiredMachineRate(6.6, 1);

    assertThat(law.mean(6.6, rate)).isCloseTo(1, within(1e-6));
  }

  @ParameterizedTest
  @CsvSource({
    "2, 8, 3, 5, 1.2",
    "3, 5, 1, 4, 3",
    "3, 5, 2, 4, 2",
    "3, 5, 5, 4, 2",
    "8, 4, 4, 4, 4",
    "16, 8, 3, 8, 6"
  })
  void shouldLieWithinTenPercentOfAnIndependentSimulation(
      int machines, int size, int fanOut, double localRate, double machineRate) {
    double measured = meanAge(machines, size, fanOut, localRate, machineRate);

    assertThat(new TwoLevelLaw(machines, size, fanOut).mean(localRate, machineRate) / measured)
        .isBetween(0.9, 1.1);
  }

  /** Follows the age of learner 0's information at all others, over Poisson pushes. */
  private static double meanAge(
      int machines, int size, int fanOut, double localRate, double machineRate) {
    RandomStream random = RandomStream.named(1, "two-level", machines);
    int learners = machines * size;
    double rate = learners * localRate + machines * machineRate;
    double[] heardAt = new double[learners];
    double now = 0;
    double sum = 0;
    int samples = 0;
    for (int push = 0; now < 4000; push++) {
      now += random.nextExponential() / rate;
      heardAt[0] = now;
      if (push % learners == 0) {
        sum += now - Arrays.stream(heardAt, 1, learners).average().orElseThrow();
        samples++;
      }
      int source = random.nextInt(learners);
      int first = source / size * size;
      int from = source + 1 + random.nextInt(size - 1);
      int count = 1;
      if (random.nextDouble() * rate < machines * machineRate) {
        first = (source / size + 1 + random.nextInt(machines - 1)) % machines * size;
        from = random.nextInt(size);
        count = fanOut;
      }
      for (int i = 0; i < count; i++) {
        int target = first + (from + i) % size;
        heardAt[target] = Math.max(heardAt[target], heardAt[source]);
      }
    }
    return sum / samples;
  }
}
