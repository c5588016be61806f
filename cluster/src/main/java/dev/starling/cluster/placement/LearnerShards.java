package dev.starling.cluster.placement;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import dev.starling.actor.LearnerMessage;
import dev.starling.cluster.lane.LaneGroup;

/**
 * The Akka Cluster Sharding entity type of movable learners, whose data every node can read. The
 * entity id is the learner's index, and the entity may run on any node.
 */
public final class LearnerShards {
  /** Ten times the largest planned number of nodes. Must be equal on all nodes and never change. */
  public static final int SHARDS = 100;

  private static final EntityTypeKey<LearnerMessage> TYPE =
      EntityTypeKey.create(LearnerMessage.class, "learner");

  private LearnerShards() {}

  /** Starts this node's shard region. Every node must call this before it joins. */
  static ActorRef<ShardingEnvelope<LearnerMessage>> init(
      ActorSystem<?> system, LaneGroup lanes, RestingAllocation allocation) {
    return ClusterSharding.get(system)
        .init(
            LearnerEntities.of(TYPE, Integer::parseInt, LearnerShards::shardOf, lanes)
                .withAllocationStrategy(allocation));
  }

  private static String shardOf(String entityId) {
    return Integer.toString(Math.floorMod(Integer.parseInt(entityId), SHARDS));
  }
}
