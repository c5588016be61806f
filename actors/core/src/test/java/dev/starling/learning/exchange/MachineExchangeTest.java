package dev.starling.learning.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.learning.exchange.FakeMachines.Member;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Properties of the paired exchange between random machines, whose parameters are in [−1, 1]. */
@Tag("compute")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MachineExchangeTest {
  /** Rounding errors of float32, summed over all moves. */
  private static final double ROUNDING = 1e-5;

  /** Enough exchanges per machine for the models to agree up to the quantization. */
  private static final int ENOUGH = 30;

  /** Covers every model size and every precision. */
  LongStream seeds() {
    return LongStream.range(0, 8);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldConserveTheSumOverAllLearners(long seed) {
    try (FakeMachines machines = new FakeMachines(seed)) {
      double[] mean = machines.mean();
      double spread = machines.distanceFrom(mean);

      machines.exchange(2);
      machines.drain();

      assertThat(machines.mean()).as("%s", machines).containsExactly(mean, within(ROUNDING));
      assertThat(machines.distanceFrom(mean)).as("%s", machines).isLessThan(spread);
      assertThat(machines.members).allMatch(member -> member.counters().framesRefused() == 0);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldBringAllModelsToTheirMeanAndSpreadTheVersions(long seed) {
    try (FakeMachines machines = new FakeMachines(seed)) {
      double[] mean = machines.mean();

      machines.exchange(ENOUGH);

      assertThat(machines.distanceFrom(mean)).as("%s", machines).isLessThan(precision(machines));
      for (Member delegate : machines.delegates()) {
        assertThat(machines.members)
            .as("%s", machines)
            .allMatch(member -> member.versions().of(delegate.id) == delegate.versions().own());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldConserveTheSumThoughFramesArriveTwice(long seed) {
    try (FakeMachines machines = new FakeMachines(seed)) {
      double[] mean = machines.mean();
      machines.duplication = 0.5;

      machines.exchange(4);
      machines.drain();

      assertThat(machines.mean()).as("%s", machines).containsExactly(mean, within(ROUNDING));
      assertThat(machines.members).anyMatch(member -> member.counters().framesRefused() > 0);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldAgreeDespiteLossesRestartsAndADepartedDelegate(long seed) {
    try (FakeMachines machines = new FakeMachines(seed)) {
      machines.loss = 0.01;
      machines.duplication = 0.1;

      machines.exchange(3);
      machines.restart(machines.delegate(1));
      machines.exchange(3);
      machines.depart(machines.delegate(0));
      machines.exchange(3);
      machines.delegates().forEach(machines::restart);
      machines.exchange(ENOUGH);

      assertThat(machines.distanceFrom(machines.mean()))
          .as("%s", machines)
          .isLessThan(precision(machines));
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldGiveAPeersModelToALearnerThatNeedsOne(long seed) {
    try (FakeMachines machines = new FakeMachines(seed)) {
      machines.members.forEach(member -> member.theta.fill(0.5f));
      Member diverged = machines.delegate(0);
      diverged.theta.fill(Float.NaN);
      diverged.needsModel = true;

      machines.runUntil("a model arrives", () -> !diverged.needsModel);
      machines.exchange(1);

      for (Member member : machines.members) {
        assertThat(member.theta.get(0)).as("%s", machines).isCloseTo(0.5f, within(0.01f));
      }
      assertThat(machines.distanceFrom(machines.mean())).as("%s", machines).isLessThan(0.01);
    }
  }

  /** Returns two steps of the quantizer's grid, or what remains of the initial differences. */
  private static double precision(FakeMachines machines) {
    return machines.bits == Byte.SIZE ? 2.0 / 126 : 1e-3;
  }
}
