package dev.starling.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.ShardRegion;
import akka.cluster.sharding.typed.ClusterShardingSettings;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import akka.cluster.sharding.typed.javadsl.EntityTypeKey;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.membership.TestMember;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Against Akka's own coordinator, on two members. */
class SparingAllocationTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int SHARDS = 6;
  private static final EntityTypeKey<String> TYPE = EntityTypeKey.create(String.class, "spared");
  private static final Config QUICK =
      ConfigFactory.parseString("akka.cluster.sharding.rebalance-interval = 100ms");

  @Test
  void shouldDealShardsAnewWheneverOtherNodesAreSpared() {
    try (TestMember first = new TestMember(QUICK).form();
        TestMember second = new TestMember(ConfigFactory.empty()).join(first).awaitUp()) {
      TestProbe<String> homes = TestProbe.create(first.system);
      SparingAllocation allocation = init(first, homes.getRef());
      init(second, homes.getRef());
      String one = addressOf(first);
      String other = addressOf(second);
      homes.awaitAssert(TIMEOUT, () -> assertThat(regions(first)).isEqualTo(2));

      assertThat(dealt(first, allocation, homes)).contains(one, other);
      assertThat(dealt(first, allocation, homes, other)).containsOnly(one);
      allocation.spare(List.of(other));
      assertThat(allocation.isSettled()).as("the same again").isTrue();
      assertThat(dealt(first, allocation, homes, one)).containsOnly(other);
      assertThat(Collections.frequency(dealt(first, allocation, homes), one)).isEqualTo(SHARDS / 2);
      assertThat(dealt(first, allocation, homes, one, other))
          .as("nobody else is left")
          .contains(one, other);

      allocation.goOnSparing(List.of(one));
      assertThat(allocation.isSettled()).as("in mid-run").isTrue();
      homes.awaitAssert(TIMEOUT, () -> assertThat(shards(first)).as("left behind").isZero());
    }
  }

  @Test
  void shouldSpreadTheFirstShardsEvenlyInWhateverOrderTheyAreAskedFor() {
    try (TestMember first = new TestMember(QUICK).form();
        TestMember second = new TestMember(ConfigFactory.empty()).join(first).awaitUp()) {
      TestProbe<String> homes = TestProbe.create(first.system);
      init(first, homes.getRef());
      init(second, homes.getRef());
      homes.awaitAssert(TIMEOUT, () -> assertThat(regions(first)).isEqualTo(2));

      // By load alone, the shards 0 and 1 would share a node.
      String[] nodes = new String[4];
      for (int id : new int[] {0, 2, 1, 3}) {
        ClusterSharding.get(first.system).entityRefFor(TYPE, Integer.toString(id)).tell("where");
        nodes[id] = homes.receiveMessage(TIMEOUT);
      }

      assertThat(nodes[0]).isNotEqualTo(nodes[1]).isEqualTo(nodes[2]);
      assertThat(nodes[3]).isEqualTo(nodes[1]);
    }
  }

  private static List<String> dealt(
      TestMember member, SparingAllocation allocation, TestProbe<String> homes, String... spared) {
    allocation.spare(List.of(spared));
    homes.awaitAssert(TIMEOUT, () -> assertThat(allocation.isSettled()).isTrue());
    for (int id = 0; id < SHARDS; id++) {
      ClusterSharding.get(member.system).entityRefFor(TYPE, Integer.toString(id)).tell("where");
    }
    return homes.receiveSeveralMessages(SHARDS, TIMEOUT);
  }

  private static int regions(TestMember member) {
    return ((ShardRegion.CurrentRegions) ask(member, ShardRegion.getCurrentRegionsInstance()))
        .getRegions()
        .size();
  }

  private static int shards(TestMember member) {
    return ((ShardRegion.CurrentShardRegionState)
            ask(member, ShardRegion.getShardRegionStateInstance()))
        .getShards()
        .size();
  }

  private static Object ask(TestMember member, Object question) {
    return Patterns.ask(
            akka.cluster.sharding.ClusterSharding.get(member.system).shardRegion(TYPE.name()),
            question,
            TIMEOUT)
        .toCompletableFuture()
        .join();
  }

  private static SparingAllocation init(TestMember member, ActorRef<String> homes) {
    ClusterSharding sharding = ClusterSharding.get(member.system);
    SparingAllocation allocation =
        new SparingAllocation(
            new RoundRobinAllocation(
                sharding.defaultShardAllocationStrategy(
                    ClusterShardingSettings.create(member.system)),
                member.system.address()),
            member.system.address());
    sharding.init(
        Entity.of(
                TYPE,
                context ->
                    Behaviors.<String>receiveMessage(
                        question -> {
                          homes.tell(addressOf(member));
                          return Behaviors.same();
                        }))
            .withAllocationStrategy(allocation));
    return allocation;
  }

  private static String addressOf(TestMember member) {
    return NodeAddress.text(member.system.address());
  }
}
