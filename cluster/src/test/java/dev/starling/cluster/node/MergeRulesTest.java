package dev.starling.cluster.node;

import static dev.starling.cluster.node.MergeRules.Verdict.BY_SIZE;
import static dev.starling.cluster.node.MergeRules.Verdict.STAY;
import static dev.starling.cluster.node.MergeRules.Verdict.YIELD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.membership.NodeIdentity;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.summary.NodeDeparture;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MergeRulesTest {
  private static final ClusterStatus IDLE = part("idle", "", false);
  private static final ClusterStatus RUNNING = part("running", "run", false);
  private static final ClusterStatus WITH_RESULTS = part("finished", "", true);

  @Test
  void shouldLetAnIdlePartYieldToARunAlsoIfItStoresResults() {
    for (ClusterStatus idle : List.of(IDLE, WITH_RESULTS)) {
      assertThat(MergeRules.byWork(idle, RUNNING)).isEqualTo(YIELD);
      assertThat(MergeRules.byWork(RUNNING, idle)).isEqualTo(STAY);
    }
  }

  @Test
  void shouldLeaveEqualPartsToTheirSizes() {
    for (ClusterStatus part : List.of(IDLE, RUNNING, WITH_RESULTS)) {
      assertThat(MergeRules.byWork(part, part)).isEqualTo(BY_SIZE);
    }
  }

  @Test
  void shouldKeepPartsWithDifferentRunsApartUntilOneRunHasEnded() {
    ClusterStatus older = part("survivor", "older", false, "restarted");
    ClusterStatus newer = part("restarted", "newer", false);

    assertThat(MergeRules.byWork(older, newer)).isEqualTo(STAY);
    assertThat(MergeRules.byWork(newer, older)).isEqualTo(STAY);
    assertThat(MergeRules.byWork(part("restarted", "", false), older)).isEqualTo(YIELD);
  }

  @Test
  void shouldNotJoinTheRemainderOfARunThatHasEndedHere() {
    ClusterStatus afterSplit = part("idle", "", false, "running", "finished");
    assertThat(MergeRules.byWork(afterSplit, RUNNING)).isEqualTo(STAY);
    assertThat(MergeRules.byWork(afterSplit, WITH_RESULTS)).isEqualTo(BY_SIZE);
    assertThat(MergeRules.byWork(part("idle", "", false, "other"), RUNNING)).isEqualTo(YIELD);
  }

  @Test
  void shouldRecognizeAFormerMemberThatIsAloneOrWithKnownNodes() {
    assertThat(belongs("a", Optional.of(at("a")))).isTrue();
    assertThat(belongs("a", Optional.of(at("b")))).isTrue();
    assertThat(belongs("a", Optional.empty(), "a", "alias-of-b")).isTrue();
  }

  @Test
  void shouldNotClaimAMachineThatServesAnotherCluster() {
    assertThat(belongs("renamed", Optional.of(at("a")))).isFalse();
    assertThat(belongs("a", Optional.of(at("stranger")))).isFalse();
    assertThat(belongs("a", Optional.empty(), "a", "stranger")).isFalse();
    assertThat(belongs("a", Optional.empty())).isFalse();
  }

  /** Judges the node at the address of the former member a, in a cluster that also knows b. */
  private static boolean belongs(String name, Optional<HostPort> oldest, String... seeds) {
    return MergeRules.belongs(
        at("a"),
        "a",
        new NodeIdentity(1, name, oldest, Stream.of(seeds).map(MergeRulesTest::at).toList()),
        List.of(at("a"), at("b")),
        new SeedList(host -> Set.of(host.replace("alias-of-", ""))));
  }

  private static HostPort at(String host) {
    return new HostPort(host, 25520);
  }

  private static ClusterStatus part(String node, String runId, boolean hasResults, String... lost) {
    return new ClusterStatus(
        List.of(new ClusterStatus.NodeStatus(node, at(node).toString(), true, "", 0, List.of())),
        List.of(),
        runId,
        "",
        0,
        Double.NaN,
        List.of(),
        Stream.of(lost)
            .map(name -> new NodeDeparture(name, "lost", 1, 1, 1, 1, 1, 1, 0, 1, ""))
            .toList(),
        List.of(),
        "",
        List.of(),
        false,
        hasResults
            ? List.of(new ClusterStatus.WaitingRun("old", "alice", 1, "updates"))
            : List.of(),
        List.of());
  }
}
