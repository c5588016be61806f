package dev.starling.sim.group;

import static dev.starling.sim.group.GroupFixture.CUT;
import static dev.starling.sim.group.GroupFixture.DEFAULTS;
import static dev.starling.sim.group.GroupFixture.FAST;
import static dev.starling.sim.group.GroupFixture.STEP_NS;
import static dev.starling.sim.group.GroupFixture.filled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.learning.external.HeaderWord;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that descend ½(x − target)² with noisy gradients, and one whose weights go wrong. */
class BadMemberTest {
  private static final long SEED = 1;
  private static final int LENGTH = 300;
  private static final double RATE = 0.02;

  private final GroupFixture fixture = new GroupFixture(SEED);
  private final RandomStream noise = RandomStream.named(SEED, "gradients", 0);
  private final List<VirtualMember> members = new ArrayList<>();

  /** The largest distance from 1 that a step of {@link #trainHealthy} has begun with. */
  private double worstError;

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest(name = "{0} members, a weight of {1}")
  @CsvSource({"2, 1e6", "3, 1e6", "3, 100", "2, NaN"})
  void shouldResetOnlyTheMemberWhoseWeightHasJumped(int size, float weight) {
    VirtualMember bad = trainedGroup(size);

    bad.parameters()[7] = weight;
    fixture.runFor(3);

    assertThat(worstError).isLessThan(0.2);
    assertThat(resets()).startsWith(1L).filteredOn(resets -> resets > 0).hasSize(1);
    assertThat(bad.parameters()).containsExactly(filled(LENGTH, 1), within(0.2f));
    assertThat(bad.state().isExchanging()).isTrue();
  }

  @Test
  void shouldLeaveOutAJumpThatComesJustBeforeTheConsensus() {
    VirtualMember bad = trainedGroup(3);

    bad.parameters()[7] = 1e6f;
    members.forEach(fixture::finish);
    fixture.awaitFinish(members);

    assertThat(members).map(fixture::sizeOf).containsOnly(2);
    assertThat(bad.parameters()).containsExactly(filled(LENGTH, 1), within(0.2f));
  }

  /** At a width of 2, no single step doubles the weights. */
  @ParameterizedTest(name = "noise of width {0}")
  @ValueSource(doubles = {2, 1_000})
  void shouldResetAMemberWithARuinousRateEverMoreRarelyAndNotCountItsSteps(double step) {
    VirtualMember bad = trainedGroup(2);
    VirtualMember healthy = members.get(1);
    double before = healthy.progress();

    fixture.train(bad, STEP_NS / 4, x -> addNoise(x, step));
    fixture.runFor(30);

    assertThat(worstError).isLessThan(0.2);
    assertThat(resets().get(0)).isBetween(3L, 12L);
    // Counting the bad member's 1,200 steps would give 750.
    assertThat(healthy.progress() - before).isBetween(290.0, 350.0);
    assertThat(bad.progress()).isCloseTo(healthy.progress(), within(5.0));
  }

  @Test
  void shouldStopWeightsThatGrowExponentiallyBeforeTheyHaveRuinedThePeer() {
    VirtualMember bad = trainedGroup(2);
    double[] step = {RATE};

    fixture.train(bad, STEP_NS, x -> addNoise(x, Math.min(1e3, step[0] *= 2)));
    fixture.runFor(10);

    assertThat(resets().get(0)).isPositive();
    assertThat(worstError).isLessThan(1);
  }

  @Test
  void shouldHoldANewcomerToTheChangesThatTheGroupIsUsedTo() {
    trainedGroup(2);

    VirtualMember newcomer = join(0);
    fixture.train(newcomer, STEP_NS, x -> addNoise(x, 100));
    fixture.runFor(5);

    assertThat(worstError).isLessThan(0.2);
    assertThat(resets().get(2)).isPositive();
  }

