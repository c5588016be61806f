package dev.starling.cluster.placement;

import akka.actor.Address;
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
 * This node's shard regions and allocation strategies, which place learners and route messages to
 * them. Movable learners are placed by {@link RoundRobinAllocation} and Akka's default strategy,
 * constrained by {@link RestingAllocation} and {@link SparingAllocation}. Learners with node-local
 * data are pinned to that node, as assigned by {@link dev.starling.run.DataPlacement}, and pipeline
 * stages to the nodes that {@link StagePlanner} chooses.
 */
public record LearnerPlacement(
    ActorRef<ShardingEnvelope<LearnerMessage>> movable,
    ActorRef<ShardingEnvelope<LearnerMessage>> pinned,
    RestingAllocation allocation,
    SparingAllocation sparing) {

  /** Starts this node's shard regions. Every node must call this before it joins. */
  public static LearnerPlacement init(ActorSystem<?> system, LaneGroup lanes) {
    Address self = Cluster.get(system).selfMember().address();
    SparingAllocation sparing =
        new SparingAllocation(
            new RoundRobinAllocation(
                ClusterSharding.get(system)
                    .defaultShardAllocationStrategy(ClusterShardingSettings.create(system)),
                self),
            self);
    RestingAllocation allocation = new RestingAllocation(sparing, SystemNanoClock.INSTANCE);
    return new LearnerPlacement(
        LearnerShards.init(system, lanes, allocation),
        PinnedShards.init(system, lanes),
        allocation,
        sparing);
  }

  /**
   * Sends {@code message} to a learner on any node.
   *
   * @param address the node to which the learner is pinned; empty for a movable learner
   */
  public void tell(int learner, Optional<String> address, LearnerMessage message) {
    if (address.isPresent()) {
      pinned.tell(new ShardingEnvelope<>(PinnedShards.entityId(learner, address.get()), message));
    } else {
      movable.tell(new ShardingEnvelope<>(Integer.toString(learner), message));
    }
  }
}
