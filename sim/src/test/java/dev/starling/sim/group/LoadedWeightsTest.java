package dev.starling.sim.group;

import static dev.starling.sim.group.GroupFixture.STEP_NS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.learning.external.HeaderWord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members that start from loaded weights without a checkpoint's age. A model's first parameter
 * counts its steps, and the second names the machine on which it began.
 */
class LoadedWeightsTest {
  private static final long CLOCK_MS = 1_000_000;

  private final GroupFixture fixture = new GroupFixture(1);

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest(name = "loaded on machine {0}, starts {1} s apart")
  @CsvSource({"0, 0", "1, 0", "2, 0", "0, 5", "1, 5", "2, 5"})
  void shouldBeginWithTheLoadedWeightsWhoeverJoinsFirst(int loader, double gapSeconds) {
    List<VirtualMember> members = new ArrayList<>();
    for (int machine = 0; machine < 3; machine++) {
      fixture.runFor(gapSeconds);
      members.add(start(machine, 3, machine == loader ? 2 : 1));
    }

    for (VirtualMember member : members) {
      fixture.awaitJoin(List.of(member));
      assertThat(member.parameters()).containsExactly(0, loader);
    }
  }

  @ParameterizedTest(name = "with a checkpoint of {0} steps")
  @ValueSource(longs = {0, 300})
  void shouldStartALateLoaderOnlyWhenTheMemberThatItWaitsForHasItsWeights(long age) {
    VirtualMember fresh = start(0, 2, 0);
    fixture.runFor(10);
    VirtualMember loaded = start(1, 2, 1);
    loaded.shared().set(HeaderWord.RESUMED_AGE, age);

    fixture.runUntil(loaded::hasJoined);

    assertThat(fresh.hasJoined()).isTrue();
    assertThat(fresh.parameters()).containsExactly(0, 1);
  }

  @Test
  void shouldPreferACheckpointToLoadedWeightsAndTheSeniorOfEqualScores() {
    List<VirtualMember> loaded = List.of(start(0, 3, 1), start(1, 3, 5), start(2, 3, 5));
    fixture.awaitJoin(loaded);
    assertThat(loaded).allSatisfy(member -> assertThat(member.parameters()).containsExactly(0, 1));

    VirtualMember resumed = start(3, 1, 0);
    resumed.shared().set(HeaderWord.RESUMED_AGE, 300);
    fixture.awaitJoin(List.of(resumed));

    assertTrainOn(3, List.of(loaded.get(0), loaded.get(1), loaded.get(2), resumed));
  }

  @Test
  void shouldReachAMemberThatHasJoinedAndStepsBeforeTheLoaderDoes() {
    VirtualMember fresh = joined(0, 0);
    VirtualMember loaded = joined(1, 1);

    fixture.train(fresh, STEP_NS / 100);
    fixture.runFor(1);

    assertTrainOn(1, List.of(fresh, loaded));
  }

  @ParameterizedTest(name = "the group began with the score {0}")
  @ValueSource(longs = {0, 1})
  void shouldNotResetATrainedGroupEvenIfOneOfItsMembersIsIdle(long score) {
    VirtualMember running = joined(0, score);
    joined(1, 0);
    fixture.train(running, STEP_NS);
    fixture.runFor(10);

    VirtualMember restarted = start(2, 1, 1);
    restarted.shared().set(HeaderWord.LOADING_SINCE_MS, CLOCK_MS + 9_000);
    fixture.awaitJoin(List.of(restarted));
    restarted.shared().set(HeaderWord.LOAD_SCORE, 9);

    assertTrainOn(0, List.of(running, restarted));
    assertThat(restarted.parameters()[0]).isGreaterThan(100);
  }

  @Test
  void shouldReplaceWhatOthersHaveTrainedWhileTheFirstRankWasLoading() {
    List<VirtualMember> fresh = List.of(joined(0, 0), joined(1, 0));
    fresh.forEach(member -> fixture.train(member, STEP_NS));
    fixture.runFor(20);

    VirtualMember first = start(2, 1, 1);
    first.shared().set(HeaderWord.LOADING_SINCE_MS, CLOCK_MS - 1);
    fixture.awaitJoin(List.of(first));

    assertBeginAnewOn(2, List.of(fresh.get(0), fresh.get(1), first));
  }

  @Test
  void shouldTakeWeightsThatAreLoadedBetweenTheJoinAndTheFirstStep() {
    List<VirtualMember> members = List.of(start(0, 3, 0), start(1, 3, 0), start(2, 3, 0));
    fixture.awaitJoin(members);
    members.subList(0, 2).forEach(member -> fixture.train(member, STEP_NS));
    fixture.runFor(20);

    members.get(2).parameters()[1] = 7;
    members.get(2).shared().set(HeaderWord.LOAD_SCORE, 1);
    fixture.runUntil(() -> members.get(2).state().origin().loadScore() == 1);

    assertBeginAnewOn(7, members);
  }

  private void assertBeginAnewOn(int machine, List<VirtualMember> members) {
    assertTrainOn(machine, members);
    for (VirtualMember member : members) {
      assertThat(member.parameters()[0]).isCloseTo(50, within(5f));
      assertThat(member.progress()).isCloseTo(50, within(5.0));
    }
  }

  /** Makes 50 steps. No share of another machine's weights may be left. */
  private void assertTrainOn(int machine, List<VirtualMember> members) {
    members.forEach(member -> fixture.train(member, STEP_NS));
    fixture.runFor(5);
    assertThat(members).allSatisfy(member -> assertThat(member.parameters()[1]).isEqualTo(machine));
  }

  /** Members on lower machines are senior. */
  private VirtualMember start(int machine, int minMembers, long score) {
    VirtualMember member =
        fixture.start(
            new VirtualMember.Options(
                machine, GroupFixture.waitingFor(minMembers), other -> true, CLOCK_MS + machine, 0),
            new float[] {0, (float) machine});
    member.shared().set(HeaderWord.LOAD_SCORE, score);
    return member;
  }

  private VirtualMember joined(int machine, long score) {
    VirtualMember member = start(machine, 1, score);
    fixture.awaitJoin(List.of(member));
    return member;
  }
}
