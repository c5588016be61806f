package dev.starling.learning.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.algorithm.TestSettings;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.QuadraticTask;
import dev.starling.learning.RecordedEffects;
import dev.starling.learning.SharedParts;
import dev.starling.learning.TestFrame;
import dev.starling.learning.TestFrames;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.method.GossipMethods;
import dev.starling.learning.settings.DivergenceSettings;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.learning.settings.UpdateSettings;
import dev.starling.params.ParameterVector;
import dev.starling.topology.Topologies;
import dev.starling.topology.Topology;
import dev.starling.version.Version;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class AsyncProtocolTest {
  private static final int PARAMETERS = 6;
  private static final LearnerSettings SETTINGS =
      LearnerSettings.defaults()
          .withGossip(
              GossipSettings.asynchronous(TestSettings.of("wait-free-epidemic", 1, 1, 0, 1)));

  private final QuadraticTask task = new QuadraticTask(0, 1, PARAMETERS);
  private final TestFrame frame = new TestFrame();
  private final Learner[] learners = new Learner[2];
  private final RecordedEffects[] effects = {new RecordedEffects(), new RecordedEffects()};

  @AfterEach
  void freeMemory() {
    for (Learner learner : learners) {
      if (learner != null) {
        learner.close();
      }
    }
    task.close();
  }

  @Test
  void shouldGiveItsModelToALearnerThatHasComeBackMoreThanOnce() {
    make(0, SETTINGS, 2);
    make(1, SETTINGS, 0);
    learners[1].start(0, effects[1]);
    learners[1].parameters().fill(5);
    learners[1].versions().raise(new long[] {Version.of(1, 9), 0});

    learners[0].awaitModel(9, 0, 0, effects[0]);
    pass(0);
    pass(1);
    assertThat(learners[0].state()).isEqualTo(LearnerState.RUNNING);
    assertThat(learners[0].parameters().toArray()).containsOnly(5);
  }

  /** Twenty messages at once, frame by frame, in sixteen slots. */
  @Test
  void shouldTakeAsManyMessagesAtOnceAsItHasSlots() {
    int senders = 20;
    Topology graph = Topologies.parse("complete", senders + 1, 1);
    try (Learner learner =
            new Learner(0, SETTINGS, task, graph, 1, 0, new SharedParts(GossipMethods::create));
        ParameterVector model = ParameterVector.allocate(PARAMETERS)) {
      learner.start(0, effects[0]);
      model.fill(8);
      long[] versions = new long[senders + 1];
      for (int part = 0; part < 3; part++) {
        for (int sender = 1; sender <= senders; sender++) {
          frame.push(sender, 0, 1).sourceVersion(1);
          learner.onFrame(
              switch (part) {
                case 0 -> frame.value(FrameKind.NUMBER, 0);
                case 1 -> frame.versions(versions, 0, senders + 1).as(FrameKind.MODEL_VERSIONS);
                default -> frame.parameters(model, 0, PARAMETERS).as(FrameKind.MODEL_PARAMETERS);
              },
              1,
              effects[0]);
        }
      }
      int slots = SETTINGS.slotCount();
      assertThat(learner.counters().get(LearnerCounter.SLOTS_EVICTED)).isEqualTo(senders - slots);
      // The mean of its own, which is 0, and of those that came.
      assertThat(learner.parameters().get(0)).isCloseTo(8f * slots / (slots + 1), within(1e-5f));
    }
  }

  @Test
  void shouldAskForNoModelWhereItIsToStayOutOnceItHasDiverged() {
    LearnerSettings settings =
        SETTINGS.withDivergence(
            DivergenceSettings.withDefaultBounds(DivergenceSettings.Recovery.STAY_OUT));
    make(0, settings, 0);
    learners[0].start(0, effects[0]);
    learners[0].parameters().fill(Float.NaN);
    learners[0].onStep(1, effects[0]);
    learners[0].onGossipTick(2, effects[0]);
    learners[0].onGossipTick(60_000_000_000L, effects[0]);
    assertThat(learners[0].state()).isEqualTo(LearnerState.QUARANTINED);
    assertThat(effects[0].messages).isEmpty();
  }

  /** An update of two steps, between which a newer model comes. */
  @Test
  void shouldKnowOfTheModelThatItHasMixedAndNotOfTheNewest() {
    LearnerSettings settings =
        SETTINGS
            .withUpdates(new UpdateSettings(2, 9, false, UpdatePace.poisson(3)))
            .withGossip(GossipSettings.asynchronous(TestSettings.of("fresh-gradient", 1, 1, 0, 1)));
    make(0, settings, 0);
    learners[0].start(0, effects[0]);
    bring(1);
    learners[0].onStep(1, effects[0]);
    bring(2);
    learners[0].onStep(2, effects[0]);
    assertThat(learners[0].updatesMade()).isEqualTo(1);
    assertThat(learners[0].versions().of(1)).isEqualTo(1);
    learners[0].onStep(3, effects[0]);
    learners[0].onStep(4, effects[0]);
    assertThat(learners[0].versions().of(1)).isEqualTo(2);
  }

  /** Learner 0 gets the model of learner 1 after so many updates. */
  private void bring(int updates) {
    long[] versions = {0, updates};
    frame.push(1, 0, updates).sourceVersion(updates);
    learners[0].onFrame(frame.value(FrameKind.NUMBER, 0), 1, effects[0]);
    learners[0].onFrame(frame.versions(versions, 0, 2).as(FrameKind.MODEL_VERSIONS), 1, effects[0]);
    learners[0].onFrame(
        frame.parameters(learners[0].parameters(), 0, PARAMETERS).as(FrameKind.MODEL_PARAMETERS),
        1,
        effects[0]);
  }

  private void make(int learner, LearnerSettings settings, int incarnation) {
    learners[learner] =
        new Learner(
            learner,
            settings,
            task,
            Topologies.parse("complete", 2, 1),
            1,
            incarnation,
            new SharedParts(GossipMethods::create));
  }

  /** Delivers what {@code source} is sending to the other. */
  private void pass(int source) {
    PeerMessage peerMessage = effects[source].messages.remove(0);
    int target = peerMessage.target();
    TestFrames.of(
        peerMessage, source, 4, frame, each -> learners[target].onFrame(each, 1, effects[target]));
    learners[source].onPushSent(Offer.SENT, 1, effects[source]);
  }
}
