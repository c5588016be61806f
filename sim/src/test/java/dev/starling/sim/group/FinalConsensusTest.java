package dev.starling.sim.group;

import static dev.starling.sim.group.GroupFixture.CUT;
import static dev.starling.sim.group.GroupFixture.DEFAULTS;
import static dev.starling.sim.group.GroupFixture.filled;
import static dev.starling.sim.group.GroupSchedule.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.group.Mean;
import dev.starling.group.Phase;
import dev.starling.learning.external.HeaderWord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The final consensus of members that make no steps, so that its result is known. */
class FinalConsensusTest {
  /** Two blocks, which travel as three frames. */
  private static final int LENGTH = 5_000;

  /** Breaks off most transfers, each of which is repeated after 5 s. */
  private static final GroupLink LOSSY = new GroupLink(1e9, 1_000_000, 0.2);

  /** A frame takes 0.1 s. */
  private static final GroupLink SLOW = new GroupLink(1e6, 1_000_000, 0);

  private GroupFixture fixture;

  static IntStream seeds() {
    return IntStream.range(0, 10);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldEndWithTheExactMeanTimeAfterTimeAlthoughTransfersBreakOff(int seed) {
    List<VirtualMember> members = group(seed, LOSSY, 1 + seed % 5);

    for (int time = 1; time <= 3; time++) {
      for (int i = 0; i < members.size(); i++) {
        Arrays.fill(members.get(i).parameters(), (float) time * i);
        fixture.finish(members.get(i));
      }

      assertConsensus(members, time * (members.size() - 1) / 2f, members.size());
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldAgreeWhenAMemberDiesAtAnyTime(int seed) {
    List<VirtualMember> members = finishing(seed, SLOW, 0, 1, 2, 3);
    fixture.runFor(0.17 * seed);

    members.remove(seed % 2).crash();

    assertAgreement(members);
  }

  @Test
  void shouldPassTheMeanOnWhenTheLeaderDiesAfterOneCopy() {
    List<VirtualMember> members = finishing(1, SLOW, 0, 4, 8, 12);
    fixture.runUntil(() -> holdsMean(members.get(0)));
    fixture.links = (from, to, nowNs) -> from == 0 && to > 1 ? CUT : SLOW;
    fixture.runUntil(() -> holdsMean(members.get(1)));

    members.remove(0).crash();

    assertConsensus(members, 6, 4);
  }

  @Test
  void shouldWeighEachBlockEquallyWhenADonorDiesInMidTransfer() {
    List<VirtualMember> members = group(1, SLOW, 3);
    long before = members.get(1).shared().get(HeaderWord.BYTES_SENT);
    finish(members, 0, 6, 6);
    fixture.runUntil(() -> members.get(0).state().request().donor() == members.get(1).id());
    long firstBlockBytes = 2L * VirtualStreams.MAX_FRAME_LENGTH * Float.BYTES;
    fixture.runUntil(
        () -> members.get(1).shared().get(HeaderWord.BYTES_SENT) - before > firstBlockBytes);

    members.remove(1).crash();

    assertAgreement(members);
    assertThat(members.get(0).parameters()[0]).isCloseTo(4, within(1e-5f));
    assertThat(members.get(0).parameters()[LENGTH - 1]).isEqualTo(3);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldFinishWithoutAMemberThatGivesUpAtAnyTime(int seed) {
    List<VirtualMember> members = group(seed, SLOW, 4);
    VirtualMember impatient = members.remove(seed % 2);

    fixture.finish(impatient, seed * SECOND / 6);
    finish(members, 2, 3, 4);

    assertAgreement(members);
    assertThat(fixture.sizeOf(impatient)).isEqualTo(VirtualMember.TIMED_OUT);
  }

  @Test
  void shouldNotPassOffTheModelOfALeaderThatGaveUpAsTheMean() {
    List<VirtualMember> members = finishing(1, SLOW, 0, 3, 9);
    VirtualMember leader = members.remove(0);
    fixture.runUntil(() -> holdsMean(leader));

    leader.shared().set(HeaderWord.WITHDRAWN, leader.shared().get(HeaderWord.FINISH));
    Arrays.fill(leader.parameters(), 100);

    assertConsensus(members, 6, 2);
  }

  @Test
  void shouldAgreeWhenBothMembersGiveUpAndAskAgainOneAfterTheOther() {
    List<VirtualMember> members = group(1, SLOW, 2);
    members.forEach(member -> fixture.finish(member, 0));
    fixture.runFor(1);

    finish(members.subList(0, 1), 1);
    fixture.runFor(0.25);
    finish(members.subList(1, 2), 3);

    assertConsensus(members, 2, 2);
  }

  @Test
  void shouldReportNoConsensusWhenThePeersFinishedWhileTheNodeWasDown() {
    List<VirtualMember> members = finishing(1, SLOW, 1, 3, 8);
    VirtualMember restarted = members.remove(2);
    restarted.killNode();
    assertConsensus(members, 2, 2);

    restarted.startNode();
    fixture.awaitFinish(List.of(restarted));

    assertThat(fixture.sizeOf(restarted)).isZero();
  }

  @Test
  void shouldFollowPeersThatTrainOnAfterAMeanWhichItCouldNotCopy() {
    List<VirtualMember> members = finishing(1, SLOW, 1, 3);
    VirtualMember leader = members.get(0);
    VirtualMember left = members.get(1);
    fixture.runUntil(() -> left.state().request().mean() != 0);
    leader.step(() -> {}, () -> {});
    fixture.train(leader, GroupFixture.STEP_NS);
    fixture.runFor(60);
    float level = leader.parameters()[0];

    fixture.finish(leader);

    assertAgreement(members);
    assertThat(leader.parameters()[0]).isCloseTo(level, within(10f));
  }

  @Test
  void shouldTakePartInASecondConsensusAfterItsNodeHasRestarted() {
    List<VirtualMember> members = finishing(1, SLOW, 1, 3);
    assertConsensus(members, 2, 2);

    finish(members.subList(0, 1), 5);
    members.get(0).killNode();
    members.get(0).startNode();
    fixture.runFor(5);
    finish(members.subList(1, 2), 7);

    assertConsensus(members, 6, 2);
  }

  @Test
  void shouldFinishWithAModelThatHasOneHugeValue() {
    List<VirtualMember> members = group(1, SLOW, 2);
    for (VirtualMember member : members) {
      // Above the bound of 1e6 as the mean of a frame, and below it as the mean of the model.
      member.parameters()[0] = 4e9f;
      fixture.finish(member);
    }

    fixture.awaitFinish(members);

    assertThat(members).map(fixture::sizeOf).containsOnly(2);
  }

  @Test
  void shouldWaitAgainForAMemberThatStepsAfterGivingUp() {
    List<VirtualMember> members = group(1, SLOW, 2);
    fixture.finish(members.get(0), SECOND);
    fixture.runFor(2);
    assertThat(members.get(0).state().phase()).isEqualTo(Phase.WITHDRAWN);

    members.get(0).step(() -> {}, () -> {});
    fixture.runFor(1);
    fixture.finish(members.get(1));
    fixture.runFor(10);

    assertThat(fixture.sizeOf(members.get(1))).isNull();
  }

  @Test
  void shouldCancelTheRequestWhenTheTrainerStepsAgain() {
    VirtualMember member = group(1, SLOW, 2).get(0);
    fixture.finish(member);
    fixture.runFor(1);
    assertThat(member.state().phase()).isEqualTo(Phase.FINISHING);

    member.step(() -> {}, () -> {});
    fixture.runFor(0.1);

    assertThat(member.state().phase()).isEqualTo(Phase.TRAINING);
    assertThat(member.shared().get(HeaderWord.FINISHED)).isZero();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldReportNoModelsWhenAllHaveDiverged(int seed) {
    List<VirtualMember> members =
        finishing(seed, LOSSY, Float.NaN, Float.NaN, Float.POSITIVE_INFINITY);

    fixture.awaitFinish(members);

    assertThat(members).map(fixture::sizeOf).containsOnly(0);
  }

  @ParameterizedTest(name = "member {0}")
  @ValueSource(ints = {0, 1, 2})
  void shouldLeaveADivergedModelOutAndReplaceIt(int diverged) {
    float[] values = {2, 2, 2};
    values[diverged] = Float.NaN;
    values[(diverged + 1) % 3] = 4;

    List<VirtualMember> members = finishing(1, SLOW, values);

    assertConsensus(members, 3, 2);
    assertThat(members.get(diverged).state().isDiverged()).isFalse();
  }

  @ParameterizedTest(name = "member {0}")
  @ValueSource(ints = {0, 1})
  void shouldGiveTheOnlyHealthyTrainerTheModelThatItsDivergedPeerCopies(int healthy) {
    List<VirtualMember> members = group(1, SLOW, 2);
    finish(List.of(members.get(healthy)), 3);
    fixture.runFor(1);
    // The mirror holds 3. A trainer with 16-bit weights differs from its mirror by such a rounding.
    members.get(healthy).parameters()[LENGTH - 1] += 0x1p-6f;

    finish(List.of(members.get(1 - healthy)), Float.NaN);

    assertConsensus(members, 3, 1);
  }

  /** Returns members in the order of their slots. */
  private List<VirtualMember> group(long seed, GroupLink link, int size) {
    fixture = new GroupFixture(seed);
    List<VirtualMember> members = new ArrayList<>();
    for (int machine = 0; machine < size; machine++) {
      members.add(fixture.join(new VirtualMember.Options(machine, DEFAULTS), filled(LENGTH, 1)));
    }
    fixture.runFor(1);
    fixture.links = (from, to, nowNs) -> link;
    return members;
  }

  private List<VirtualMember> finishing(long seed, GroupLink link, float... values) {
    List<VirtualMember> members = group(seed, link, values.length);
    finish(members, values);
    return members;
  }

  private void finish(List<VirtualMember> members, float... values) {
    for (int i = 0; i < values.length; i++) {
      Arrays.fill(members.get(i).parameters(), values[i]);
      fixture.finish(members.get(i));
    }
  }

  private static boolean holdsMean(VirtualMember member) {
    return !member.state().mean().equals(Mean.NONE);
  }

  private void assertAgreement(List<VirtualMember> members) {
    fixture.awaitFinish(members);
    for (VirtualMember member : members) {
      assertThat(fixture.sizeOf(member)).isGreaterThanOrEqualTo(members.size());
      assertThat(member.parameters()).isEqualTo(members.get(0).parameters());
    }
  }

  private void assertConsensus(List<VirtualMember> members, float mean, int size) {
    fixture.awaitFinish(members);
    float first = members.get(0).parameters()[0];
    assertThat(first).isCloseTo(mean, within(1e-5f));
    for (VirtualMember member : members) {
      assertThat(member.parameters()).isEqualTo(filled(LENGTH, first));
      assertThat(fixture.sizeOf(member)).isEqualTo(size);
    }
  }
}
