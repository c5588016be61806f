package dev.starling.sim.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.group.GroupView;
import dev.starling.group.Mean;
import dev.starling.group.MemberIdentity;
import dev.starling.group.MemberReport;
import dev.starling.group.MemberState;
import dev.starling.group.ModelRequest;
import dev.starling.group.Origin;
import dev.starling.group.Peer;
import dev.starling.group.Phase;
import dev.starling.group.ProgressOffset;
import dev.starling.group.TrainerReport;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which of two members gives up if their models or settings differ. */
class MisfitTest {
  private static final MemberIdentity SELF = member(30, Phase.SEARCHING).identity();
  private static final MemberReport SENIOR_NEWCOMER = member(20, Phase.SEARCHING);

  @Test
  void shouldYieldToARunningMemberAtOnce() {
    assertThat(view(false).mustYield(SELF, member(40, Phase.TRAINING))).isTrue();
  }

  @Test
  void shouldYieldToASeniorNewcomerOnlyAfterTheSearch() {
    assertThat(view(false).mustYield(SELF, SENIOR_NEWCOMER)).isFalse();
    assertThat(view(true).mustYield(SELF, SENIOR_NEWCOMER)).isTrue();
  }

  @Test
  void shouldNotYieldToAJuniorNewcomer() {
    assertThat(view(true).mustYield(SELF, member(40, Phase.SEARCHING))).isFalse();
  }

  @Test
  void shouldNotYieldIfItFitsARunningGroup() {
    GroupView running = view(true, member(25, Phase.TRAINING));

    assertThat(running.mustYield(SELF, SENIOR_NEWCOMER)).isFalse();
    assertThat(running.mustYield(SELF, member(20, Phase.TRAINING))).isFalse();
  }

  @Test
  void shouldFollowTheMostSeniorOfSeveralNewcomers() {
    assertThat(view(true, member(10, Phase.SEARCHING)).mustYield(SELF, SENIOR_NEWCOMER)).isFalse();
    assertThat(view(true, member(25, Phase.SEARCHING)).mustYield(SELF, SENIOR_NEWCOMER)).isTrue();
  }

  private static GroupView view(boolean isSearchOver, MemberReport... peers) {
    return new GroupView(Stream.of(peers).map(peer -> new Peer(peer, 0)).toList(), isSearchOver, 0);
  }

  private static MemberReport member(long startedMs, Phase phase) {
    MemberState state =
        new MemberState(
            phase,
            -1,
            0,
            true,
            false,
            false,
            false,
            0,
            ProgressOffset.NONE,
            Origin.own(0, 0, 0),
            ModelRequest.NONE,
            Mean.NONE,
            0);
    return new VirtualHeartbeat(
        new VirtualIdentity(startedMs, startedMs, 1, "node-" + startedMs),
        state,
        0,
        0,
        false,
        new TrainerReport(0, 0, 0, List.of()),
        List.of());
  }
}
