package dev.starling.sim.group;

import static dev.starling.sim.group.GroupFixture.CUT;
import static dev.starling.sim.group.GroupFixture.DEFAULTS;
import static dev.starling.sim.group.GroupFixture.FAST;
import static dev.starling.sim.group.GroupFixture.STEP_NS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.group.MemberSettings;
import dev.starling.group.Phase;
import dev.starling.learning.external.HeaderWord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members that join, are absent and return. A step adds 1 to the model's one parameter, its level.
 */
class GroupMembershipTest {
  private final GroupFixture fixture = new GroupFixture(1);

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest(name = "{0} members")
  @ValueSource(ints = {1, 2, 3, 5, 8})
  void shouldGiveMembersThatStartTogetherTheSeniorsModelAndDistinctRanks(int size) {
    fixture.links = (from, to, nowNs) -> new GroupLink(1e9, 1_000_000, 0.3);
    List<VirtualMember> members = new ArrayList<>();
    for (int machine = 0; machine < size; machine++) {
      members.add(
          fixture.start(
              new VirtualMember.Options(machine, DEFAULTS, any -> true, machine, 0),
              new float[] {1f + machine}));
    }

    fixture.awaitJoin(members);
    fixture.runFor(2);

    assertThat(members).map(GroupMembershipTest::level).containsOnly(1f);
    assertRanksAreDistinct(members);
  }

  @Test
  void shouldStartFromItsOwnModelWhenTheOnlyDonorDies() {
    VirtualMember donor = joined(0, 1);
    VirtualMember late = fixture.start(new VirtualMember.Options(1, DEFAULTS), new float[] {9});
    fixture.runUntil(() -> late.state().request().donor() == donor.id());

    donor.crash();
    fixture.awaitJoin(List.of(late));

    assertThat(level(late)).isEqualTo(9);
    assertThat(late.hasAdopted()).isFalse();
  }

  @Test
  void shouldCountALateJoinerFromTheGroupsProgressAndBoundItsLeadWhileThePeerLives() {
    VirtualMember first = training(0, STEP_NS);
    fixture.runUntil(() -> first.steps() == 100);
    fixture.stop(first);
    MemberSettings bounded = new MemberSettings(1, 4, 2, Float.SIZE, 3, false);

    VirtualMember late = fixture.join(new VirtualMember.Options(1, bounded), new float[1]);

    assertThat(late.progress()).isEqualTo(100);
    assertThat(late.shared().get(HeaderWord.STEP_LIMIT)).isEqualTo(3);
    first.crash();
    fixture.runFor(0.8);
    assertThat(late.shared().get(HeaderWord.STEP_LIMIT)).isEqualTo(Long.MAX_VALUE);
  }

  @ParameterizedTest(name = "listing all machines: {0}")
  @ValueSource(booleans = {true, false})
  void shouldGiveANewcomerTheModelThatWasTrainedOnAndNotThatOfTheMostSteps(boolean listsAll) {
    VirtualMember idle = training(0, STEP_NS / 10);
    VirtualMember slow = training(1, STEP_NS);
    fixture.runFor(10);
    fixture.stop(idle);
    fixture.runFor(15);

    // A donor that is drawn at random would be the idle member about five times.
    for (int time = 0; time < 10; time++) {
      float before = level(slow);
      IntPredicate isListed = listsAll ? any -> true : machine -> machine == 0;
      VirtualMember newcomer =
          fixture.join(new VirtualMember.Options(2, DEFAULTS, isListed, 0, 0), new float[1]);
      assertThat(level(newcomer)).isGreaterThanOrEqualTo(before);
      newcomer.leave();
      fixture.runFor(1);
    }
    assertThat(idle.steps()).isGreaterThan(slow.steps());
    assertThat(level(idle)).isLessThan(level(slow) - 100);
  }

  @Test
  void shouldLetANewcomerWaitForAPausedMemberUntilAnotherHasComeAsFar() {
    VirtualMember behind = training(0, STEP_NS);
    VirtualMember ahead = training(1, STEP_NS);
    fixture.runFor(2);
    fixture.stop(behind);
    fixture.runFor(10);
    fixture.stop(ahead);
    ahead.togglePause();
    fixture.runFor(1);

    VirtualMember newcomer = fixture.start(new VirtualMember.Options(2, DEFAULTS), new float[1]);
    fixture.runFor(20);
    assertThat(newcomer.hasJoined()).isFalse();

    fixture.train(behind, STEP_NS);
    fixture.awaitJoin(List.of(newcomer));
    assertThat(level(newcomer)).isGreaterThan(level(ahead) - 5);
  }

  @Test
  void shouldCopyTheGroupsModelWhenTheGroupIsFoundOnlyAfterTheFirstSearch() {
    VirtualMember trained = training(0, STEP_NS);
    fixture.runFor(10);
    fixture.stop(trained);
    fixture.links = (from, to, nowNs) -> CUT;
    VirtualMember newcomer =
        fixture.start(new VirtualMember.Options(1, GroupFixture.waitingFor(2)), new float[1]);
    fixture.runFor(20);

    fixture.links = (from, to, nowNs) -> FAST;
    fixture.awaitJoin(List.of(newcomer));

    assertThat(level(newcomer)).isEqualTo(level(trained)).isGreaterThan(90);
  }

