package dev.starling.cluster.placement;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.ShardingMessageExtractor;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.cluster.typed.Cluster;
import dev.starling.actor.LearnerActor;
import dev.starling.actor.LearnerMessage;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.lane.LaneGroup;

/**
 * Hosts this node's learners as entities of Akka Cluster Sharding. The entity id is the learner's
 * index, its lane and its node's address, such as {@code 7-3@10.77.0.1:25520}. A node's learners
 * form one shard, which {@link PinnedAllocation} places only on that node. The run's coordinator,
 * and not Akka, moves learners, because only the coordinator knows whether a node has loaded the
 * data. Thread-safe.
 */
public final class LearnerShards {
  private static final String AT = "@";
  private static final String LANE_DISPATCHER = "starling.lane-dispatcher";
  private static final EntityTypeKey<LearnerMessage> TYPE =
      EntityTypeKey.create(LearnerMessage.class, "learner");

  private final ActorRef<ShardingEnvelope<LearnerMessage>> region;
  private final String address;

  /** Starts this node's shard region. Every node must do so before it joins. */
  public LearnerShards(ActorSystem<?> system, LaneGroup lanes) {
    Address self = Cluster.get(system).selfMember().address();
    address = NodeAddress.text(self);
    region =
        ClusterSharding.get(system)
            .init(
                Entity.of(TYPE, context -> actorOf(context.getEntityId(), lanes))
                    .withMessageExtractor(new Extractor())
                    .withEntityProps(DispatcherSelector.fromConfig(LANE_DISPATCHER))
                    .withStopMessage(LearnerMessage.Stop.INSTANCE)
                    .withAllocationStrategy(new PinnedAllocation(self)));
  }

  /**
   * Asks a learner's actor on this node to take its slot. The region may drop the request while it
   * has no shard.
   */
  public void start(int learner, int lane) {
    String id = Integer.toString(learner) + LaneGroup.LANE_MARK + lane + AT + address;
    region.tell(new ShardingEnvelope<>(id, LearnerMessage.Start.INSTANCE));
  }

  private static Behavior<LearnerMessage> actorOf(String entityId, LaneGroup lanes) {
    int mark = entityId.indexOf(LaneGroup.LANE_MARK);
    int learner = Integer.parseInt(entityId.substring(0, mark));
    int lane = Integer.parseInt(entityId.substring(mark + 1, entityId.indexOf(AT)));
    return LearnerActor.create(learner, lanes.lane(lane));
  }

  private static final class Extractor
      extends ShardingMessageExtractor<ShardingEnvelope<LearnerMessage>, LearnerMessage> {
    @Override
    public String entityId(ShardingEnvelope<LearnerMessage> envelope) {
      return envelope.entityId();
    }

    @Override
    public String shardId(String entityId) {
      return entityId.substring(entityId.indexOf(AT) + 1);
    }

    @Override
    public LearnerMessage unwrapMessage(ShardingEnvelope<LearnerMessage> envelope) {
      return envelope.message();
    }
  }
}
