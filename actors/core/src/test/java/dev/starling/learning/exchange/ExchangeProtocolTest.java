package dev.starling.learning.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.gossiprate.CapacitySettings;
import dev.starling.learning.Learner;
import dev.starling.learning.LearnerState;
import dev.starling.learning.QuadraticTask;
import dev.starling.learning.RecordedEffects;
import dev.starling.learning.TestFrame;
import dev.starling.learning.TestFrames;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.settings.GossipMixingRule;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.topology.Topology;
import dev.starling.version.Version;
import java.util.BitSet;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One exchange between learners 0 and 1, a message at a time. */
class ExchangeProtocolTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long LATE = 5 * SECOND;
  private static final int PARAMETERS = 6;
  private static final LearnerSettings SETTINGS =
      LearnerSettings.defaults()
          .withGossip(
              new GossipSettings(GossipSettings.Protocol.EXCHANGE, 1, SECOND, Optional.empty()))
          .withCapacity(new CapacitySettings.Fixed(2));

  private final QuadraticTask task = new QuadraticTask(0, 1, PARAMETERS);
  private final TestFrame frame = new TestFrame();
  private final Learner[] learners = new Learner[3];
  private final RecordedEffects[] effects = new RecordedEffects[3];
  private int frameLength = PARAMETERS;

  ExchangeProtocolTest() {
    for (int i = 0; i < 3; i++) {
      learners[i] = new Learner(i, SETTINGS, task, Topology.complete(3), 1, 0);
      effects[i] = new RecordedEffects();
      learners[i].start(0, effects[i]);
    }
    onlyPeers(0, 1);
    learners[0].parameters().fill(8);
    learners[1].parameters().fill(2);
  }

  @AfterEach
  void freeMemory() {
    for (Learner learner : learners) {
      learner.close();
    }
    task.close();
  }

  @Test
  void shouldAverageBothModelsAndTellBothWhatTheyContain() {
    learners[0].onStep(1, effects[0]);
    learners[1].onStep(1, effects[1]);
    learners[1].onStep(1, effects[1]);
    learners[0].parameters().fill(8);
    learners[1].parameters().fill(2);
    ask(0);
    pass("REQUEST", 0);
    pass("GRANT", 1);
    pass("MODEL", 0);
    assertThat(learners[1].parameters().toArray()).containsOnly(5);
    assertThat(learners[0].parameters().toArray()).containsOnly(8);
    pass("DIFFERENCE", 1);
    assertThat(learners[0].parameters().toArray()).containsOnly(5);
    pass("RECEIPT", 0);
    assertThat(learners[0].versions().column(1)).isEqualTo(2);
    assertThat(learners[1].versions().column(0)).isEqualTo(1);
    assertThat(effects[0].samples).containsExactly(2.0);
    assertThat(effects[1].samples).containsExactly(1.0);
    assertThat(of(0).get(LearnerCounter.EXCHANGES_COMPLETED)).isEqualTo(1);
    assertThat(of(1).get(LearnerCounter.EXCHANGES_ANSWERED)).isEqualTo(1);
  }

  @Test
  void shouldNotVouchForAModelToWhichADifferenceWasAdded() {
    ask(0);
    assertThat(learners[0].isKnownSane()).isTrue();
    pass("REQUEST", 0);
    pass("GRANT", 1);
    pass("MODEL", 0);
    pass("DIFFERENCE", 1);
    assertThat(learners[0].isKnownSane()).isFalse();
  }

  @Test
  void shouldTakeFromItsModelWhatWasAddedToTheOthersWhateverItLearntMeanwhile() {
    ask(0);
    pass("REQUEST", 0);
    pass("GRANT", 1);
    pass("MODEL", 0);
    learners[0].parameters().fill(100);
    pass("DIFFERENCE", 1);
    assertThat(learners[0].parameters().toArray()).containsOnly(97);
  }

  @Test
  void shouldAskAgainForADifferenceThatWasLost() {
    ask(0);
    pass("REQUEST", 0);
    pass("GRANT", 1);
    pass("MODEL", 0);
    lose("DIFFERENCE", 1);
    learners[0].onGossipTick(LATE, effects[0]);
    pass("QUERY", 0);
    pass("DIFFERENCE", 1);
    assertThat(learners[0].parameters().toArray()).containsOnly(5);
    pass("RECEIPT", 0);
    assertThat(of(0).get(LearnerCounter.EXCHANGE_QUERIES)).isEqualTo(1);
  }

  @Test
  void shouldTakeNothingTwiceWhenTheReceiptWasLost() {
    ask(0);
    pass("REQUEST", 0);
    pass("GRANT", 1);
    pass("MODEL", 0);
    pass("DIFFERENCE", 1);
    lose("RECEIPT", 0);
    learners[1].onGossipTick(LATE, effects[1]);
    pass("DIFFERENCE", 1);
    assertThat(learners[0].parameters().toArray()).containsOnly(5);
    pass("RECEIPT", 0);
    assertThat(of(1).get(LearnerCounter.EXCHANGE_REMINDERS)).isEqualTo(1);
    assertThat(of(1).get(LearnerCounter.EXCHANGES_ANSWERED)).isEqualTo(1);
  }

  @Test
  void shouldExchangeOnlyWhatArrivedOfAModelAndThenNoVersions() {
    frameLength = 3;
    ask(0);
    pass("REQUEST", 0);
    pass("GRANT", 1);
    // Versions and the first half of the parameters, and the rest is lost.
    passFrames("MODEL", 0, 2);
    learners[0].onGossipTick(LATE, effects[0]);
    pass("QUERY", 0);
    pass("DIFFERENCE", 1);
    assertThat(learners[0].parameters().toArray()).containsExactly(5, 5, 5, 8, 8, 8);
    assertThat(learners[1].parameters().toArray()).containsExactly(5, 5, 5, 2, 2, 2);
    assertThat(learners[0].counters().get(LearnerCounter.PUSHES_PARTIAL)).isEqualTo(1);
    assertThat(learners[1].counters().get(LearnerCounter.PUSHES_PARTIAL)).isEqualTo(1);
    assertThat(learners[0].counters().get(LearnerCounter.PUSHES_MIXED)).isZero();
  }

  @Test
  void shouldEndWithNothingChangedWhereTheModelWasLost() {
    ask(0);
    pass("REQUEST", 0);
    pass("GRANT", 1);
    lose("MODEL", 0);
    learners[0].onGossipTick(LATE, effects[0]);
    pass("QUERY", 0);
    pass("GONE", 1);
    assertThat(of(0).get(LearnerCounter.EXCHANGES_VOIDED)).isEqualTo(1);
    assertThat(learners[1].parameters().toArray()).containsOnly(2);
  }

  @Test
  void shouldRefuseMoreExchangesThanItHasSlots() {
    ask(0);
    pass("REQUEST", 0);
    lose("GRANT", 1);
    onlyPeers(2, 1);
    learners[2].onGossipTick(effects[2].gossipAtNs, effects[2]);
    pass("REQUEST", 2);
    pass("REFUSAL", 1);
    assertThat(of(2).get(LearnerCounter.EXCHANGES_REFUSED)).isEqualTo(1);
    assertThat(of(1).get(LearnerCounter.EXCHANGES_TURNED_AWAY)).isEqualTo(1);
  }

  @Test
  void shouldSkipATickWhileItsExchangeIsUnderWayAndGiveUpARequestWithoutAnswer() {
    ask(0);
    lose("REQUEST", 0);
    learners[0].onGossipTick(2, effects[0]);
    assertThat(learners[0].counters().get(LearnerCounter.PUSHES_BUSY)).isEqualTo(1);
    learners[0].onGossipTick(LATE, effects[0]);
    assertThat(of(0).get(LearnerCounter.EXCHANGES_UNANSWERED)).isEqualTo(1);
    assertThat(of(0).get(LearnerCounter.EXCHANGES_BEGUN)).isEqualTo(2);
  }

  @Test
  void shouldGiveBackAGrantThatCameTooLate() {
    ask(0);
    pass("REQUEST", 0);
    learners[0].onGossipTick(LATE, effects[0]);
    pass("GRANT", 1);
    lose("REQUEST", 0);
    pass("RECEIPT", 0);
    assertThat(of(1).get(LearnerCounter.EXCHANGES_ABANDONED)).isZero();
    onlyPeers(2, 1);
    learners[2].onGossipTick(effects[2].gossipAtNs, effects[2]);
    pass("REQUEST", 2);
    assertThat(of(1).get(LearnerCounter.EXCHANGES_GRANTED)).as("the slot is free").isEqualTo(2);
  }

  @Test
  void shouldCountAnExchangeWhosePeerLeavesHalfWay() {
    ask(0);
    pass("REQUEST", 0);
    pass("GRANT", 1);
    pass("MODEL", 0);
    onlyPeers(0, 2);
    onlyPeers(1, 2);
    assertThat(of(0).get(LearnerCounter.EXCHANGES_ABANDONED)).isEqualTo(1);
    assertThat(of(1).get(LearnerCounter.EXCHANGES_ABANDONED)).isEqualTo(1);
  }

  @Test
  void shouldTakeOverAPeersModelAfterDivergence() {
    learners[1].parameters().fill(Float.NaN);
    learners[1].onStep(1, effects[1]);
    assertThat(learners[1].state()).isEqualTo(LearnerState.QUARANTINED);
    ask(0);
    pass("REQUEST", 0);
    pass("GRANT", 1);
    pass("MODEL", 0);
    pass("GONE", 1);
    assertThat(learners[1].state()).isEqualTo(LearnerState.RUNNING);
    assertThat(learners[1].parameters().toArray()).containsOnly(8);
    assertThat(learners[0].parameters().toArray()).containsOnly(8);
  }

  @Test
  void shouldRefusePushes() {
    learners[0].onFrame(frame.push(1, 0, 1).versions(new long[3], 0, 3), 1, effects[0]);
    assertThat(learners[0].counters().get(LearnerCounter.FRAMES_MALFORMED)).isEqualTo(1);
  }

  @Test
  void shouldRefusePackedModels() {
    frame.push(1, 0, 1).parameters(learners[1].parameters(), 0, 3).as(FrameKind.PACKED_MODEL);
    learners[0].onFrame(frame, 1, effects[0]);
    assertThat(learners[0].counters().get(LearnerCounter.FRAMES_MALFORMED)).isEqualTo(1);
  }

  @Test
  void shouldGrantNothingToALearnerThatLivesAgainElsewhere() {
    learners[1].versions().raise(new long[] {Version.of(1, 0), 0, 0});
    frame.push(0, 1, 1).sourceVersion(Version.of(0, 40)).value(FrameKind.REQUEST, 0);
    learners[1].onFrame(frame, 1, effects[1]);
    assertThat(learners[1].counters().get(LearnerCounter.FRAMES_OUTLIVED)).isEqualTo(1);
    assertThat(effects[1].messages).isEmpty();

    frame.sourceVersion(Version.of(1, 0));
    learners[1].onFrame(frame, 1, effects[1]);
    assertThat(of(1).get(LearnerCounter.EXCHANGES_GRANTED)).isEqualTo(1);
  }

  @Test
  void shouldGrantAnExchangeToALearnerThatHasComeBack() {
    learners[0].close();
    learners[0] = new Learner(0, SETTINGS, task, Topology.complete(3), 1, 2);
    learners[0].start(0, effects[0]);
    learners[1].versions().raise(new long[] {Version.of(2, 0), 0, 0});
    onlyPeers(0, 1);
    ask(0);
    pass("REQUEST", 0);
    pass("GRANT", 1);
    assertThat(of(1).get(LearnerCounter.EXCHANGES_GRANTED)).isEqualTo(1);
  }

  @Test
  void shouldCountEveryFrameThatItHasNoUseFor() {
    ask(0);
    pass("REQUEST", 0);
    PeerMessage grant = effects[1].messages.get(0);
    TestFrames.of(grant, 1, frameLength, frame, each -> learners[0].onFrame(each, 1, effects[0]));
    pass("GRANT", 1);
    assertThat(learners[0].counters().framesRefused()).as("the second grant").isEqualTo(1);
    learners[1].parameters().fill(Float.NaN);
    pass("MODEL", 0);
    assertThat(learners[1].counters().get(LearnerCounter.FRAMES_MIXED)).isZero();
    assertThat(learners[1].counters().get(LearnerCounter.FRAMES_IN_QUARANTINE))
        .as("the model")
        .isEqualTo(1);
    assertThat(learners[1].counters().framesRefused()).isEqualTo(1);
  }

  @Test
  void shouldRefuseAMixingRuleThatWouldChangeTheSum() {
    assertThatThrownBy(() -> SETTINGS.withMixing(new GossipMixingRule.Uniform(0.25)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("0.25");
  }

  private LearnerCounters of(int learner) {
    return learners[learner].counters();
  }

  private void ask(int learner) {
    learners[learner].onGossipTick(0, effects[learner]);
  }

  private void pass(String type, int source) {
    passFrames(type, source, Integer.MAX_VALUE);
  }

  private void lose(String type, int source) {
    passFrames(type, source, 0);
  }

  /** Delivers the first frames of the message that {@code source} is sending. */
  private void passFrames(String type, int source, int frames) {
    PeerMessage message = effects[source].messages.remove(0);
    assertThat(message.toString()).startsWith(type + " ");
    int target = message.target();
    int[] left = {frames};
    TestFrames.of(
        message,
        source,
        frameLength,
        frame,
        each -> {
          if (left[0]-- > 0) {
            learners[target].onFrame(each, 1, effects[target]);
          }
        });
    learners[source].onPushSent(Offer.SENT, 1, effects[source]);
  }

  private void onlyPeers(int learner, int peer) {
    BitSet live = new BitSet();
    live.set(peer);
    learners[learner].onPeersChanged(live, 0, effects[learner]);
  }
}
