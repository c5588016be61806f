package dev.starling.cluster.placement;

import akka.actor.typed.DispatcherSelector;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.ShardingMessageExtractor;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import dev.starling.actor.LearnerActor;
import dev.starling.actor.LearnerMessage;
import dev.starling.cluster.lane.LaneGroup;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/** Defines learners as Akka Cluster Sharding entities, whether pinned or movable. Stateless. */
final class LearnerEntities {
  private static final String LANE_DISPATCHER = "starling.lane-dispatcher";

  private LearnerEntities() {}

  /**
   * Creates the entity definition for one type of learners.
   *
   * @param learnerOf maps an entity id to its learner index
   * @param shardOf maps an entity id to its shard; must be the same on every node
   * @param lanes the lanes that run this node's learners
   */
  static Entity<LearnerMessage, ShardingEnvelope<LearnerMessage>> of(
      EntityTypeKey<LearnerMessage> type,
      ToIntFunction<String> learnerOf,
      UnaryOperator<String> shardOf,
      LaneGroup lanes) {
    return Entity.of(
            type,
            context -> {
              int learner = learnerOf.applyAsInt(context.getEntityId());
              boolean isSpread = context.getEntityId().startsWith(learner + LaneGroup.SPREAD_MARK);
              return LearnerActor.create(learner, lanes.laneOf(learner, isSpread));
            })
        .withMessageExtractor(new Extractor(shardOf))
        .withEntityProps(DispatcherSelector.fromConfig(LANE_DISPATCHER))
        .withStopMessage(LearnerMessage.Stop.INSTANCE);
  }

  private static final class Extractor
      extends ShardingMessageExtractor<ShardingEnvelope<LearnerMessage>, LearnerMessage> {
    private final UnaryOperator<String> shardOf;

    Extractor(UnaryOperator<String> shardOf) {
      this.shardOf = shardOf;
    }

    @Override
    public String entityId(ShardingEnvelope<LearnerMessage> envelope) {
      return envelope.entityId();
    }

    @Override
    public String shardId(String entityId) {
      return shardOf.apply(entityId);
    }

    @Override
    public LearnerMessage unwrapMessage(ShardingEnvelope<LearnerMessage> envelope) {
      return envelope.message();
    }
  }
}
