package dev.starling.learning.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.learning.exchange.FakeMachines.Member;
import dev.starling.learning.message.LearnerCounter;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The parts of a {@link MachineExchange} that the members of a group use, and runs do not. */
@Tag("compute")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ExternalModelExchangeTest {
  private static final double ROUNDING = 1e-5;

  /** Covers every model size and every precision. */
  LongStream seeds() {
    return LongStream.range(0, 8);
  }

  /** These seeds draw 20,001 parameters, in slices of 2,501. */
  static LongStream seedsOfLargeModels() {
    return LongStream.range(0, 6).map(i -> 8 * i + 7);
  }

  @ParameterizedTest
  @MethodSource("seedsOfLargeModels")
  void shouldExchangeAModelThroughASmallerWindow(long seed) {
    try (FakeMachines machines = new FakeMachines(seed)) {
      machines.window = 5_003 + 100 * (int) seed;
      machines.members.forEach(Member::readOnDemand);
      double[] mean = machines.mean();
      double spread = machines.distanceFrom(mean);

      machines.exchange(6);
      machines.drain();

      assertConserved(machines, mean);
      // A value from a wrong place of the responder's ring would keep the models apart.
      assertThat(machines.distanceFrom(mean)).as("%s", machines).isLessThan(spread / 4);
      assertThat(machines.members).allMatch(member -> member.counters().framesRefused() == 0);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldConserveTheWeightedSum(long seed) {
    try (FakeMachines machines = new FakeMachines(seed)) {
      machines.weighMachines();
      double[] mean = machines.mean();
      double spread = machines.distanceFrom(mean);

      machines.exchange(4);
      machines.drain();

      assertConserved(machines, mean);
      assertThat(machines.distanceFrom(mean)).as("%s", machines).isLessThan(spread);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldSendNothingOfAModelThatIsNotReadAndGoOnOnceItIs(long seed) {
    try (FakeMachines machines = new FakeMachines(seed)) {
      machines.members.forEach(Member::readOnDemand);
      double[] mean = machines.mean();
      Member stalled = machines.delegate(0);
      float[] before = stalled.theta.toArray();

      stalled.isStalled = true;
      for (int tick = 0; tick < 50; tick++) {
        machines.tick();
      }
      assertThat(stalled.theta.toArray()).isEqualTo(before);

      stalled.isStalled = false;
      machines.exchange(2);
      machines.drain();
      assertThat(stalled.theta.toArray()).isNotEqualTo(before);
      assertConserved(machines, mean);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldMoveNoFurtherForTheRequestsThatItHasForgotten(long seed) {
    try (FakeMachines machines = new FakeMachines(seed)) {
      machines.members.forEach(Member::readOnDemand);
      Member forgetful = machines.delegate(0);
      float[] before = forgetful.theta.toArray();
      // Its own request and those of its peers wait for the model.
      forgetful.isStalled = true;
      for (int tick = 0; tick < 50; tick++) {
        machines.tick();
      }
      machines.members.forEach(member -> member.mayBegin = false);
      for (int tick = 0; tick < 200; tick++) {
        machines.tick();
      }

      machines.members.forEach(peer -> forgetful.exchange.forget(peer.id));
      forgetful.isStalled = false;
      machines.drain();

      assertThat(forgetful.theta.toArray()).as("%s", machines).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldIgnoreTheReplyToARequestThatItHasForgotten(long seed) {
    try (FakeMachines machines = new FakeMachines(seed)) {
      Member forgetful = machines.delegate(0);
      machines.delegates().forEach(member -> member.mayBegin = member.id == forgetful.id);
      float[] before = forgetful.theta.toArray();
      machines.runUntil("a request has values", () -> forgetful.valueFramesSent > 0);

      machines.members.forEach(peer -> forgetful.exchange.forget(peer.id));
      machines.drain();

      assertThat(forgetful.theta.toArray()).as("%s", machines).isEqualTo(before);
      assertThat(forgetful.counters().get(LearnerCounter.FRAMES_STALE)).isPositive();
    }
  }

  private static void assertConserved(FakeMachines machines, double[] mean) {
    assertThat(machines.mean()).as("%s", machines).containsExactly(mean, within(ROUNDING));
  }
}
