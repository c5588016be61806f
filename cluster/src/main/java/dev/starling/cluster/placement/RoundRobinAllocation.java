package dev.starling.cluster.placement;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.sharding.ShardCoordinator;
import akka.dispatch.Futures;
import dev.starling.cluster.NodeAddress;
import java.util.Comparator;
import java.util.List;
import scala.collection.immutable.IndexedSeq;
import scala.collection.immutable.Map;
import scala.collection.immutable.Set;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * A shard allocation strategy that puts shard s on the node of rank s mod N, by address. Shards
 * outlive a run, and Akka's strategy places them in the order of their first messages. After a run
 * of 16 learners on three nodes, a run of three could thus leave one node idle. Once a node has
 * come or gone, the layout no longer holds, and the delegate decides. Stateless.
 */
final class RoundRobinAllocation
    implements ShardCoordinator.ActorSystemDependentAllocationStrategy {
  private final ShardCoordinator.ShardAllocationStrategy strategy;
  private final Address self;

  /**
   * @param strategy the delegate
   * @param self address of this node, needed because the local region's actor path has no host
   */
  RoundRobinAllocation(ShardCoordinator.ShardAllocationStrategy strategy, Address self) {
    this.strategy = strategy;
    this.self = self;
  }

  @Override
  public void start(ActorSystem system) {
    if (strategy instanceof ShardCoordinator.ActorSystemDependentAllocationStrategy dependent) {
      dependent.start(system);
    }
  }

  @Override
  public Future<ActorRef> allocateShard(
      ActorRef requester, String shardId, Map<ActorRef, IndexedSeq<String>> current) {
    return isRoundRobin(current)
        ? Futures.successful(regionOf(shardId, regionsOf(current)))
        : strategy.allocateShard(requester, shardId, current);
  }

  /** A round-robin layout is uneven only while the rest of a run's shards are being allocated. */
  @Override
  public Future<Set<String>> rebalance(
      Map<ActorRef, IndexedSeq<String>> current, Set<String> inProgress) {
    return isRoundRobin(current)
        ? Futures.successful(CollectionConverters.asScala(List.<String>of()).<String>toSet())
        : strategy.rebalance(current, inProgress);
  }

  private boolean isRoundRobin(Map<ActorRef, IndexedSeq<String>> current) {
    List<ActorRef> regions = regionsOf(current);
    return !regions.isEmpty()
        && regions.stream()
            .allMatch(
                region ->
                    current.apply(region).forall(shard -> regionOf(shard, regions).equals(region)));
  }

  private List<ActorRef> regionsOf(Map<ActorRef, IndexedSeq<String>> current) {
    return CollectionConverters.asJava(current).keySet().stream()
        .sorted(Comparator.comparing(this::addressOf))
        .toList();
  }

  private static ActorRef regionOf(String shardId, List<ActorRef> regions) {
    return regions.get(Integer.parseInt(shardId) % regions.size());
  }

  private String addressOf(ActorRef region) {
    Address address = region.path().address();
    return NodeAddress.text(address.hasLocalScope() ? self : address);
  }
}
