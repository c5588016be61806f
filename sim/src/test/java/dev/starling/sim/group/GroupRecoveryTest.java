package dev.starling.sim.group;

import static dev.starling.sim.group.GroupFixture.CUT;
import static dev.starling.sim.group.GroupFixture.DEFAULTS;
import static dev.starling.sim.group.GroupFixture.FAST;
import static dev.starling.sim.group.GroupFixture.STEP_NS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.group.Mean;
import dev.starling.learning.external.HeaderWord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The progress, the saver and the end of a group whose members die and restart. A step adds 1 to
 * the one parameter, so the mean of the models is the training that they hold.
 */
class GroupRecoveryTest {
  private final GroupFixture fixture = new GroupFixture(1);

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void shouldGiveTheExactMeanOfTheStepsWhileNobodyComesOrGoes() {
    List<VirtualMember> members = training(STEP_NS, 2 * STEP_NS, 7 * STEP_NS);
    fixture.runFor(20);
    members.forEach(fixture::stop);
    fixture.runFor(1);

    double mean = members.stream().mapToLong(VirtualMember::steps).average().orElseThrow();
    assertThat(members).map(VirtualMember::progress).containsOnly(mean);
  }

  @ParameterizedTest(name = "member {0} leaves")
  @ValueSource(ints = {0, 2})
  void shouldFollowTheModelWhenTheFastestOrTheSlowestLeavesAndReturns(int leaving) {
    List<VirtualMember> members = training(STEP_NS, 2 * STEP_NS, 4 * STEP_NS);
    VirtualMember staying = members.get(1);
    fixture.runFor(60);

    members.get(leaving).leave();
    fixture.runFor(10);
    assertThat(staying.progress()).isCloseTo(staying.parameters()[0], within(6.0));

    VirtualMember restarted = restart(leaving);
    fixture.awaitJoin(List.of(restarted));
    assertThat(restarted.progress()).isCloseTo(staying.progress(), within(2.0));
    fixture.train(restarted, STEP_NS);
    fixture.runFor(10);
    assertThat(staying.progress()).isCloseTo(staying.parameters()[0], within(8.0));
  }

  @Test
  void shouldGiveANewcomerTheProgressOfAGroupThatCountsAMemberWhichItCannotHear() {
    List<VirtualMember> members = new ArrayList<>();
    for (int machine = 0; machine < 3; machine++) {
      members.add(fixture.join(new VirtualMember.Options(machine, DEFAULTS), new float[1]));
    }
    members.remove(1).leave();
    fixture.train(members.get(0), STEP_NS);
    fixture.train(members.get(1), 8 * STEP_NS);
    fixture.runFor(60);
    members.forEach(fixture::stop);
    fixture.runFor(1);
    double before = members.get(0).progress();
    fixture.links = (from, to, nowNs) -> from + to == 3 ? CUT : FAST;

    VirtualMember restarted = restart(1);
    fixture.awaitJoin(List.of(restarted));
    members.get(1).crash();
    fixture.runFor(10);

    assertThat(List.of(restarted, members.get(0)))
        .map(VirtualMember::progress)
        .containsOnly(before);
  }

  @Test
  void shouldKeepTheProgressThroughARestartOfTheOnlyNode() {
    List<VirtualMember> members = training(STEP_NS, 4 * STEP_NS);
    VirtualMember staying = members.get(0);
    fixture.runFor(20);
    members.get(1).leave();
    fixture.runFor(1);
    double before = staying.progress();

    staying.killNode();
    fixture.runFor(2);
    staying.startNode();
    fixture.runFor(1);

    assertThat(staying.progress()).isCloseTo(before + 30, within(1.0));
  }

  @Test
  void shouldAgreeOnTheProgressOfTheMoreAdvancedPartAfterASplit() {
    List<VirtualMember> members = training(STEP_NS, 4 * STEP_NS);
    fixture.links = (from, to, nowNs) -> CUT;
    fixture.runFor(30);
    members.forEach(fixture::stop);
    fixture.runFor(1);
    double advanced = members.get(0).progress();

    fixture.links = (from, to, nowNs) -> FAST;
    fixture.runFor(5);

    assertThat(members).map(VirtualMember::progress).containsOnly(advanced);
  }

  @Test
  void shouldHandTheSavingOnWithinASecondAndNotBackToARestartedMember() {
    List<VirtualMember> members = training(STEP_NS, STEP_NS, STEP_NS);
    fixture.runFor(1);
    assertThat(members).filteredOn(each -> each.shared().isSaver()).hasSize(1);

    VirtualMember dead =
        members.stream().filter(each -> each.shared().isSaver()).findFirst().orElseThrow();
    int machine = members.indexOf(dead);
    members.remove(machine).crash();
    fixture.runFor(1);
    assertThat(members).filteredOn(each -> each.shared().isSaver()).hasSize(1);

    VirtualMember restarted = restart(machine);
    fixture.awaitJoin(List.of(restarted));
    assertThat(restarted.shared().isSaver()).isFalse();
  }