  @Test
  void shouldKeepWeightsThatHaveJumpedOnAllMembers() {
    trainedGroup(2);

    for (VirtualMember member : members) {
      Arrays.fill(member.parameters(), 50);
      train(member, 50, () -> RATE);
    }
    fixture.runFor(5);
    members.forEach(fixture::finish);
    fixture.awaitFinish(members);

    assertThat(members).map(fixture::sizeOf).containsOnly(2);
    assertThat(members.get(0).parameters()).containsExactly(filled(LENGTH, 50), within(0.2f));
  }

  @ParameterizedTest(name = "weights of {0}, declared: {1}")
  @CsvSource({"1000, true", "0, false", "-0.9, false"})
  void shouldMixWeightsThatWereLoadedOrHaveNotGrown(float value, boolean isDeclared) {
    VirtualMember loading = trainedGroup(2);

    Arrays.fill(loading.parameters(), value);
    loading.shared().add(HeaderWord.LOADS, isDeclared ? 1 : 0);
    fixture.runFor(10);

    assertThat(resets()).containsOnly(0L);
    assertThat(worstError).isGreaterThan(Math.abs(value - 1) / 5);
  }

  @Test
  void shouldRaiseNoAlarmInAWarmUpFromZeroWeightsOrAtARestartOfTheRate() {
    for (int i = 0; i < 2; i++) {
      VirtualMember member = join(0);
      train(member, 1, () -> member.steps() % 600 < 200 ? 1e-4 * (member.steps() % 600) : 1e-6);
    }

    fixture.runFor(130);

    assertThat(resets()).containsOnly(0L);
    assertThat(members.get(0).shared().getDouble(HeaderWord.RECENT_CHANGE)).isPositive();
  }

  @ParameterizedTest(name = "learning rate {0}")
  @ValueSource(doubles = {RATE, 0.5})
  void shouldRaiseNoAlarmWhenPartsWithDistantOptimaMeetAgain(double rate) {
    List.of(0, 1_000).forEach(target -> train(join(0), target, () -> rate));
    fixture.runFor(10);
    fixture.links = (from, to, nowNs) -> CUT;
    fixture.runFor(60);

    fixture.links = (from, to, nowNs) -> FAST;
    fixture.runFor(10);
    members.forEach(fixture::finish);
    fixture.awaitFinish(members);

    assertThat(resets()).containsOnly(0L);
    assertThat(members).map(fixture::sizeOf).containsOnly(2);
  }

  /** Returns the first member, whose steps do not count for {@link #worstError}. */
  private VirtualMember trainedGroup(int size) {
    train(join(1), 1, () -> RATE);
    while (members.size() < size) {
      trainHealthy(join(1));
    }
    fixture.runFor(10);
    return members.get(0);
  }

  private VirtualMember join(float value) {
    members.add(
        fixture.join(new VirtualMember.Options(members.size(), DEFAULTS), filled(LENGTH, value)));
    return members.get(members.size() - 1);
  }

  private void train(VirtualMember member, double target, DoubleSupplier rate) {
    fixture.train(member, STEP_NS, x -> descend(x, target, rate.getAsDouble()));
  }

  private void trainHealthy(VirtualMember member) {
    fixture.train(
        member,
        STEP_NS,
        x -> {
          for (float value : x) {
            worstError = Math.max(worstError, Math.abs(value - 1));
          }
          descend(x, 1, RATE);
        });
  }

  private void descend(float[] x, double target, double rate) {
    for (int i = 0; i < x.length; i++) {
      x[i] -= (float) (rate * (x[i] - target));
    }
    addNoise(x, rate);
  }

  /** Adds uniform noise, whose deviation is 0.29 times the width. */
  private void addNoise(float[] x, double width) {
    for (int i = 0; i < x.length; i++) {
      x[i] += (float) (width * (noise.nextDouble() - 0.5));
    }
  }

  private List<Long> resets() {
    return members.stream().map(member -> member.shared().get(HeaderWord.RESETS)).toList();
  }
}
