package dev.starling.cluster.placement;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.sharding.ShardCoordinator;
import akka.dispatch.Futures;
import dev.starling.cluster.NodeAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import scala.collection.immutable.IndexedSeq;
import scala.collection.immutable.Map;
import scala.collection.immutable.Set;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;

/**
 * A shard allocation strategy that delegates to another but avoids spared (excluded) nodes as long
 * as any other node exists. Shards outlive a run, so all are reallocated before a run whose
 * excluded nodes differ from the previous run's. Thread-safe. Akka consults the instance on the
 * oldest member, which also hosts the run's coordinator.
 */
public final class SparingAllocation
    implements ShardCoordinator.ActorSystemDependentAllocationStrategy {
  private final ShardCoordinator.ShardAllocationStrategy strategy;
  private final Address self;
  private Collection<String> spared = new HashSet<>();
  private Deal deal = Deal.DONE;

  /** Whether an excluded node may still hold shards from a time when no other node existed. */
  private boolean hasStrays;

  private enum Deal {
    ASKED,
    UNDER_WAY,
    DONE
  }

  /**
   * @param self address of this node, needed because the local region's actor path has no host
   */
  public SparingAllocation(ShardCoordinator.ShardAllocationStrategy strategy, Address self) {
    this.strategy = strategy;
    this.self = self;
  }

  /** Excludes these nodes for a new run, whose learners should start once {@link #isSettled()}. */
  public synchronized void spare(Collection<String> addresses) {
    if (hasStrays || !addresses.containsAll(spared) || !spared.containsAll(addresses)) {
      deal = Deal.ASKED;
    }
    goOnSparing(addresses);
  }

  /** Excludes these nodes for a run that is taken over, without reallocating all its shards. */
  public synchronized void goOnSparing(Collection<String> addresses) {
    spared = new HashSet<>(addresses);
  }

  /**
   * Returns whether reallocation is complete, so that a learner started now will not be moved by
   * it.
   */
  public synchronized boolean isSettled() {
    return deal == Deal.DONE;
  }

  @Override
  public void start(ActorSystem system) {
    if (strategy instanceof ShardCoordinator.ActorSystemDependentAllocationStrategy dependent) {
      dependent.start(system);
    }
  }

  @Override
  public synchronized Future<ActorRef> allocateShard(
      ActorRef requester, String shardId, Map<ActorRef, IndexedSeq<String>> current) {
    return strategy.allocateShard(requester, shardId, withoutSpared(current));
  }

  @Override
  public synchronized Future<Set<String>> rebalance(
      Map<ActorRef, IndexedSeq<String>> current, Set<String> inProgress) {
    if (deal == Deal.ASKED) {
      List<String> all = shardsOf(current, region -> true);
      deal = all.isEmpty() ? Deal.DONE : Deal.UNDER_WAY;
      return move(all);
    }
    Map<ActorRef, IndexedSeq<String>> rest = withoutSpared(current);
    List<String> strays = shardsOf(current, this::isSpared);
    hasStrays = !strays.isEmpty();
    if (inProgress.isEmpty()) {
      deal = Deal.DONE;
      if (hasStrays && rest.size() < current.size()) {
        // Move one shard at a time: a migrating learner may need the model of one that stays.
        return move(strays.subList(0, 1));
      }
    }
    return strategy.rebalance(rest, inProgress);
  }

  private static Future<Set<String>> move(List<String> shards) {
    return Futures.successful(CollectionConverters.asScala(shards).<String>toSet());
  }

  private static List<String> shardsOf(
      Map<ActorRef, IndexedSeq<String>> current, Predicate<ActorRef> regions) {
    return CollectionConverters.asJava(current).entrySet().stream()
        .filter(region -> regions.test(region.getKey()))
        .flatMap(region -> CollectionConverters.asJava(region.getValue()).stream())
        .toList();
  }

  private Map<ActorRef, IndexedSeq<String>> withoutSpared(Map<ActorRef, IndexedSeq<String>> all) {
    Map<ActorRef, IndexedSeq<String>> rest =
        Map.from(all.iterator().filter(region -> !isSpared(region._1())));
    return rest.isEmpty() ? all : rest;
  }

  private boolean isSpared(ActorRef region) {
    Address address = region.path().address();
    return spared.contains(NodeAddress.text(address.hasLocalScope() ? self : address));
  }
}
