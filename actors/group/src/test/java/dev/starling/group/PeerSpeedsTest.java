package dev.starling.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** This member holds slot 0, and its one peer slot 1. */
class PeerSpeedsTest {
  private static final long BOTH = 0b11;

  private final PeerSpeeds speeds = new PeerSpeeds();
  private long ownSteps;
  private long peerSteps;

  @ParameterizedTest(name = "{0} and {1} steps per heartbeat")
  @CsvSource({"4, 4, 1, 1", "1, 4, 4, 1", "12, 3, 1, 4", "1, 100, 16, 1"})
  void shouldWeighMembersInverselyToTheirSpeed(int own, int other, double mine, double theirs) {
    heartbeats(500, own, other);

    assertWeights(mine, theirs);
  }

  @Test
  void shouldFollowAChangeOfSpeed() {
    heartbeats(500, 1, 4);
    heartbeats(500, 8, 4);

    assertWeights(1, 2);
  }

  @Test
  void shouldNotCountTheStepsFromBeforeANodesRestart() {
    ownSteps = 1_000_000;
    peerSteps = 1_000_000;

    heartbeats(50, 4, 4);

    assertWeights(1, 1);
  }

  @Test
  void shouldTellASlowMemberFromAnAbsentOne() {
    heartbeats(500, 1, PeerSpeeds.MAX_RATIO);
    assertThat(speeds.isFarBehind(peer())).isFalse();

    heartbeats(5, 0, PeerSpeeds.MAX_RATIO);
    assertThat(speeds.isFarBehind(peer())).isTrue();

    speeds.onCaughtUp();
    heartbeats(3, 1, PeerSpeeds.MAX_RATIO);
    assertThat(speeds.isFarBehind(peer())).isFalse();
  }

  @Test
  void shouldNotTakeABurstOfHeartbeatsForAnAbsence() {
    heartbeats(5, 1000, 1000);

    heartbeats(2, 0, 1000);

    assertThat(speeds.isFarBehind(peer())).isFalse();
  }

  @Test
  void shouldRememberAPeerThatThisMemberHasNotHeardForAWhile() {
    heartbeats(5, 4, 4);
    speeds.update(new PeerTable(GroupView.EMPTY, peer -> false), 1, 0, ownSteps);

    heartbeats(1, 0, 1000);

    assertThat(speeds.isFarBehind(peer())).isTrue();
  }

  private void assertWeights(double mine, double theirs) {
    assertThat(speeds.inverseSpeeds()[0]).isCloseTo(mine, withinPercentage(5));
    assertThat(speeds.inverseSpeeds()[1]).isCloseTo(theirs, withinPercentage(5));
  }

  private void heartbeats(int count, int own, int other) {
    for (int i = 0; i < count; i++) {
      ownSteps += own;
      peerSteps += other;
      GroupView view = new GroupView(List.of(peer()), true, 0);
      speeds.update(new PeerTable(view, peer -> false), BOTH, 0, ownSteps);
    }
  }

  private Peer peer() {
    MemberState state =
        new MemberState(
            Phase.TRAINING,
            1,
            1,
            true,
            false,
            true,
            false,
            0,
            ProgressOffset.NONE,
            Origin.own(0, 0, 0),
            ModelRequest.NONE,
            Mean.NONE,
            0);
    Identity identity = new Identity(7, 0, 1, "test", "peer");
    TrainerReport trainer = new TrainerReport(0, 0, 0, List.of());
    return new Peer(
        new Report(identity, state, peerSteps, peerSteps, false, trainer, List.of()), 0);
  }

  private record Identity(long id, long startedMs, long nodeStarts, String group, String address)
      implements MemberIdentity {}

  private record Report(
      MemberIdentity identity,
      MemberState state,
      long steps,
      long modelAge,
      boolean isPaused,
      TrainerReport trainer,
      List<String> peers)
      implements MemberReport {}
}
