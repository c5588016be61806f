package dev.starling.cluster.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.starling.cluster.lane.LearnerChange;
import dev.starling.cluster.messages.NodePlan;
import dev.starling.run.ChurnEvent;
import dev.starling.run.ChurnPlan;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChurnScheduleTest {
  private final Set<Integer> seen = new HashSet<>();

  @Test
  void shouldTellWhoComesAndWhoCanBeReached() {
    ChurnSchedule schedule = schedule(0, join(5, 2));
    assertThat(schedule.live().stream()).containsExactly(0, 1);
    assertThat(schedule.nextSeconds()).isEqualTo(5);
    Change change = take(schedule, 5.01);
    assertThat(change.changes())
        .containsExactly(LearnerChange.coming(2, LearnerChange.Kind.START, 0));
    assertThat(BitSet.valueOf(change.live()).stream()).containsExactly(0, 1, 2);
    assertThat(BitSet.valueOf(change.known()).stream()).containsExactly(0, 1, 2);
    assertThat(schedule.nextSeconds()).isInfinite();
  }

  @Test
  void shouldTellOfACrashWhenItIsDetected() {
    ChurnSchedule schedule = schedule(2, ChurnEvent.of(5, 0, ChurnEvent.Kind.CRASH));
    Change change = take(schedule, 5);
    assertThat(change.changes()).containsExactly(LearnerChange.leaving(0, false));
    assertThat(BitSet.valueOf(change.live()).stream()).containsExactly(1, 2);
    assertThat(BitSet.valueOf(change.known()).stream()).containsExactly(0, 1, 2);
    assertThat(schedule.nextSeconds()).isEqualTo(7);
    Change notice = take(schedule, 7);
    assertThat(notice.changes()).isEmpty();
    assertThat(BitSet.valueOf(notice.known()).stream()).containsExactly(1, 2);
  }

  @Test
  void shouldLetThoseThatComeBackWaitForAModelAsAHigherIncarnation() {
    ChurnSchedule schedule = schedule(0, leave(1, 0), join(2, 0), leave(3, 0), join(4, 0));
    take(schedule, 1);
    assertThat(take(schedule, 2).changes())
        .containsExactly(LearnerChange.coming(0, LearnerChange.Kind.AWAIT_MODEL, 1));
    assertThat(take(schedule, 4).changes())
        .as("the later of two events; the node adds the leave")
        .containsExactly(LearnerChange.coming(0, LearnerChange.Kind.AWAIT_MODEL, 2));
  }

  @Test
  void shouldStartThoseThatComeBackToNobody() {
    ChurnSchedule schedule =
        schedule(0, leave(1, 0), leave(1, 1), leave(1, 2), join(2, 1), join(2, 0));
    take(schedule, 1);
    assertThat(take(schedule, 2).changes())
        .containsExactlyInAnyOrder(
            LearnerChange.coming(1, LearnerChange.Kind.START, 1),
            LearnerChange.coming(0, LearnerChange.Kind.AWAIT_MODEL, 1));
  }

  @Test
  void shouldPassOverWhatFindsNothingToDo() {
    ChurnSchedule schedule =
        schedule(0, ChurnEvent.speed(0.5, 1, 2), leave(1, 0), leave(1, 0), join(1, 1));
    assertThat(take(schedule, 0.5).changes()).containsExactly(LearnerChange.speed(1, 2));
    assertThat(take(schedule, 1).changes()).containsExactly(LearnerChange.leaving(0, true));
  }

  @Test
  void shouldCountTheTimeOfThoseThatAreThere() {
    ChurnSchedule schedule = schedule(0, leave(4, 0));
    assertThat(schedule.learnerSeconds(4)).isEqualTo(12);
    take(schedule, 4);
    assertThat(schedule.learnerSeconds(6)).isEqualTo(16);
  }

  @Test
  void shouldKeepALearnerThatMovesBeforeItsJoinAbsentUntilThen() {
    ChurnSchedule schedule = schedule(0, join(5, 2));
    schedule.lose(2, 1);
    schedule.regain(2, 2);
    assertThat(take(schedule, 2).changes()).isEmpty();
    assertThat(schedule.live().stream()).containsExactly(0, 1);
    assertThat(take(schedule, 5).changes())
        .containsExactly(LearnerChange.coming(2, LearnerChange.Kind.AWAIT_MODEL, 2));
  }

  @ParameterizedTest(name = "lost after {0} s")
  @ValueSource(doubles = {4, 6})
  void shouldStartALateLearnerInItsNewSlot(double lostSeconds) {
    ChurnSchedule schedule = schedule(0, join(5, 2));
    take(schedule, lostSeconds);
    schedule.lose(2, lostSeconds);
    Change withoutSlot = take(schedule, 7);

    assertThat(BitSet.valueOf(withoutSlot.live()).stream()).containsExactly(0, 1);
    schedule.regain(2, 8);
    seen.clear();
    Change change = take(schedule, 8);
    assertThat(change.changes())
        .extracting(LearnerChange::learner, LearnerChange::kind)
        .containsExactly(tuple(2, LearnerChange.Kind.AWAIT_MODEL));
    assertThat(BitSet.valueOf(change.known()).stream()).containsExactly(0, 1, 2);
    assertThat(take(schedule, 9).changes()).isEmpty();
  }

  @ParameterizedTest(name = "lost after {0} s")
  @ValueSource(doubles = {4, 6})
  void shouldNotBringBackALearnerThatThePlanHasRemoved(double lostSeconds) {
    ChurnSchedule schedule = schedule(0, leave(5, 0));
    take(schedule, lostSeconds);
    schedule.lose(0, lostSeconds);
    take(schedule, 7);
    schedule.regain(0, 8);
    seen.clear();
    assertThat(take(schedule, 8).changes()).containsExactly(LearnerChange.leaving(0, true));
    assertThat(schedule.live().stream()).containsExactly(1, 2);
    assertThat(schedule.beginsAtOnce(0)).as("no recovery is awaited").isFalse();
  }

  @Test
  void shouldRepeatTheChangesForANodeThatBeginsLate() {
    ChurnSchedule schedule = schedule(0, leave(1, 0), join(1, 2));
    take(schedule, 1);
    schedule.lose(2, 1.5);
    schedule.regain(2, 2);
    seen.clear();
    assertThat(take(schedule, 2).changes())
        .extracting(LearnerChange::learner, LearnerChange::kind)
        .containsExactly(
            tuple(0, LearnerChange.Kind.LEAVE), tuple(2, LearnerChange.Kind.AWAIT_MODEL));
  }

  private static ChurnSchedule schedule(double detectionSeconds, ChurnEvent... events) {
    return new ChurnSchedule(new ChurnPlan(List.of(events), detectionSeconds), 3);
  }

  private static ChurnEvent join(double seconds, int learner) {
    return ChurnEvent.of(seconds, learner, ChurnEvent.Kind.JOIN);
  }

  private static ChurnEvent leave(double seconds, int learner) {
    return ChurnEvent.of(seconds, learner, ChurnEvent.Kind.LEAVE);
  }

  private record Change(List<LearnerChange> changes, long[] live, long[] known) {}

  /** Returns what is new to a node that has applied the events in {@link #seen}. */
  private Change take(ChurnSchedule schedule, double nowSeconds) {
    schedule.advance(nowSeconds);
    return new Change(
        schedule.latestOf(BitSet.valueOf(new long[] {0b111})).stream()
            .filter(churn -> seen.add(churn.event()))
            .map(NodePlan.Churn::change)
            .toList(),
        schedule.live().toLongArray(),
        schedule.known().toLongArray());
  }
}
