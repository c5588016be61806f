package dev.starling.cluster.placement;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.sharding.ShardCoordinator;
import akka.cluster.typed.Cluster;
import akka.dispatch.Futures;
import dev.starling.cluster.CapacityRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import scala.collection.immutable.IndexedSeq;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The shard allocation strategy of {@link SpreadShards}, which applies {@link LaneBalance} to the
 * lanes that the members announce. Used by Akka's shard coordinator only.
 */
final class SpreadAllocation extends ShardCoordinator.AbstractShardAllocationStrategy {
  /** A tenth of the learners move at a time, because each needs the model of one that stays. */
  private static final int LEARNERS_PER_MOVE = 10;

  private final Cluster cluster;

  /** The target of each shard that the last rebalancing took from its node. */
  private final Map<String, ActorRef> targets = new HashMap<>();

  private record Node(ActorRef region, int lanes, List<String> shards) {}

  SpreadAllocation(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public Future<ActorRef> allocateShard(
      ActorRef requester, String shardId, Map<ActorRef, IndexedSeq<String>> current) {
    List<Node> nodes = available(current);
    ActorRef target = targets.remove(shardId);
    if (nodes.stream().anyMatch(node -> node.region().equals(target))) {
      return Futures.successful(target);
    }
    if (nodes.isEmpty()) {
      // Never completes: the requesting region retries.
      return Futures.<ActorRef>promise().future();
    }
    int node =
        balance(nodes, SpreadShards.runSizeOf(shardId)).nodeFor(SpreadShards.learnerOf(shardId));
    return Futures.successful(nodes.get(node).region());
  }

  @Override
  public Future<Set<String>> rebalance(
      Map<ActorRef, IndexedSeq<String>> current, Set<String> inProgress) {
    List<Node> nodes = available(current);
    // A hand-over waits for every region, so it would stall while one is unreachable.
    if (!inProgress.isEmpty() || nodes.size() < current.size()) {
      return Futures.successful(Set.of());
    }
    targets.clear();
    Set<Integer> sizes =
        nodes.stream()
            .flatMap(node -> node.shards().stream())
            .map(SpreadShards::runSizeOf)
            .collect(Collectors.toSet());
    for (int size : sizes) {
      balance(nodes, size)
          .rebalance(Math.max(1, size / LEARNERS_PER_MOVE))
          .forEach(
              (learner, node) ->
                  targets.put(SpreadShards.id(learner, size), nodes.get(node).region()));
    }
    return Futures.successful(Set.copyOf(targets.keySet()));
  }

  private static LaneBalance balance(List<Node> nodes, int learners) {
    LaneBalance balance = new LaneBalance(learners, nodes.stream().mapToInt(Node::lanes).toArray());
    for (int node = 0; node < nodes.size(); node++) {
      for (String shard : nodes.get(node).shards()) {
        if (SpreadShards.runSizeOf(shard) == learners) {
          balance.put(SpreadShards.learnerOf(shard), node);
        }
      }
    }
    return balance;
  }

  /** Returns the reachable members that have a region and are not leaving, by address. */
  private List<Node> available(Map<ActorRef, IndexedSeq<String>> current) {
    Map<Address, ActorRef> regions = new HashMap<>();
    current.keySet().forEach(region -> regions.put(addressOf(region), region));
    ClusterEvent.CurrentClusterState state = cluster.state();
    List<Node> nodes = new ArrayList<>();
    for (Member member : state.getMembers()) {
      ActorRef region = regions.get(member.address());
      if (region != null && isStaying(member) && !state.getUnreachable().contains(member)) {
        // The user's Akka settings may have replaced the roles.
        int lanes = Math.max(1, CapacityRole.read(member).lanes());
        nodes.add(new Node(region, lanes, CollectionConverters.asJava(current.get(region))));
      }
    }
    return nodes;
  }

  private static boolean isStaying(Member member) {
    return List.of(MemberStatus.joining(), MemberStatus.weaklyUp(), MemberStatus.up())
        .contains(member.status());
  }

  private Address addressOf(ActorRef region) {
    Address address = region.path().address();
    return address.hasLocalScope() ? cluster.selfMember().address() : address;
  }
}
