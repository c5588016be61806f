package dev.starling.sim.group;

import static dev.starling.sim.group.GroupFixture.CUT;
import static dev.starling.sim.group.GroupFixture.FAST;
import static dev.starling.sim.group.GroupFixture.STEP_NS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.group.Phase;
import dev.starling.learning.external.HeaderWord;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members that start from checkpoints. A model's first parameter counts its steps, and the second
 * names the machine on which it began.
 */
class ResumedGroupTest {
  private final GroupFixture fixture = new GroupFixture(1);

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest(name = "min-members {0}")
  @ValueSource(ints = {1, 4})
  void shouldStartFromTheMostAdvancedCheckpointAndTheSeniorsOnATie(int minMembers) {
    List<VirtualMember> members =
        List.of(
            start(0, minMembers, 0),
            start(1, minMembers, 200),
            start(2, minMembers, 300),
            start(3, minMembers, 300));

    fixture.awaitJoin(members);

    for (VirtualMember member : members) {
      assertThat(member.parameters()).containsExactly(300, 2);
      assertThat(member.progress()).isEqualTo(300);
    }
    assertThat(members).map(VirtualMember::hasAdopted).containsExactly(true, true, false, true);
  }

  @Test
  void shouldGiveTheCheckpointToAFreshMemberThatStillWaitsForItsPeer() {
    VirtualMember fresh = start(0, 2, 0);
    fixture.runFor(10);
    VirtualMember resumed = start(1, 2, 300);

    fixture.awaitJoin(List.of(fresh, resumed));

    assertThat(fresh.parameters()).containsExactly(300, 1);
    assertThat(fresh.progress()).isEqualTo(300);
  }

  @Test
  void shouldGiveANewcomerFromACheckpointTheModelAndProgressOfARunningGroup() {
    VirtualMember running = joined(0, 300);
    fixture.train(running, STEP_NS);
    fixture.runFor(10);

    VirtualMember newcomer = joined(1, 350);

    assertThat(newcomer.parameters()).containsExactly(new float[] {400, 0}, within(1f));
    assertThat(newcomer.parameters()[1]).isZero();
    assertThat(newcomer.progress()).isCloseTo(400, within(3.0));
  }

  @Test
  void shouldLetFreshMembersThatTrainCatchUpWithALateCheckpoint() {
    List<VirtualMember> fresh = List.of(joined(0, 0), joined(1, 0));
    fresh.forEach(member -> fixture.train(member, STEP_NS));
    fixture.runFor(5);

    VirtualMember resumed = joined(2, 300);
    assertThat(resumed.progress()).isEqualTo(300);
    fixture.train(resumed, STEP_NS);
    fixture.runFor(5);

    for (VirtualMember member : List.of(fresh.get(0), fresh.get(1), resumed)) {
      assertThat(member.parameters()[0]).isCloseTo(350, within(4f));
      assertThat(member.parameters()[1]).isEqualTo(2);
      assertThat(member.progress()).isCloseTo(350, within(4.0));
    }
  }

  @ParameterizedTest(name = "nodes restart: {0}")
  @ValueSource(booleans = {false, true})
  void shouldKeepTheCheckpointBesideAnIdleFreshMemberAndFinishWithIt(boolean restarts) {
    VirtualMember idle = joined(0, 0);
    VirtualMember resumed = joined(1, 300);
    List<VirtualMember> both = List.of(idle, resumed);
    if (restarts) {
      both.forEach(VirtualMember::killNode);
      both.forEach(VirtualMember::startNode);
    }
    fixture.runFor(5);
    assertThat(resumed.progress()).isEqualTo(300);

    both.forEach(fixture::finish);
    fixture.awaitFinish(both);

    assertThat(both).allSatisfy(member -> assertThat(member.parameters()).containsExactly(300, 1));
    assertThat(idle.progress()).isEqualTo(300);
  }

  @Test
  void shouldLetAMemberThatWaitsForTheConsensusCatchUp() {
    VirtualMember early = joined(0, 0);
    VirtualMember late = joined(1, 0);
    fixture.finish(early);
    fixture.runUntil(() -> early.state().phase() == Phase.FINISHING);
    VirtualMember resumed = joined(2, 300);

    fixture.finish(late);
    fixture.finish(resumed);
    fixture.awaitFinish(List.of(early, late, resumed));

    assertThat(early.parameters()).containsExactly(300, 2);
    assertThat(fixture.sizeOf(early)).isEqualTo(3);
  }

  @Test
  void shouldNotSetAGroupBackToACheckpointThatWasResumedOutOfItsReach() {
    VirtualMember running = joined(0, 0);
    fixture.train(running, STEP_NS);
    fixture.runFor(30);
    fixture.links = (from, to, nowNs) -> CUT;
    VirtualMember resumed = joined(1, 100);
    fixture.train(resumed, STEP_NS);
    fixture.runFor(5);

    fixture.links = (from, to, nowNs) -> FAST;
    fixture.runFor(5);

    assertThat(resumed.parameters()[0]).isCloseTo(400, within(4f));
    assertThat(running.parameters()[1]).isZero();
  }

  @Test
  void shouldContinueFromAProgressThatIsRestoredAfterTheJoin() {
    List<VirtualMember> members = List.of(joined(0, 0), joined(1, 0));

    for (VirtualMember member : members) {
      member.shared().set(HeaderWord.RESUMED_PROGRESS, 300);
      fixture.runFor(0.5);
      assertThat(member.progress()).isEqualTo(300);
    }
    members.forEach(member -> fixture.train(member, STEP_NS));
    fixture.runFor(5);

    assertThat(members.get(0).progress()).isCloseTo(350, within(2.0));
    assertThat(joined(2, 0).progress()).isCloseTo(350, within(3.0));
  }

  /** Members on lower machines are senior. */
  private VirtualMember start(int machine, int minMembers, long steps) {
    return fixture.start(
        new VirtualMember.Options(
            machine, GroupFixture.waitingFor(minMembers), other -> true, machine, steps),
        new float[] {(float) steps, (float) machine});
  }

  private VirtualMember joined(int machine, long steps) {
    VirtualMember member = start(machine, 1, steps);
    fixture.awaitJoin(List.of(member));
    return member;
  }
}
