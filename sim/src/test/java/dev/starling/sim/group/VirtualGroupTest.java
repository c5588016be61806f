package dev.starling.sim.group;

import static dev.starling.sim.group.GroupSchedule.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.group.MemberSettings;
import dev.starling.learning.external.HeaderWord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Situations that once went wrong. A step adds 1 to a model of one parameter. */
class VirtualGroupTest {
  private static final long FAST_NS = SECOND / 100;
  private static final long SLOW_NS = SECOND / 10;
  private static final IntPredicate EVERYWHERE = machine -> true;

  private final Set<VirtualMember> stopped = new HashSet<>();

  /** The machine that no other can reach; −1 for none. */
  private int cutOff = -1;

  private final VirtualGroup group =
      new VirtualGroup(
          3,
          (from, to, nowNs) ->
              new GroupLink(1e9, 1_000_000, from == cutOff || to == cutOff ? 1 : 0),
          1);

  @AfterEach
  void close() {
    group.close();
  }

  @ParameterizedTest(name = "listing all machines: {0}")
  @ValueSource(booleans = {true, false})
  void shouldGiveANewcomerTheModelThatWasTrainedOnAndNotThatOfTheMostSteps(boolean listsAll) {
    VirtualMember idle = training(0, FAST_NS);
    VirtualMember slow = training(1, SLOW_NS);
    runFor(10);
    stopped.add(idle);
    runFor(10);

    // A donor that is drawn at random would be the idle member about five times.
    for (int time = 0; time < 10; time++) {
      float before = level(slow);
      VirtualMember newcomer = joined(2, 1, listsAll ? EVERYWHERE : machine -> machine == 0);
      assertThat(level(newcomer)).isGreaterThanOrEqualTo(before);
      newcomer.leave();
      runFor(1);
    }
    assertThat(idle.steps()).isGreaterThan(slow.steps());
    assertThat(level(idle)).isLessThan(level(slow) - 100);
  }

  @Test
  void shouldLetANewcomerWaitForAPausedMemberUntilAnotherHasCaughtUp() {
    VirtualMember behind = training(0, SLOW_NS);
    VirtualMember ahead = training(1, SLOW_NS);
    runFor(2);
    stopped.add(behind);
    runFor(10);
    stopped.add(ahead);
    runFor(1);
    ahead.togglePause();

    VirtualMember newcomer = start(2, 1, EVERYWHERE);
    newcomer.join(VirtualMember.NO_TIMEOUT, () -> {});
    runFor(20);
    assertThat(newcomer.hasJoined()).isFalse();

    stopped.remove(behind);
    train(behind, SLOW_NS);
    runFor(1);
    assertThat(newcomer.hasJoined()).isTrue();
    assertThat(level(newcomer)).isGreaterThan(level(ahead) - 5);
  }

  @Test
  void shouldCopyTheGroupsModelWhenTheGroupIsFoundOnlyAfterTheFirstSearch() {
    VirtualMember trained = training(0, SLOW_NS);
    runFor(10);
    stopped.add(trained);
    cutOff = 1;
    group.after(20 * SECOND, () -> cutOff = -1);

    VirtualMember newcomer = joined(1, 2, EVERYWHERE);

    assertThat(level(newcomer)).isEqualTo(level(trained)).isGreaterThan(90);
  }

  @Test
  void shouldNotPushAnOldModelWhenALongPauseEnds() {
    VirtualMember evaluating = joined(0, 1, EVERYWHERE);
    VirtualMember other = training(1, SLOW_NS);
    runFor(1);
    evaluating.step(() -> {}, evaluating::togglePause);
    runFor(20);
    float before = level(other);

    evaluating.togglePause();
    runFor(1);

    assertThat(level(other)).isGreaterThan(before);
  }

  @Test
  void shouldKeepPushingWhenAPauseFollowsEachStep() {
    VirtualMember pausing = joined(0, 1, EVERYWHERE);
    joined(1, 1, EVERYWHERE);
    for (int step = 0; step < 20; step++) {
      runFor(1);
      pausing.step(() -> {}, pausing::togglePause);
      runFor(2);
      pausing.togglePause();
    }
    runFor(1);

    // Only the first pause may outlast the time between two steps.
    assertThat(pausing.shared().get(HeaderWord.PUSHES_SENT)).isGreaterThanOrEqualTo(19);
  }

  @Test
  void shouldTakePartInASecondConsensusAfterItsNodeHasRestarted() {
    VirtualMember first = joined(0, 1, EVERYWHERE);
    VirtualMember second = joined(1, 1, EVERYWHERE);
    List<Integer> sizes = new ArrayList<>();
    runFor(1);
    first.finish(VirtualMember.NO_TIMEOUT, sizes::add);
    second.finish(VirtualMember.NO_TIMEOUT, sizes::add);
    runFor(1);

    first.finish(VirtualMember.NO_TIMEOUT, sizes::add);
    first.killNode();
    first.startNode();
    runFor(5);
    second.finish(VirtualMember.NO_TIMEOUT, sizes::add);
    runFor(1);

    assertThat(sizes).containsExactly(2, 2, 2, 2);
  }

  private VirtualMember start(int machine, int minMembers, IntPredicate isListed) {
    MemberSettings settings = new MemberSettings(minMembers, 4, 2, Float.SIZE, 0, false);
    return group.start(new VirtualMember.Options(machine, settings, isListed, 0, 0), new float[1]);
  }

  private VirtualMember joined(int machine, int minMembers, IntPredicate isListed) {
    VirtualMember member = start(machine, minMembers, isListed);
    AtomicBoolean hasReturned = new AtomicBoolean();
    member.join(VirtualMember.NO_TIMEOUT, () -> hasReturned.set(true));
    assertThat(group.runUntil(hasReturned::get, group.nowNs() + 60 * SECOND)).isTrue();
    return member;
  }

  private VirtualMember training(int machine, long stepNs) {
    VirtualMember member = joined(machine, 1, EVERYWHERE);
    train(member, stepNs);
    return member;
  }

  private void train(VirtualMember member, long stepNs) {
    member.compute(
        stepNs,
        () -> {
          if (!stopped.contains(member)) {
            member.step(() -> member.parameters()[0]++, () -> train(member, stepNs));
          }
        });
  }

  private void runFor(int seconds) {
    AtomicBoolean isOver = new AtomicBoolean();
    group.after(seconds * SECOND, () -> isOver.set(true));
    group.runUntil(isOver::get, Long.MAX_VALUE);
  }

  private static float level(VirtualMember member) {
    return member.parameters()[0];
  }
}
