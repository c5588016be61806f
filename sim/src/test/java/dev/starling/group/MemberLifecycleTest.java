package dev.starling.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups in virtual time, in which a seeded half of all heartbeats is lost. */
class MemberLifecycleTest {
  private static final int WHOLE = Integer.MAX_VALUE;
  private static final int FIRST_BLOCK = SharedModel.BLOCK_LENGTH;
  private static final int ROUNDS_PER_TICK = 5;

  private RandomStream random = RandomStream.named(1, "group", 0);
  private long rounds;

  static IntStream seeds() {
    return IntStream.range(0, 20);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldGiveMembersThatStartTogetherTheSeniorsModelAndDistinctRanks(int seed) {
    random = RandomStream.named(seed, "group", 0);
    List<SimulatedMember> group = group(1, 1 + seed % 5);

    assertThat(group).allSatisfy(member -> assertThat(member.parameters).containsOnly(1));
    assertRanksAreDistinct(group);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldEndWithTheSameMeanOnAllMembersTimeAfterTime(int seed) {
    random = RandomStream.named(seed, "group", 0);
    List<SimulatedMember> group = group(1, 1 + seed % 5);
    for (int time = 1; time <= 3; time++) {
      for (int i = 0; i < group.size(); i++) {
        group.get(i).set(time * i);
        group.get(i).shared.add(HeaderWord.FINISH, 1);
      }
      run(group, () -> group.stream().allMatch(SimulatedMember::hasFinished));

      float[] first = group.get(0).parameters;
      assertThat(first[4_999]).isCloseTo(time * (group.size() - 1) / 2f, within(1e-5f));
      for (SimulatedMember member : group) {
        assertThat(member.parameters).isEqualTo(first);
        assertThat(member.shared.get(HeaderWord.CONSENSUS_SIZE)).isEqualTo(group.size());
      }
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldAgreeWhenAMemberDiesDuringTheConsensus(int seed) {
    random = RandomStream.named(seed, "group", 0);
    List<SimulatedMember> group = group(1, 4);
    for (SimulatedMember member : group) {
      member.set(member.learner.id());
      member.shared.add(HeaderWord.FINISH, 1);
    }
    run(group, random.nextInt(20));
    group.remove(random.nextInt(2));
    run(group, () -> group.stream().allMatch(SimulatedMember::hasFinished));

    assertThat(group).allSatisfy(m -> assertThat(m.parameters).isEqualTo(group.get(0).parameters));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldPassTheMeanOnWhenTheLeaderDiesAfterOneCopy(int seed) {
    random = RandomStream.named(seed, "group", 0);
    List<SimulatedMember> group = finishing(0, 4, 8, 12);
    SimulatedMember leader = group.get(0);
    leader.breaks.addAll(List.of(WHOLE, FIRST_BLOCK, FIRST_BLOCK));
    run(group, () -> group.stream().skip(1).anyMatch(m -> m.lifecycle.state().mean().size() > 0));

    group.remove(leader);
    run(group, () -> group.stream().allMatch(SimulatedMember::hasFinished));

    assertConsensus(group, 6, 4);
  }

  @Test
  void shouldNotMixABlockTwiceWhenATransferIsRepeated() {
    List<SimulatedMember> group = finishing(0, 3, 9);
    group.get(1).breaks.addAll(List.of(FIRST_BLOCK, 0, FIRST_BLOCK));
    group.get(2).breaks.add(FIRST_BLOCK);
    run(group, () -> group.stream().allMatch(SimulatedMember::hasFinished));

    assertConsensus(group, 4, 3);
  }

  @Test
  void shouldWeighEachBlockEquallyWhenAGiverDiesInMidTransfer() {
    List<SimulatedMember> group = finishing(0, 6, 6);
    group.forEach(member -> member.breaks.add(FIRST_BLOCK));
    run(group, () -> group.stream().anyMatch(member -> member.breaks.isEmpty()));

    group.removeIf(member -> member.breaks.isEmpty());
    run(group, () -> group.stream().allMatch(SimulatedMember::hasFinished));

    assertThat(group.get(1).parameters).isEqualTo(group.get(0).parameters);
    assertThat(group.get(0).parameters[0]).isCloseTo(4, within(1e-5f));
    assertThat(group.get(0).parameters[4_999]).isEqualTo(3);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldFinishWithoutAMemberThatGivesUpAtAnyTime(int seed) {
    random = RandomStream.named(seed, "group", 0);
    List<SimulatedMember> group = finishing(1, 2, 3, 4);
    run(group, seed);
    SimulatedMember impatient = group.get(random.nextInt(2));
    impatient.giveUp();
    List<SimulatedMember> rest = group.stream().filter(m -> !m.equals(impatient)).toList();
    run(group, () -> rest.stream().allMatch(SimulatedMember::hasFinished));

    assertThat(rest).allSatisfy(m -> assertThat(m.parameters).isEqualTo(rest.get(0).parameters));
  }

  @Test
  void shouldNotPassOffTheModelOfALeaderThatGaveUpAsTheMean() {
    List<SimulatedMember> group = finishing(0, 3, 9);
    SimulatedMember leader = group.get(0);
    leader.breaks.addAll(List.of(0, 0));
    run(group, leader.breaks::isEmpty);
    ModelRequest request = new ModelRequest(1, 1, leader.lifecycle.state().mean().id());
    assertThat(leader.lifecycle.holds(request)).isTrue();

    leader.giveUp();
    leader.set(100);

    assertThat(leader.lifecycle.holds(request)).isFalse();
    run(group, () -> group.get(1).hasFinished() && group.get(2).hasFinished());
    assertConsensus(group.subList(1, 3), 6, 2);
  }

  @Test
  void shouldAgreeWhenBothMembersGiveUpAndAskAgainOneAfterTheOther() {
    List<SimulatedMember> group = finishing(1, 3);
    group.forEach(SimulatedMember::giveUp);
    run(group, 20);

    group.get(0).finish();
    run(group, ROUNDS_PER_TICK);
    group.get(1).finish();
    run(group, () -> group.stream().allMatch(SimulatedMember::hasFinished));

    assertConsensus(group, 2, 2);
  }

  @Test
  void shouldReportNoConsensusWhenThePeersFinishedWhileTheNodeWasDown() {
    List<SimulatedMember> group = finishing(1, 3, 8);
    List<SimulatedMember> rest = group.subList(0, 2);
    run(rest, () -> rest.stream().allMatch(SimulatedMember::hasFinished));

    SimulatedMember restarted = group.get(2);
    restarted.startNode(0);
    restarted.roster.onFound(rest.stream().map(SimulatedMember::address).toList());
    run(group, restarted::hasFinished);

    assertConsensus(rest, 2, 2);
    assertThat(restarted.shared.get(HeaderWord.CONSENSUS_SIZE)).isZero();
  }

  @Test
  void shouldFinishWithAModelThatHasOneHugeValue() {
    List<SimulatedMember> group = group(1, 2);
    for (SimulatedMember member : group) {
      // Above the bound of 1e6 as the mean of a frame, and below it as the mean of the model.
      member.parameters[0] = 4e9f;
      member.reader.publish();
      member.finish();
    }
    run(group, () -> group.stream().allMatch(SimulatedMember::hasFinished));

    assertThat(group)
        .allSatisfy(m -> assertThat(m.shared.get(HeaderWord.CONSENSUS_SIZE)).isEqualTo(2));
  }

  @Test
  void shouldWaitAgainForAMemberThatStepsAfterGivingUp() {
    List<SimulatedMember> group = group(1, 2);
    group.get(0).finish();
    group.get(0).giveUp();
    run(group, 20);
    assertThat(group.get(0).lifecycle.phase()).isEqualTo(Phase.WITHDRAWN);

    group.get(0).step();
    run(group, 20);
    group.get(1).finish();
    run(group, 200);

    assertThat(group.get(1).hasFinished()).isFalse();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldReportNoModelsWhenAllHaveDiverged(int seed) {
    random = RandomStream.named(seed, "group", 0);
    List<SimulatedMember> group = finishing(Float.NaN, Float.NaN, Float.POSITIVE_INFINITY);
    run(group, () -> group.stream().allMatch(SimulatedMember::hasFinished));

    assertThat(group).allSatisfy(m -> assertThat(m.shared.get(HeaderWord.CONSENSUS_SIZE)).isZero());
  }

  @Test
  void shouldLeaveADivergedModelOutOfTheConsensus() {
    List<SimulatedMember> group = group(1, 3);
    group.get(0).set(Float.NaN);
    group.get(1).set(2);
    group.get(2).set(4);
    group.forEach(SimulatedMember::step);
    group.forEach(member -> member.shared.add(HeaderWord.FINISH, 1));
    run(group, () -> group.stream().allMatch(SimulatedMember::hasFinished));

    assertThat(group).allSatisfy(member -> assertThat(member.parameters).containsOnly(3));
    assertThat(group.get(0).lifecycle.state().isDiverged()).isFalse();
  }

  @ParameterizedTest(name = "member {0}")
  @ValueSource(ints = {0, 1})
  void shouldFinishWhenAModelHasDivergedWithoutAStep(int diverged) {
    List<SimulatedMember> group = group(1, 2);
    group.forEach(member -> member.lifecycle.checkModel());
    group.get(diverged).set(Float.NaN);
    group.forEach(member -> member.shared.add(HeaderWord.FINISH, 1));
    run(group, () -> group.stream().allMatch(SimulatedMember::hasFinished));

    assertThat(group).allSatisfy(member -> assertThat(member.parameters).containsOnly(1));
  }

  @Test
  void shouldCancelTheConsensusWhenTheTrainerStepsAgain() {
    List<SimulatedMember> group = group(1, 2);
    SimulatedMember member = group.get(0);
    member.shared.add(HeaderWord.FINISH, 1);
    run(group, 50);
    assertThat(member.lifecycle.phase()).isEqualTo(Phase.FINISHING);

    member.step();
    run(group, 1);

    assertThat(member.lifecycle.phase()).isEqualTo(Phase.TRAINING);
    assertThat(member.hasFinished()).isFalse();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void shouldMixTheModelsOfPartsThatMeet(int seed) {
    random = RandomStream.named(seed, "group", 0);
    List<SimulatedMember> group = group(1, 1 + seed % 3);
    List<SimulatedMember> other = group(11, 1 + seed % 4);
    group.addAll(other);
    run(group, 60);
    assertRanksAreDistinct(group);
    assertThat(other.get(0).parameters).as("no part adopts the other's model").containsOnly(11);

    other.get(0).step();
    other.get(0).push(group.get(0), WHOLE);
    run(group, 1);

    assertThat(group.get(0).parameters).containsOnly(6);
  }

  @Test
  void shouldRaiseVersionsOnlyWhenTheInboxIsApplied() {
    List<SimulatedMember> group = group(1, 3);
    SimulatedMember receiver = group.get(0);
    group.get(1).set(3);
    group.get(1).step();
    group.get(1).push(receiver, WHOLE);
    group.get(2).set(10);
    group.get(2).push(receiver, WHOLE);
    assertThat(receiver.learner.stepsOf(1)).isZero();
    assertThat(receiver.learner.parameters().get(0)).isEqualTo(1);

    receiver.reader.apply();
    receiver.learner.poll();

    assertThat(receiver.learner.stepsOf(1)).isOne();
    // As if mixed in turn: (1 + 3) / 2 = 2, then (2 + 10) / 2 = 6.
    assertThat(receiver.parameters[0]).isCloseTo(6, within(1e-6f));
    assertThat(receiver.parameters).containsOnly(receiver.parameters[0]);
  }

  @Test
  void shouldApplyTheWholeBlocksOfAPartialPushButNotItsVersions() {
    List<SimulatedMember> group = group(1, 2);
    SimulatedMember receiver = group.get(0);
    group.get(1).set(3);
    group.get(1).step();
    group.get(1).push(receiver, 4_500);
    run(group, 2);

    assertThat(receiver.parameters[SharedModel.BLOCK_LENGTH - 1]).isEqualTo(2);
    assertThat(receiver.parameters[SharedModel.BLOCK_LENGTH]).isEqualTo(1);
    assertThat(receiver.learner.stepsOf(1)).isZero();
  }

  @Test
  void shouldKeepNaNsOutEvenIfTheSenderDoesNotCheck() {
    List<SimulatedMember> group = group(1, 2);
    group.get(1).parameters[4_000] = Float.NaN;
    group.get(1).reader.publish();
    group.get(1).push(group.get(0), WHOLE);
    run(group, 2);

    assertThat(group.get(0).parameters).containsOnly(1);
    assertThat(group.get(0).learner.counters().get(LearnerCounter.FRAMES_INSANE)).isOne();
  }

  @Test
  void shouldLetARestartedNodeKeepItsModelItsSlotAndItsInbox() {
    List<SimulatedMember> group = group(1, 3);
    SimulatedMember member = group.get(1);
    member.set(5);
    group.get(0).push(member, WHOLE);

    member.startNode(0);
    member.roster.onFound(List.of());
    run(group, 30);

    assertThat(member.parameters).containsOnly(3);
    assertThat(member.learner.id()).isOne();
    assertRanksAreDistinct(group);
    member.push(group.get(2), WHOLE);
    run(group, 1);
    assertThat(group.get(2).parameters).containsOnly(2);
  }

  @Test
  void shouldCountALateJoinerFromTheGroupsProgressAndBoundItsLeadWhileThePeerLives() {
    List<SimulatedMember> group = group(1, 1);
    group.get(0).shared.set(HeaderWord.STEPS, 100);
    SimulatedMember late = new SimulatedMember(2, 9, random);
    late.startNode(3);
    late.roster.onFound(List.of(group.get(0).address()));
    group.add(late);
    run(group, () -> late.lifecycle.phase().hasModel());

    assertThat(late.parameters).containsOnly(1);
    assertThat(late.shared.getDouble(HeaderWord.PROGRESS)).isEqualTo(100);
    assertThat(late.shared.get(HeaderWord.STEP_LIMIT)).isEqualTo(3);

    // Three ticks are 0.75 s.
    run(List.of(late), 3 * ROUNDS_PER_TICK);
    assertThat(late.shared.get(HeaderWord.STEP_LIMIT)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void shouldStartFromItsOwnModelWhenTheOnlyGiverDies() {
    List<SimulatedMember> group = group(1, 1);
    SimulatedMember late = new SimulatedMember(2, 9, random);
    late.roster.onFound(List.of(group.get(0).address()));
    late.roster.onHeartbeat(group.get(0).heartbeat());

    run(List.of(late), () -> late.lifecycle.phase().hasModel());

    assertThat(late.parameters).containsOnly(9);
    assertThat(late.lifecycle.hasAdopted()).isFalse();
  }

  /** Starts members with the ids and parameter values from {@code first} on, and lets them join. */
  private List<SimulatedMember> group(int first, int size) {
    List<SimulatedMember> group = new ArrayList<>();
    for (int id = first; id < first + size; id++) {
      group.add(new SimulatedMember(id, id, random));
    }
    List<String> addresses = group.stream().map(SimulatedMember::address).toList();
    group.forEach(member -> member.roster.onFound(addresses));
    run(group, () -> group.stream().allMatch(member -> member.lifecycle.phase().hasModel()));
    run(group, 30);
    return group;
  }

  /** Returns members with these parameter values, whose trainers have just called finish. */
  private List<SimulatedMember> finishing(float... values) {
    List<SimulatedMember> group = group(1, values.length);
    for (int i = 0; i < values.length; i++) {
      group.get(i).set(values[i]);
      group.get(i).finish();
    }
    return group;
  }

  private static void assertConsensus(List<SimulatedMember> group, float mean, int size) {
    float[] first = group.get(0).parameters;
    assertThat(first[0]).isCloseTo(mean, within(1e-5f));
    for (SimulatedMember member : group) {
      assertThat(member.parameters).containsOnly(first[0]);
      assertThat(member.shared.get(HeaderWord.CONSENSUS_SIZE)).isEqualTo(size);
    }
  }

  private void run(List<SimulatedMember> group, BooleanSupplier isDone) {
    for (int left = 2_000; !isDone.getAsBoolean(); left--) {
      assertThat(left).as("rounds left").isPositive();
      run(group, 1);
    }
  }

  private void run(List<SimulatedMember> group, int count) {
    for (int round = 0; round < count; round++) {
      long nowNs = ++rounds * Roster.TICK.toNanos() / ROUNDS_PER_TICK;
      for (SimulatedMember member : group) {
        if (rounds % ROUNDS_PER_TICK == 0) {
          member.roster.onTick();
        }
        member.reader.apply();
        member.cycle(nowNs);
        for (SimulatedMember other : group) {
          if (random.nextInt(2) == 0) {
            other.roster.onHeartbeat(member.heartbeat());
          }
          member.answer(other);
        }
      }
    }
  }

  private static void assertRanksAreDistinct(List<SimulatedMember> group) {
    assertThat(group.stream().map(member -> member.shared.get(HeaderWord.RANK_SIZE)))
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(0, group.size()).mapToObj(r -> (long) r << 32 | group.size()).toList());
  }
}
