package dev.starling.cluster.joining;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.joining.ClusterBootstrap.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs the bootstrap decision in virtual time, on random networks and schedules. */
class ClusterBootstrapTest {
  private static final HostPort LOW = new HostPort("10.0.0.1", 25520);
  private static final HostPort MIDDLE = new HostPort("10.0.0.9", 25520);
  private static final HostPort HIGH = new HostPort("10.0.0.10", 25520);

  @Test
  void shouldFormOneClusterWhateverTheStartTimesAddressesAndListOrders() {
    for (int seed = 1; seed <= 500; seed++) {
      Simulation nodes = new Simulation(seed);
      nodes.runUntil(200);
      assertThat(nodes.clusters).as("clusters, seed %d", seed).isEqualTo(1);
      assertThat(nodes.all).as("members, seed %d", seed).allMatch(node -> node.isMember);
    }
  }

  @Test
  void shouldNeverFormTwoClustersWhileNodesSeeDifferentPartsOfTheList() {
    int formedWhileImpaired = 0;
    for (int seed = 1; seed <= 1000; seed++) {
      Simulation nodes = new Simulation(seed);
      for (Node node : nodes.all) {
        node.unresolved.addAll(
            nodes.all.stream().filter(each -> each != node && nodes.random.nextBoolean()).toList());
      }
      nodes.runUntil(200);
      formedWhileImpaired += nodes.clusters;
      nodes.all.forEach(node -> node.unresolved.clear());
      nodes.runUntil(400);
      assertThat(nodes.clusters).as("clusters, seed %d", seed).isEqualTo(1);
      assertThat(nodes.all).as("members, seed %d", seed).allMatch(node -> node.isMember);
    }
    assertThat(formedWhileImpaired).as("runs that elect with partial views").isGreaterThan(500);
  }

  @Test
  void shouldFormAClusterOnlyInAPartitionWithMoreThanHalfOfTheList() {
    for (int seed = 1; seed <= 300; seed++) {
      Simulation nodes = new Simulation(seed);
      int size = nodes.all.size();
      List<Node> left = nodes.all.subList(0, nodes.random.nextInt(size + 1));
      List<Node> right = nodes.all.subList(left.size(), size);
      left.forEach(node -> node.unresolved.addAll(right));
      right.forEach(node -> node.unresolved.addAll(left));
      nodes.runUntil(200);
      for (List<Node> side : List.of(left, right)) {
        assertThat(side)
            .as("seed %d", seed)
            .allMatch(node -> node.isMember == (2 * side.size() > size));
      }
    }
  }

  @Test
  void shouldLetTheLowestAddressStandFirstAndTheOthersInTurn() {
    List<SeedState> all = List.of(free(HIGH), free(MIDDLE), free(LOW));
    assertThat(new ClusterBootstrap(LOW, 0).next(3, all, 0)).isEqualTo(Step.STAND);
    ClusterBootstrap middle = new ClusterBootstrap(MIDDLE, 0);
    assertThat(middle.next(3, all, 0)).isEqualTo(Step.AWAIT_LOWER);
    assertThat(middle.next(3, all, ClusterBootstrap.TURN_NS - 1)).isEqualTo(Step.AWAIT_LOWER);
    assertThat(middle.next(3, all, ClusterBootstrap.TURN_NS)).isEqualTo(Step.STAND);
  }

  @Test
  void shouldWaitALittleForMissingNodes() {
    List<SeedState> two = List.of(free(MIDDLE), free(HIGH));
    ClusterBootstrap founding = new ClusterBootstrap(MIDDLE, 0);
    assertThat(founding.next(3, two, ClusterBootstrap.GRACE_NS - 1)).isEqualTo(Step.AWAIT_MISSING);
    assertThat(founding.next(3, two, ClusterBootstrap.GRACE_NS)).isEqualTo(Step.STAND);
    assertThat(new ClusterBootstrap(LOW, 0).next(1, List.of(free(LOW)), 0)).isEqualTo(Step.STAND);
  }

  @Test
  void shouldCountANodeOnceAndNotStandUnlessListed() {
    ClusterBootstrap founding = new ClusterBootstrap(LOW, 0);
    assertThat(founding.next(3, List.of(free(LOW), free(LOW)), ClusterBootstrap.GRACE_NS))
        .isEqualTo(Step.AWAIT_QUORUM);
    assertThat(founding.next(2, List.of(free(MIDDLE), free(HIGH)), ClusterBootstrap.GRACE_NS))
        .isEqualTo(Step.AWAIT_QUORUM);
  }

  @Test
  void shouldNotBeElectedByOldVotesOrBesideAMember() {
    SeedState own = new SeedState(LOW, false, Optional.of(LOW));
    SeedState other = new SeedState(MIDDLE, false, Optional.of(LOW));
    SeedState member = new SeedState(HIGH, true, Optional.empty());
    ClusterBootstrap founding = new ClusterBootstrap(LOW, 0);
    assertThat(founding.isElected(3, List.of(own, other), 0)).isTrue();
    assertThat(founding.isElected(3, List.of(own, own), 0)).isFalse();
    assertThat(founding.isElected(3, List.of(own, other), Ballot.LEASE_NS / 2)).isFalse();
    assertThat(founding.isElected(3, List.of(own, other, member), 0)).isFalse();
  }

