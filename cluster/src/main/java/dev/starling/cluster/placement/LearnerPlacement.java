package dev.starling.cluster.placement;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.cluster.sharding.typed.ClusterShardingSettings;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.typed.Cluster;
import dev.starling.actor.LearnerMessage;
import dev.starling.cluster.lane.LaneGroup;
import java.util.Optional;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Where learners live, and the ways to them from this node. Those who may live anywhere go where
 * Akka's own strategy has room for them, as {@link RestingAllocation} and {@link SparingAllocation}
 * let it; those whose data lie on one node live there, as {@link dev.starling.run.DataPlacement}
 * has divided them, and stages of a model where {@link StagePlanner} has put them.
 */
public record LearnerPlacement(
    ActorRef<ShardingEnvelope<LearnerMessage>> movable,
    ActorRef<ShardingEnvelope<LearnerMessage>> pinned,
    RestingAllocation allocation,
    SparingAllocation sparing) {

  /** Starts this node's regions; on every node, before it joins. */
  public static LearnerPlacement init(ActorSystem<?> system, LaneGroup lanes) {
    SparingAllocation sparing =
        new SparingAllocation(
            ClusterSharding.get(system)
                .defaultShardAllocationStrategy(ClusterShardingSettings.create(system)),
            Cluster.get(system).selfMember().address());
    RestingAllocation allocation = new RestingAllocation(sparing, SystemNanoClock.INSTANCE);
    return new LearnerPlacement(
        LearnerShards.init(system, lanes, allocation),
        PinnedShards.init(system, lanes),
        allocation,
        sparing);
  }

  /**
   * Sends {@code message} to a learner, wherever it is.
   *
   * @param address of the node to which it is pinned; empty when it is not
   */
  public void tell(int learner, Optional<String> address, LearnerMessage message) {
    if (address.isPresent()) {
      pinned.tell(new ShardingEnvelope<>(PinnedShards.entityId(learner, address.get()), message));
    } else {
      movable.tell(new ShardingEnvelope<>(Integer.toString(learner), message));
    }
  }
}