  @Test
  void shouldNotAverageInANewcomerThatHasBegunAloneOutOfTheGroupsReach() {
    VirtualMember trained = training(0, STEP_NS);
    fixture.runFor(30);
    fixture.links = (from, to, nowNs) -> CUT;
    VirtualMember newcomer = training(1, STEP_NS);
    fixture.runFor(5);

    fixture.links = (from, to, nowNs) -> FAST;
    fixture.runFor(5);

    assertThat(level(trained)).isCloseTo(400, within(3f));
    assertThat(level(newcomer)).isCloseTo(400, within(3f));
  }

  @Test
  void shouldAverageTheModelsOfPartsThatMeetAfterEqualTraining() {
    fixture.links = (from, to, nowNs) -> from / 2 == to / 2 ? FAST : CUT;
    List<VirtualMember> members = List.of(joined(0, 1), joined(1, 0), joined(2, 11), joined(3, 0));
    members.forEach(member -> fixture.train(member, STEP_NS, parameters -> {}));
    fixture.runFor(10);

    fixture.links = (from, to, nowNs) -> FAST;
    fixture.runFor(30);

    assertRanksAreDistinct(members);
    assertThat(members).allSatisfy(member -> assertThat(level(member)).isCloseTo(6, within(1e-3f)));
  }

  @ParameterizedTest(name = "its node restarts meanwhile: {0}")
  @ValueSource(booleans = {false, true})
  void shouldCopyAModelAfterALongPause(boolean restarts) {
    VirtualMember evaluating = training(0, STEP_NS);
    VirtualMember other = training(1, STEP_NS);
    fixture.runFor(1);
    fixture.stop(evaluating);
    evaluating.togglePause();
    fixture.runFor(20);
    if (restarts) {
      evaluating.killNode();
      evaluating.startNode();
    }
    fixture.runFor(0.5);
    assertThat(evaluating.state().phase()).isEqualTo(Phase.CATCHING_UP);
    float before = level(other);

    evaluating.togglePause();
    fixture.train(evaluating, STEP_NS);
    fixture.runFor(2);

    assertThat(level(other)).isCloseTo(before + 20, within(3f));
    assertThat(level(evaluating)).isCloseTo(before + 20, within(3f));
  }

  @Test
  void shouldCopyAgainWhenTheTrainerPausesBeforeItHasTakenTheCopy() {
    VirtualMember evaluating = training(0, STEP_NS);
    VirtualMember other = training(1, STEP_NS);
    fixture.stop(evaluating);
    fixture.runFor(10);
    evaluating.step(() -> {}, evaluating::togglePause);
    fixture.runFor(20);
    float before = level(other);

    evaluating.togglePause();
    fixture.train(evaluating, STEP_NS);
    fixture.runFor(2);

    assertThat(level(other)).isCloseTo(before + 20, within(3f));
    assertThat(level(evaluating)).isCloseTo(before + 20, within(3f));
  }

  @Test
  void shouldLetARestartedNodeKeepItsModelItsSlotAndItsInbox() {
    List<VirtualMember> members = List.of(joined(0, 1), joined(1, 1));
    VirtualMember restarted = members.get(1);
    restarted.parameters()[0] = 5;
    members.forEach(member -> fixture.train(member, STEP_NS, parameters -> {}));
    fixture.runUntil(() -> hasMoves(restarted));
    members.forEach(fixture::stop);
    // A reply that is on its way would be lost with the node.
    fixture.runFor(1);

    restarted.killNode();
    restarted.startNode();
    fixture.runFor(1);
    members.forEach(member -> fixture.train(member, STEP_NS, parameters -> {}));
    fixture.runFor(10);

    assertThat(restarted.hasAdopted()).isFalse();
    assertThat(restarted.state().slot()).isOne();
    assertRanksAreDistinct(members);
    assertThat(members).allSatisfy(member -> assertThat(level(member)).isCloseTo(3, within(1e-3f)));
  }

  private static boolean hasMoves(VirtualMember member) {
    return member.shared().get(HeaderWord.INBOX_POSTED)
        > member.shared().get(HeaderWord.INBOX_DONE);
  }

  private VirtualMember joined(int machine, float level) {
    return fixture.join(new VirtualMember.Options(machine, DEFAULTS), new float[] {level});
  }

  private VirtualMember training(int machine, long stepNs) {
    VirtualMember member = joined(machine, 0);
    fixture.train(member, stepNs);
    return member;
  }

  private static float level(VirtualMember member) {
    return member.parameters()[0];
  }

  private static void assertRanksAreDistinct(List<VirtualMember> members) {
    long size = members.size();
    assertThat(members)
        .map(member -> member.shared().get(HeaderWord.RANK_SIZE))
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(0, members.size()).mapToObj(rank -> (long) rank << 32 | size).toList());
  }
}
