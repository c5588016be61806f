package dev.starling.cluster.placement;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.cluster.typed.Cluster;
import dev.starling.actor.LearnerMessage;
import dev.starling.cluster.lane.LaneGroup;

/**
 * The Akka Cluster Sharding entity type of pinned learners, which train on a node's local data or
 * hold a pipeline stage there. The entity id is the learner's index and its node's address, such as
 * {@code 7@10.77.0.1:25520}. A node's learners form one shard, which {@link PinnedAllocation}
 * places only on that node.
 */
final class PinnedShards {
  private static final char AT = '@';
  private static final EntityTypeKey<LearnerMessage> TYPE =
      EntityTypeKey.create(LearnerMessage.class, "pinned-learner");

  private PinnedShards() {}

  /** Starts this node's shard region. Every node must call this before it joins. */
  static ActorRef<ShardingEnvelope<LearnerMessage>> init(ActorSystem<?> system, LaneGroup lanes) {
    return ClusterSharding.get(system)
        .init(
            LearnerEntities.of(TYPE, PinnedShards::learnerOf, PinnedShards::addressOf, lanes)
                .withAllocationStrategy(
                    new PinnedAllocation(Cluster.get(system).selfMember().address())));
  }

  /** Returns the entity id of a learner pinned to the node at {@code address}. */
  static String entityId(int learner, String address) {
    return learner + "" + AT + address;
  }

  private static int learnerOf(String entityId) {
    return Integer.parseInt(entityId.substring(0, entityId.indexOf(AT)));
  }

  private static String addressOf(String entityId) {
    return entityId.substring(entityId.indexOf(AT) + 1);
  }
}
