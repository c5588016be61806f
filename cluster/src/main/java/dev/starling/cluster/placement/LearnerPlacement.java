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
import dev.starling.run.NodeCapacity;
import dev.starling.run.RunDescription;
import java.util.List;
import java.util.Optional;
import org.agrona.concurrent.SystemNanoClock;

/**
 * This node's shard regions and allocation strategies, which place learners and route messages to
 * them. Movable learners are placed by {@link RoundRobinAllocation} and Akka's default strategy,
 * constrained by {@link RestingAllocation} and {@link SparingAllocation}. {@link SpreadAllocation}
 * places those of a run that uses every core. Learners with node-local data are pinned to that
 * node, as assigned by {@link dev.starling.run.DataPlacement}, and pipeline stages to the nodes
 * that {@link StagePlanner} chooses.
 */
public record LearnerPlacement(
    ActorRef<ShardingEnvelope<LearnerMessage>> movable,
    ActorRef<ShardingEnvelope<LearnerMessage>> pinned,
    ActorRef<ShardingEnvelope<LearnerMessage>> spread,
    List<RestingAllocation> allocations,
    SparingAllocation movableSparing,
    SparingAllocation spreadSparing) {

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
    SparingAllocation spreadSparing =
        new SparingAllocation(new SpreadAllocation(Cluster.get(system)), self);
    RestingAllocation spreading = new RestingAllocation(spreadSparing, SystemNanoClock.INSTANCE);
    return new LearnerPlacement(
        LearnerShards.init(system, lanes, allocation),
        PinnedShards.init(system, lanes),
        SpreadShards.init(system, lanes, spreading),
        List.of(allocation, spreading),
        sparing,
        spreadSparing);
  }

  /** Returns the strategy that keeps the learners of {@code run} off excluded nodes. */
  public SparingAllocation sparing(RunDescription run) {
    return NodeCapacity.isSpread(run) ? spreadSparing : movableSparing;
  }

  /** Pauses rebalancing for {@code durationNs} from now; 0 resumes it. */
  public void rest(long durationNs) {
    allocations.forEach(allocation -> allocation.rest(durationNs));
  }

  /**
   * Sends {@code message} to a learner on any node.
   *
   * @param address the node to which the learner is pinned; empty for a movable learner
   */
  public void tell(
      RunDescription run, int learner, Optional<String> address, LearnerMessage message) {
    if (address.isPresent()) {
      pinned.tell(new ShardingEnvelope<>(PinnedShards.entityId(learner, address.get()), message));
    } else if (NodeCapacity.isSpread(run)) {
      spread.tell(new ShardingEnvelope<>(SpreadShards.id(learner, run.learners()), message));
    } else {
      movable.tell(new ShardingEnvelope<>(Integer.toString(learner), message));
    }
  }
}