  @Test
  void shouldFreeAVoteWhenItsLeaseExpires() {
    Ballot ballot = new Ballot();
    ballot.request(LOW, 0);
    ballot.request(HIGH, Ballot.LEASE_NS - 1);
    assertThat(ballot.holder(Ballot.LEASE_NS - 1)).contains(LOW);
    ballot.request(HIGH, Ballot.LEASE_NS);
    assertThat(ballot.holder(Ballot.LEASE_NS)).contains(HIGH);
  }

  @Test
  void shouldSayForWhomANodeWaitsAndWhy() {
    SeedRound alone =
        new SeedRound(
            LOW, List.of(LOW, HIGH), List.of(free(LOW)), List.of("no node is listening at b"));
    assertThat(alone.describe(Step.AWAIT_QUORUM))
        .isEqualTo(
            "1 of its 3 nodes are up, waiting for a quorum of 2; missing:"
                + " 10.0.0.10:25520 is connected but does not reply; missing: no node is"
                + " listening at b");
    SeedRound both =
        new SeedRound(HIGH, List.of(HIGH, MIDDLE), List.of(free(HIGH), free(MIDDLE)), List.of());
    assertThat(both.describe(Step.AWAIT_LOWER)).contains("waiting for 10.0.0.9:25520");
    SeedRound unlisted = new SeedRound(HIGH, List.of(LOW, LOW), List.of(free(LOW)), List.of());
    assertThat(unlisted.describe(Step.AWAIT_QUORUM))
        .contains("no entry of --join resolves to this node", "resolve to the same node 10.0.0.1:");
  }

  private static SeedState free(HostPort node) {
    return new SeedState(node, false, Optional.empty());
  }

  private static final class Node {
    final HostPort address;
    final int startSecond;
    final ClusterBootstrap founding;
    final Ballot ballot = new Ballot();

    /** Nodes that this one cannot find through its list. */
    final List<Node> unresolved = new ArrayList<>();

    boolean isMember;
    int nextSecond;

    /** The answers of the last probe; the node acts on them in its next turn. */
    Optional<SeedRound> probed = Optional.empty();

    Node(HostPort address, int startSecond) {
      this.address = address;
      this.startSecond = startSecond;
      nextSecond = startSecond;
      founding = new ClusterBootstrap(address, TimeUnit.SECONDS.toNanos(startSecond));
    }

    SeedState state(long nowNs) {
      return new SeedState(address, isMember, isMember ? Optional.empty() : ballot.holder(nowNs));
    }
  }

  /** One to seven nodes that follow the loop of {@code ClusterEntry}. */
  private static final class Simulation {
    final Random random;
    final List<Node> all = new ArrayList<>();
    int clusters;
    private int second;

    Simulation(int seed) {
      random = new Random(seed);
      int spreadSeconds = 1 + random.nextInt(random.nextBoolean() ? 3 : 100);
      for (int host : random.ints(1, 120).distinct().limit(1 + seed % 7).toArray()) {
        all.add(new Node(new HostPort("10.0.0." + host, 25520), random.nextInt(spreadSeconds)));
      }
    }

    void runUntil(int endSecond) {
      for (; second < endSecond; second++) {
        for (Node node : all) {
          if (!node.isMember && node.nextSecond == second) {
            node.nextSecond += 1 + random.nextInt(3);
            turn(node, TimeUnit.SECONDS.toNanos(second));
          }
        }
      }
    }

    private void turn(Node node, long nowNs) {
      if (node.probed.isEmpty()) {
        node.probed = Optional.of(probe(node, nowNs));
        return;
      }
      SeedRound round = node.probed.get();
      node.probed = Optional.empty();
      if (node.founding.next(round.listed(), round.answers(), nowNs) == Step.STAND
          && isElected(node, round, nowNs)) {
        clusters++;
        node.isMember = true;
      } else {
        node.isMember = at(round.contacts()).stream().anyMatch(other -> other.isMember);
      }
    }

    private SeedRound probe(Node node, long nowNs) {
      List<Node> seen = new ArrayList<>(all);
      seen.removeIf(other -> other.startSecond > second || node.unresolved.contains(other));
      Collections.shuffle(seen, random);
      return new SeedRound(
          node.address,
          seen.stream().map(other -> other.address).toList(),
          seen.stream().map(other -> other.state(nowNs)).toList(),
          IntStream.range(seen.size(), all.size()).mapToObj(i -> "absent").toList());
    }

    private boolean isElected(Node node, SeedRound round, long nowNs) {
      node.ballot.request(node.address, nowNs);
      if (!node.ballot.holder(nowNs).equals(Optional.of(node.address))) {
        return false;
      }
      List<Node> voters = at(round.found());
      voters.forEach(voter -> voter.ballot.request(node.address, nowNs));
      return node.founding.isElected(
          round.listed(), voters.stream().map(voter -> voter.state(nowNs)).toList(), 0);
    }

    private List<Node> at(List<HostPort> addresses) {
      return all.stream().filter(node -> addresses.contains(node.address)).toList();
    }
  }
}
