package dev.starling.sim.group;

import static dev.starling.sim.group.GroupFixture.DEFAULTS;
import static dev.starling.sim.group.GroupFixture.STEP_NS;
import static dev.starling.sim.group.GroupFixture.filled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.group.MemberSettings;
import dev.starling.learning.external.HeaderWord;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The exchanges of members that train. */
@Tag("compute")
class GroupExchangeTest {
  private static final long SEED = 1;
  private static final int LENGTH = 5_000;

  private final GroupFixture fixture = new GroupFixture(SEED);

  @AfterEach
  void close() {
    fixture.close();
  }

  /** Requests of 8 bits have a resolution of about 0.015 here, which the models keep as noise. */
  @ParameterizedTest(name = "{0} bits")
  @CsvSource({"8, 0.03", "32, 0.0001"})
  void shouldConserveTheSumOfTheModelsAndBringThemTogether(int bits, double spread) {
    fixture.links = (from, to, nowNs) -> new GroupLink(2e6, 20_000_000, 0);
    List<VirtualMember> members = group(5, new MemberSettings(1, 2, 2, bits, 0, false), LENGTH);
    RandomStream random = RandomStream.named(SEED, "models", 0);
    double[] sums = new double[LENGTH];
    for (VirtualMember member : members) {
      for (int i = 0; i < LENGTH; i++) {
        member.parameters()[i] = (float) random.nextGaussian();
        sums[i] += member.parameters()[i];
      }
    }

    members.forEach(member -> fixture.train(member, stepNsOf(member), parameters -> {}));
    fixture.runFor(60);
    members.forEach(fixture::stop);
    fixture.runFor(2);
    // A call that waits applies the last moves.
    members.forEach(member -> member.join(0, () -> {}));

    for (int i = 0; i < LENGTH; i++) {
      double sum = 0;
      for (VirtualMember member : members) {
        sum += member.parameters()[i];
        assertThat((double) member.parameters()[i]).isCloseTo(sums[i] / 5, within(spread));
      }
      assertThat(sum).isCloseTo(sums[i], within(1e-4));
    }
  }

  @ParameterizedTest(name = "{0} pushes per step")
  @ValueSource(doubles = {0.1, 0.5, 2})
  void shouldSendNoMoreThanThePushesPerStepThatAreAllowed(double limit) {
    // Eight members cannot reach this target, so the limit decides.
    List<VirtualMember> members = group(8, new MemberSettings(1, 1, limit, 32, 0, false), 1);
    long before = total(members, HeaderWord.PUSHES_SENT);

    members.forEach(member -> fixture.train(member, STEP_NS));
    fixture.runFor(60);

    double pushes = (double) (total(members, HeaderWord.PUSHES_SENT) - before);
    // Each member draws its gaps, whose mean over this time varies by a few percent.
    assertThat(pushes / (double) total(members, HeaderWord.STEPS) / limit).isBetween(0.7, 1.03);
  }

  @Test
  void shouldNeverLeadTheSlowestMemberByMoreThanTheBound() {
    List<VirtualMember> members = group(3, new MemberSettings(1, 4, 2, 32, 5, false), 1);
    VirtualMember slow = members.get(0);
    List<Long> leads = new ArrayList<>();

    fixture.train(slow, 4 * STEP_NS);
    for (VirtualMember fast : members.subList(1, 3)) {
      fixture.train(fast, STEP_NS, parameters -> leads.add(fast.steps() + 1 - slow.steps()));
    }
    fixture.runFor(30);

    assertThat(leads).hasSizeGreaterThan(140).contains(5L).allMatch(lead -> lead <= 5);
  }

  @Test
  void shouldRaiseAVersionOnlyWhenTheWholeModelHasBeenExchanged() {
    List<VirtualMember> members = group(2, DEFAULTS, LENGTH);
    fixture.links = (from, to, nowNs) -> new GroupLink(1e6, 1_000_000, 0.1);
    VirtualMember moving = members.get(0);
    VirtualMember still = members.get(1);
    fixture.train(moving, STEP_NS, parameters -> Arrays.fill(parameters, moving.steps() + 1f));
    List<Float> versions = new ArrayList<>();

    // One exchange with a model of step v takes each value at least a quarter of the way to v.
    fixture.train(
        still,
        STEP_NS,
        parameters -> {
          float version = (float) (moving.steps() - still.stalenessOf(moving));
          for (float value : parameters) {
            assertThat(value).isGreaterThanOrEqualTo(version / 4);
          }
          versions.add(version);
        });
    fixture.runFor(20);

    assertThat(versions).anyMatch(version -> version > 0);
  }

  @Test
  void shouldKeepANonFiniteValueToItselfAndExchangeAgainOnceItIsRepaired() {
    List<VirtualMember> members = group(2, DEFAULTS, LENGTH);
    VirtualMember diverged = members.get(1);
    diverged.parameters()[4_000] = Float.NaN;
    members.forEach(member -> fixture.train(member, STEP_NS, parameters -> {}));
    fixture.runUntil(() -> diverged.state().isDiverged());
    fixture.runFor(5);

    assertThat(members)
        .allSatisfy(member -> assertThat(member.parameters()).isEqualTo(new float[LENGTH]));

    Arrays.fill(diverged.parameters(), 2);
    fixture.runFor(10);

    assertThat(members.get(0).parameters()).containsExactly(filled(LENGTH, 1), within(1e-3f));
  }

