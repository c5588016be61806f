package dev.starling.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.Address;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.Reachability;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import akka.cluster.sbr.KeepMajority;
import akka.util.Version;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/** Tests the downing decisions of five nodes when some are unreachable. */
class KeepMajorityDowningTest {
  private static final String PLACE = "default";
  private static final int THIRD = 2;
  private static final List<Member> NODES =
      IntStream.range(0, 5).mapToObj(KeepMajorityDowningTest::node).toList();

  /** The second node had missed the first one when it was cut off too. */
  private static final int[][] ONE_AFTER_THE_OTHER = {
    {1, 0}, {2, 0}, {3, 0}, {4, 0}, {2, 1}, {3, 1}, {4, 1}
  };

  @Test
  void shouldGiveUpTwoThatWereCutOffOneAfterTheOther() {
    DowningStrategy third = new KeepMajorityDowning.Strategy(PLACE, id(THIRD));
    assertThat(givenUp(third, ONE_AFTER_THE_OTHER)).isEqualTo(Set.of(id(0), id(1)));
  }

  /** Once this fails, Akka can be left to decide alone. */
  @Test
  void shouldSeeAkkaGiveUpAllOfThem() {
    DowningStrategy third = new KeepMajority(PLACE, Option.empty(), id(THIRD));
    assertThatThrownBy(() -> givenUp(third, ONE_AFTER_THE_OTHER))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("downing all instead");
  }

  /** The fifth node missed two others over a bad link before it was cut off. */
  @Test
  void shouldKeepThoseWhomOnlyALostNodeMisses() {
    DowningStrategy first = new KeepMajorityDowning.Strategy(PLACE, id(0));
    assertThat(givenUp(first, new int[][] {{4, 2}, {4, 3}, {0, 4}, {1, 4}, {2, 4}, {3, 4}}))
        .isEqualTo(Set.of(id(4)));
  }

  @Test
  void shouldGiveWayWhenItIsCutOffWithWordOfOthers() {
    DowningStrategy second = new KeepMajorityDowning.Strategy(PLACE, id(1));
    assertThat(givenUp(second, new int[][] {{1, 0}, {2, 0}, {1, 2}, {1, 3}, {1, 4}}))
        .isEqualTo(Set.of(id(1)));
  }

  @Test
  void shouldGiveUpBothOfTwoThatOnlyMissEachOther() {
    DowningStrategy third = new KeepMajorityDowning.Strategy(PLACE, id(THIRD));
    assertThat(givenUp(third, new int[][] {{0, 1}, {1, 0}})).isEqualTo(Set.of(id(0), id(1)));
  }

  /**
   * @param missing pairs of who misses whom
   */
  private static Set<UniqueAddress> givenUp(DowningStrategy strategy, int[][] missing) {
    Reachability known = Reachability.empty();
    for (int[] pair : missing) {
      known = known.unreachable(id(pair[0]), id(pair[1]));
    }
    NODES.forEach(strategy::add);
    Arrays.stream(missing).forEach(pair -> strategy.addUnreachable(NODES.get(pair[1])));
    strategy.setReachability(known);
    return CollectionConverters.asJava(strategy.nodesToDown(strategy.decide()));
  }

  private static UniqueAddress id(int node) {
    return NODES.get(node).uniqueAddress();
  }

  private static Member node(int number) {
    return new Member(
        new UniqueAddress(new Address("akka", "test", "node" + number, 1), number + 1L),
        number + 1,
        MemberStatus.up(),
        CollectionConverters.asScala(Set.of("dc-" + PLACE)).toSet(),
        new Version("1"));
  }
}
