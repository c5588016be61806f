package dev.starling.cluster.placement;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import dev.starling.actor.LearnerMessage;
import dev.starling.cluster.lane.LaneGroup;

/**
 * The Akka Cluster Sharding entity type of learners that are spread over all cores. Each is a shard
 * of its own, with an id such as {@code 7-of-12}. Shards outlive a run, so the id includes the
 * number of learners: a run of another size then gets its own placement without moving any shard.
 */
final class SpreadShards {
  private static final EntityTypeKey<LearnerMessage> TYPE =
      EntityTypeKey.create(LearnerMessage.class, "spread-learner");

  private SpreadShards() {}

  /** Starts this node's shard region. Every node must call this before it joins. */
  static ActorRef<ShardingEnvelope<LearnerMessage>> init(
      ActorSystem<?> system, LaneGroup lanes, RestingAllocation allocation) {
    return ClusterSharding.get(system)
        .init(
            LearnerEntities.of(TYPE, SpreadShards::learnerOf, id -> id, lanes)
                .withAllocationStrategy(allocation));
  }

  static String id(int learner, int learners) {
    return learner + LaneGroup.SPREAD_MARK + learners;
  }

  static int learnerOf(String id) {
    return Integer.parseInt(id.split(LaneGroup.SPREAD_MARK, 2)[0]);
  }

  static int runSizeOf(String id) {
    return Integer.parseInt(id.split(LaneGroup.SPREAD_MARK, 2)[1]);
  }
}