  @Test
  void shouldKeepExchangingWhenAPauseFollowsEachStep() {
    List<VirtualMember> members = group(2, DEFAULTS, LENGTH);
    VirtualMember pausing = members.get(0);
    Arrays.fill(pausing.parameters(), 2);
    fixture.train(members.get(1), 30 * STEP_NS, parameters -> {});

    for (int step = 0; step < 100; step++) {
      fixture.runFor(1);
      pausing.step(() -> {}, pausing::togglePause);
      fixture.runFor(2);
      pausing.togglePause();
    }

    assertThat(pausing.parameters()).containsExactly(filled(LENGTH, 1), within(0.01f));
  }

  @Test
  void shouldExchangeEveryValueWithAPeerWhoseStepsOutlastAnyTimeout() {
    List<VirtualMember> members = group(2, new MemberSettings(1, 1, 2, 32, 0, false), 8 * LENGTH);
    Arrays.fill(members.get(0).parameters(), 2);

    fixture.train(members.get(0), 70_000_000_000L, parameters -> {});
    fixture.train(members.get(1), 190_000_000_000L, parameters -> {});
    fixture.runFor(8 * 190);

    assertThat(members.get(1).parameters()).containsExactly(filled(8 * LENGTH, 1), within(0.3f));
  }

  @Test
  void shouldCopyExchangeAndAverageAModelThatIsLargerThanTheWindow() {
    int length = 4_500_001;
    float[] ramp = new float[length];
    for (int i = 0; i < length; i++) {
      ramp[i] = i % 1_021;
    }
    fixture.links = (from, to, nowNs) -> new GroupLink(1e10, 1_000_000, 0);
    VirtualMember first = fixture.join(new VirtualMember.Options(0, DEFAULTS), ramp.clone());
    VirtualMember second = fixture.join(new VirtualMember.Options(1, DEFAULTS), new float[length]);
    List<VirtualMember> both = List.of(first, second);
    assertThat(first.shared().shape().window()).isLessThan(length);
    assertThat(Arrays.mismatch(second.parameters(), ramp)).isNegative();

    add(second.parameters(), 64);
    both.forEach(member -> fixture.train(member, STEP_NS, parameters -> {}));
    fixture.runUntil(() -> total(both, HeaderWord.PUSHES_APPLIED) >= 5);
    for (VirtualMember member : both) {
      assertThat(largestDistance(member.parameters(), ramp, 32)).isLessThanOrEqualTo(16);
    }
    both.forEach(fixture::stop);
    fixture.runFor(1);

    System.arraycopy(ramp, 0, first.parameters(), 0, length);
    both.forEach(fixture::finish);
    fixture.awaitFinish(both);
    assertThat(Arrays.mismatch(first.parameters(), second.parameters())).isNegative();
    assertThat(largestDistance(first.parameters(), ramp, 16)).isLessThanOrEqualTo(8);
  }

  /**
   * Three members descend ½x², and one that is four times slower descends ½(x − 13)². Weighted by
   * speed, the optimum is 13·¼ / 3¼ = 1; with equal weights it is 13 / 4.
   */
  @ParameterizedTest(name = "equal weight: {0}")
  @CsvSource({"false, 1", "true, 3.25"})
  void shouldMinimiseTheSumOfTheLossesWeightedBySpeedOrEqually(boolean isEqual, double optimum) {
    List<VirtualMember> members = group(4, new MemberSettings(1, 4, 2, 32, 0, isEqual), 1);
    for (VirtualMember member : members) {
      boolean isSlow = member.equals(members.get(3));
      float own = isSlow ? 13 : 0;
      fixture.train(member, (isSlow ? 4 : 1) * STEP_NS, x -> x[0] -= 0.005f * (x[0] - own));
    }
    fixture.runFor(300);

    members.forEach(fixture::finish);
    fixture.awaitFinish(members);

    assertThat((double) members.get(0).parameters()[0]).isCloseTo(optimum, within(optimum / 20));
  }

  private List<VirtualMember> group(int size, MemberSettings settings, int length) {
    List<VirtualMember> members = new ArrayList<>();
    for (int machine = 0; machine < size; machine++) {
      members.add(fixture.join(new VirtualMember.Options(machine, settings), new float[length]));
    }
    fixture.runFor(1);
    return members;
  }

  private static long stepNsOf(VirtualMember member) {
    return STEP_NS + member.state().slot() * STEP_NS / 3;
  }

  private static long total(List<VirtualMember> members, HeaderWord word) {
    return members.stream().mapToLong(member -> member.shared().get(word)).sum();
  }

  private static void add(float[] values, float amount) {
    for (int i = 0; i < values.length; i++) {
      values[i] += amount;
    }
  }

  /** Returns the largest |values − (base + shift)|. */
  private static float largestDistance(float[] values, float[] base, float shift) {
    float largest = 0;
    for (int i = 0; i < values.length; i++) {
      largest = Math.max(largest, Math.abs(values[i] - base[i] - shift));
    }
    return largest;
  }
}