  @Test
  void shouldLetOneSurvivorSaveWhenTheSaverDiesWhileItHoldsTheMean() {
    List<VirtualMember> members = training(STEP_NS, STEP_NS, STEP_NS);
    fixture.runFor(1);
    VirtualMember saver =
        members.stream().filter(each -> each.shared().isSaver()).findFirst().orElseThrow();
    members.forEach(fixture::finish);
    fixture.runUntil(() -> !saver.state().mean().equals(Mean.NONE));

    saver.crash();
    members.remove(saver);
    fixture.awaitFinish(members);

    assertThat(members).filteredOn(each -> each.shared().isSaver()).hasSize(1);
  }

  @ParameterizedTest(name = "the others train on: {0}")
  @ValueSource(booleans = {false, true})
  void shouldLetARestartedMemberWaitUntilThoseThatHaveFinishedLeaveOrTrainOn(boolean trainsOn) {
    List<VirtualMember> members = finished();
    VirtualMember restarted = restart(2);
    fixture.runFor(20);
    assertThat(restarted.hasJoined() || restarted.hasMissedEnd()).isFalse();

    members.forEach(trainsOn ? member -> fixture.train(member, STEP_NS) : VirtualMember::leave);
    fixture.awaitJoin(List.of(restarted));

    assertThat(restarted.hasJoined()).isEqualTo(trainsOn);
    assertThat(restarted.hasMissedEnd()).isNotEqualTo(trainsOn);
  }

  @Test
  void shouldLetANewJobTrainUnderTheNameOfOneThatHasEnded() {
    List<VirtualMember> members = finished();
    VirtualMember late = restart(2);
    fixture.runFor(1);
    members.forEach(VirtualMember::leave);
    fixture.runUntil(late::hasMissedEnd);
    late.leave();

    VirtualMember fresh = fixture.join(new VirtualMember.Options(0, DEFAULTS), new float[1]);

    assertThat(fresh.hasJoined()).isTrue();
    assertThat(fresh.progress()).isZero();
    assertThat(fresh.parameters()).containsExactly(0);
  }

  @Test
  void shouldNameTheMembersForWhichAConsensusWaits() {
    List<VirtualMember> members = training(STEP_NS, STEP_NS, STEP_NS);
    fixture.runUntil(() -> members.get(2).steps() == 5);
    fixture.stop(members.get(2));

    members.subList(0, 2).forEach(fixture::finish);
    fixture.runFor(1);

    assertThat(members.get(0).shared().awaited()).isEqualTo("machine-2 at its step 5");
  }

  @Test
  void shouldPassOnTheMetricsAndFirstGradientsOfTheLivePeers() {
    List<VirtualMember> members = training(STEP_NS, STEP_NS, STEP_NS);
    for (int i = 0; i < 3; i++) {
      members.get(i).shared().header().putDouble(65 * Long.BYTES, 10.0 * i);
      members.get(i).shared().header().putLong(64 * Long.BYTES, 77);
      members.get(i).shared().set(HeaderWord.FINGERPRINT, 1 + i % 2);
    }
    fixture.runFor(1);
    assertThat(firstMetric(members.get(0))).containsExactly(77L, 15.0, 2L);
    assertThat(members)
        .map(each -> each.shared().get(HeaderWord.TWINS))
        .containsExactly(1L, 0L, 1L);

    members.get(1).leave();
    fixture.runFor(1);

    assertThat(firstMetric(members.get(0))).containsExactly(77L, 20.0, 1L);
  }

  /** Reads the words as a client in another language would. */
  private static List<Object> firstMetric(VirtualMember member) {
    return List.of(
        member.shared().header().getLong(128 * Long.BYTES),
        member.shared().header().getDouble(129 * Long.BYTES),
        member.shared().header().getLong(130 * Long.BYTES));
  }

  private List<VirtualMember> finished() {
    List<VirtualMember> members = training(STEP_NS, STEP_NS);
    fixture.runFor(5);
    members.forEach(fixture::finish);
    fixture.awaitFinish(members);
    return members;
  }

  /** Starts one member per length of a step. They wait for each other. */
  private List<VirtualMember> training(long... stepsNs) {
    List<VirtualMember> members = new ArrayList<>();
    for (int machine = 0; machine < stepsNs.length; machine++) {
      members.add(
          fixture.start(
              new VirtualMember.Options(machine, GroupFixture.waitingFor(stepsNs.length)),
              new float[1]));
    }
    fixture.awaitJoin(members);
    for (int i = 0; i < stepsNs.length; i++) {
      fixture.train(members.get(i), stepsNs[i]);
    }
    return members;
  }

  private VirtualMember restart(int machine) {
    VirtualMember member =
        fixture.start(new VirtualMember.Options(machine, DEFAULTS), new float[1]);
    member.shared().set(HeaderWord.RESTARTED, 1);
    return member;
  }
}
