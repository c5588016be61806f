package dev.starling.cluster.placement;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.cluster.sharding.ShardCoordinator;
import akka.dispatch.Futures;
import org.agrona.concurrent.NanoClock;
import scala.collection.immutable.IndexedSeq;
import scala.collection.immutable.Map;
import scala.collection.immutable.Set;
import scala.concurrent.Future;

/**
 * A shard allocation strategy that delegates to another but can pause rebalancing. A learner that
 * migrated after its run's clocks had stopped would lose its model before the model is collected.
 * Migrations in progress continue. Any thread may pause it. Akka consults the instance on the
 * oldest member, which also hosts the run's coordinator.
 */
public final class RestingAllocation
    implements ShardCoordinator.ActorSystemDependentAllocationStrategy {
  private final ShardCoordinator.ShardAllocationStrategy strategy;
  private final NanoClock clock;
  private volatile long untilNs;

  /**
   * @param strategy the delegate
   */
  public RestingAllocation(ShardCoordinator.ShardAllocationStrategy strategy, NanoClock clock) {
    this.strategy = strategy;
    this.clock = clock;
    untilNs = clock.nanoTime();
  }

  /** Pauses rebalancing for {@code durationNs} from now; 0 resumes it. */
  public void rest(long durationNs) {
    untilNs = clock.nanoTime() + durationNs;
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
    return strategy.allocateShard(requester, shardId, current);
  }

  @Override
  public Future<Set<String>> rebalance(
      Map<ActorRef, IndexedSeq<String>> current, Set<String> inProgress) {
    return clock.nanoTime() - untilNs < 0
        ? Futures.successful(scala.collection.immutable.Set$.MODULE$.<String>empty())
        : strategy.rebalance(current, inProgress);
  }
}
