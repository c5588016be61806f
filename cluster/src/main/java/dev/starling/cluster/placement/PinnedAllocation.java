package dev.starling.cluster.placement;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.cluster.sharding.ShardCoordinator;
import akka.dispatch.Futures;
import dev.starling.cluster.NodeAddress;
import java.util.Map;
import java.util.Set;
import scala.collection.immutable.IndexedSeq;
import scala.concurrent.Future;

/**
 * A shard allocation strategy that places a shard only on the node whose address is the shard id.
 * The shard stays unallocated while that node is absent, and is never rebalanced. Stateless.
 */
final class PinnedAllocation extends ShardCoordinator.AbstractShardAllocationStrategy {
  private final Address self;

  /**
   * @param self address of this node, needed because the local region's actor path has no host
   */
  PinnedAllocation(Address self) {
    this.self = self;
  }

  @Override
  public Future<ActorRef> allocateShard(
      ActorRef requester, String shardId, Map<ActorRef, IndexedSeq<String>> current) {
    for (ActorRef region : current.keySet()) {
      if (addressOf(region).equals(shardId)) {
        return Futures.successful(region);
      }
    }
    // Never completes: the requesting region retries, and each retry sees the current regions.
    return Futures.<ActorRef>promise().future();
  }

  @Override
  public Future<Set<String>> rebalance(
      Map<ActorRef, IndexedSeq<String>> current, Set<String> inProgress) {
    return Futures.successful(Set.of());
  }

  private String addressOf(ActorRef region) {
    Address address = region.path().address();
    return NodeAddress.text(address.hasLocalScope() ? self : address);
  }
}
