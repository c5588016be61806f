package dev.starling.learning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.gossiprate.CapacitySettings;
import dev.starling.gossiprate.GossipPlan;
import dev.starling.learning.message.Offer;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.Objective;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.params.ParameterVector;
import dev.starling.topology.Topology;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An update clock while a push of its learner is held back. */
class StalenessBoundTest {
  private static final long SEED = 5;
  private static final long SECOND = 1_000_000_000L;
  private static final LearnerSettings SETTINGS =
      LearnerSettings.defaults()
          .withOptimizer(new OptimizerSettings(StepSchedule.constant(0.5), 0, 0))
          .withCapacity(new CapacitySettings.Fixed(2));

  private final QuadraticTask task = new QuadraticTask(1, 1, 4);
  private final RecordedEffects effects = new RecordedEffects();
  private Learner learner;

  @AfterEach
  void freeMemory() {
    learner.close();
    task.close();
  }

  @Test
  void shouldHoldANaturalClockWhileAPushIsHeldBack() {
    started(SETTINGS);
    learner.onGossipTick(effects.gossipAtNs, effects);
    learner.onStep(SECOND, effects);
    assertThat(effects.stepAtNs).isEqualTo(SECOND + UpdateTimer.MAX_HOLD_NS);
    learner.onPushSent(Offer.SENT, SECOND + 7, effects);
    assertThat(effects.stepAtNs).as("goes on as the push leaves").isEqualTo(SECOND + 7);
    learner.onStep(SECOND + 7, effects);
    assertThat(effects.stepAtNs).as("nothing is held back").isEqualTo(SECOND + 7);
  }

  @Test
  void shouldHoldANaturalClockNoLongerThanItsBound() {
    started(SETTINGS);
    learner.onGossipTick(effects.gossipAtNs, effects);
    learner.onStep(SECOND, effects);
    learner.onStep(effects.stepAtNs, effects);
    assertThat(learner.versions().own()).isEqualTo(2);
    long held = effects.stepAtNs;
    assertThat(held).isEqualTo(SECOND + 2 * UpdateTimer.MAX_HOLD_NS);
    learner.onPushSent(Offer.ABANDONED, held - 1, effects);
    assertThat(effects.stepAtNs).isEqualTo(held - 1);
  }

  @Test
  void shouldHoldNeitherThePacedClockNorTheStepsWithinAnUpdate() {
    started(SETTINGS.withUpdates(new UpdateSettings(3, 0, false, UpdatePace.NATURAL)));
    learner.onGossipTick(effects.gossipAtNs, effects);
    learner.onStep(SECOND, effects);
    assertThat(effects.stepAtNs).isEqualTo(SECOND);
    learner.close();

    started(SETTINGS.withPace(UpdatePace.poisson(1)));
    long first = effects.stepAtNs;
    learner.onGossipTick(effects.gossipAtNs, effects);
    learner.onStep(first, effects);
    long second = effects.stepAtNs;
    assertThat(second).isNotEqualTo(first + UpdateTimer.MAX_HOLD_NS);
    learner.onPushSent(Offer.SENT, first + 1, effects);
    assertThat(effects.stepAtNs).isEqualTo(second);
  }

  @Test
  void shouldWaitForASingleStragglerIfItSkipsUpdates() {
    started(withLeadOfTwo(0).withObjective(new Objective(true, 2, 8, 0.5)), 5);
    hear(1, 5, 5, 5, 1);
    step(5, SECOND, SECOND);
    step(1, SECOND, SECOND + StalenessBound.MIN_WAIT_NS);
    hear(2, 5, 5, 5, 5);
    assertThat(effects.stepAtNs).as("nobody is far").isEqualTo(SECOND + 9);
  }

  @Test
  void shouldWaitForNewerVersionsWhenFarAheadOfAThirdOfTheOthers() {
    started(withLeadOfTwo(0), 5);
    hear(1, 5, 5, 1, 1);
    step(3, SECOND, SECOND);
    step(1, SECOND, SECOND + StalenessBound.MIN_WAIT_NS);
    hear(2, 5, 5, 5, 1);
    assertThat(effects.stepAtNs).as("one of four is far").isEqualTo(SECOND + 9);
    step(3, SECOND + 9, SECOND + 9);
    step(1, SECOND + 9, SECOND + 9 + StalenessBound.MIN_WAIT_NS);

    BitSet alone = new BitSet();
    alone.set(0);
    learner.onPeersChanged(alone, SECOND, effects);
    step(1, effects.stepAtNs, effects.stepAtNs);
  }

  @Test
  void shouldWaitTheLongerTheFartherAheadWhenTheSlowestEndsTheRun() {
    for (long limit : new long[] {0, 1000}) {
      started(withLeadOfTwo(limit), 3);
      hear(1, 1, 1);
      List<Long> waits = new ArrayList<>();
      for (int update = 1; update <= 200; update++) {
        learner.onStep(SECOND, effects);
        waits.add((effects.stepAtNs - SECOND) / StalenessBound.MIN_WAIT_NS);
      }
      assertThat(waits).isSorted();
      assertThat(waits.stream().distinct().toList())
          .isEqualTo(limit == 0 ? List.of(0L, 1L) : List.of(0L, 1L, 2L, 4L, 8L, 16L, 32L));
      learner.close();
    }
  }

