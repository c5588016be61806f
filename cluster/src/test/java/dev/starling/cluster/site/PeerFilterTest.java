package dev.starling.cluster.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.policy.SitePolicy;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeerFilterTest {
  private long nowNs;
  private final PeerFilter filter =
      new PeerFilter("a", SitePolicy.parse("peers = [b]"), () -> nowNs);

  @Test
  void shouldAdmitItsPeersAndItself() {
    assertThat(List.of("a", "b", "c")).filteredOn(filter::admits).containsExactly("a", "b");
  }

  @Test
  void shouldForgetASiteAMinuteAfterItsLastAttempt() {
    filter.admits("c");
    filter.admits("d");
    nowNs += TimeUnit.SECONDS.toNanos(40);
    filter.admits("d");
    nowNs += TimeUnit.SECONDS.toNanos(40);

    assertThat(filter.refused()).containsExactly("d");
  }
}