  @Test
  void shouldWaitAndPushOnlyOnceAfterALargeLeadWithoutAPushAndThenAfterAQuarterOfIt() {
    started(
        withLeadOfTwo(0)
            .withUpdates(
                new UpdateSettings(1, 0, false, UpdatePace.NATURAL, 16, false, 0, 0, false)),
        2);
    step(15, SECOND, SECOND);
    step(1, SECOND, SECOND + StalenessBound.MIN_WAIT_NS);
    for (int tick = 0; tick < 3; tick++) {
      learner.onGossipTick(SECOND, effects);
    }
    learner.onPushSent(Offer.SENT, SECOND, effects);
    assertThat(effects.pushes).hasSize(1);
    assertThat(learner.gossip().isArmed()).isFalse();

    hear(1, 16);
    assertThat(effects.stepAtNs).isEqualTo(SECOND + 9);
    assertThat(learner.gossip().isArmed()).isTrue();
    step(3, SECOND + 9, SECOND + 9);
    step(1, SECOND + 9, SECOND + 9 + StalenessBound.MIN_WAIT_NS);
  }

  @Test
  void shouldWaitInAShortRunForOtherMachinesThatAreUnheardOrBehind() {
    started(withLeadOfTwo(30));
    learner.onPlan(aloneOnItsMachine(Double.MAX_VALUE), SECOND, effects);
    step(4, SECOND, SECOND);
    step(1, SECOND, SECOND + SECOND / 4);

    hear(1, 3, 3);

    assertThat(effects.stepAtNs).isEqualTo(SECOND + 9);
    step(2, SECOND + 9, SECOND + 9);
    step(1, SECOND + 9, SECOND + 9 + SECOND / 4);
  }

  @Test
  void shouldNotWaitForOtherMachinesInALongRunOrWithoutABoundOnTheStaleness() {
    started(withLeadOfTwo(500));
    learner.onPlan(aloneOnItsMachine(Double.MAX_VALUE), SECOND, effects);
    step(499, SECOND, SECOND);
    learner.close();

    started(withLeadOfTwo(30));
    learner.onPlan(aloneOnItsMachine(Double.POSITIVE_INFINITY), SECOND, effects);
    step(29, SECOND, SECOND);
  }

  @Test
  void shouldPostponeAPacedLearnerThatIsHeldBackOnlyUntilTheOthersHaveCaughtUp() {
    LearnerSettings paced = withLeadOfTwo(30).withPace(UpdatePace.poisson(0.001));
    started(paced);
    long scheduledNs = stepOnTime(5);
    long intervalNs = stepOnTime(1) - scheduledNs;
    learner.close();
    started(paced);
    learner.onPlan(GossipPlan.HOLD_BACK, 0, effects);

    assertThat(stepOnTime(5)).isEqualTo(scheduledNs + SECOND / 4);
    hear(1, 5, 5);

    assertThat(effects.stepAtNs).isEqualTo(scheduledNs);
    assertThat(stepOnTime(1)).isEqualTo(scheduledNs + intervalNs);
  }

  @Test
  void shouldSkipTheUpdatesAndPushesThatAStallHasMadeOverdueOnlyIfHeldBack() {
    long resumedNs = 1_000_000 * SECOND;
    for (GossipPlan plan : List.of(GossipPlan.NONE, GossipPlan.HOLD_BACK)) {
      started(withLeadOfTwo(30).withPace(UpdatePace.poisson(1)));
      learner.onPlan(plan, 0, effects);

      learner.onGossipTick(resumedNs, effects);
      learner.onStep(resumedNs, effects);

      assertThat(effects.gossipAtNs >= resumedNs - SECOND).isEqualTo(plan.skipsBacklog());
      assertThat(effects.stepAtNs >= resumedNs - SECOND).isEqualTo(plan.skipsBacklog());
      learner.close();
    }
  }

  /** Returns when the update after these is due. */
  private long stepOnTime(int updates) {
    for (int update = 0; update < updates; update++) {
      learner.onStep(effects.stepAtNs, effects);
    }
    return effects.stepAtNs;
  }

  private static GossipPlan aloneOnItsMachine(double maxRate) {
    return new GossipPlan(1, 2, 0, 0, 1, maxRate, new int[] {0});
  }

  private void step(int updates, long nowNs, long nextNs) {
    for (int update = 1; update <= updates; update++) {
      learner.onStep(nowNs, effects);
      assertThat(effects.stepAtNs).as("after %d of %d", update, updates).isEqualTo(nextNs);
    }
  }

  /** A push of learner 1 comes, which tells of the updates of all others. */
  private void hear(long sequence, long... others) {
    long[] versions = new long[others.length + 1];
    System.arraycopy(others, 0, versions, 1, others.length);
    TestFrame frame = new TestFrame().push(1, 0, sequence).sourceVersion(others[0]);
    learner.onFrame(frame.versions(versions, 0, versions.length), SECOND + 9, effects);
    try (ParameterVector model = ParameterVector.allocate(4)) {
      learner.onFrame(frame.parameters(model, 0, 4), SECOND + 9, effects);
    }
  }

  private void started(LearnerSettings settings) {
    started(settings, 3);
  }

  private void started(LearnerSettings settings, int learners) {
    learner = new Learner(0, settings, task, Topology.complete(learners), SEED, 0);
    learner.start(0, effects);
  }

  private static LearnerSettings withLeadOfTwo(long limit) {
    return SETTINGS
        .withCapacity(CapacitySettings.Law.feedForward(1))
        .withUpdates(
            new UpdateSettings(1, limit, false, UpdatePace.NATURAL, 2, false, 0, 0, false));
  }
}
