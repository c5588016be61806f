package dev.starling.ops.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.joining.SeedList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JoinListTest {
  private static final HostPort OTHER = new HostPort("192.0.2.7", 25520);

  @Test
  void shouldFindTheNodeItselfInTheListByWhateverNameItWasTyped() {
    HostPort self = new HostPort("127.0.0.1", 25520);
    assertThat(JoinList.parse(List.of("localhost", "192.0.2.7"), self.host(), self.port()))
        .as("a name stays a name, because its address may change")
        .containsExactly(OTHER, new HostPort("localhost", 25520));
    assertThat(SeedList.DNS.isSelf(new HostPort("localhost", 25520), self)).isTrue();
    assertThat(JoinList.parse(List.of("[0:0:0:0:0:0:0:1]:7", "::1"), "::1", 7))
        .containsExactly(new HostPort("::1", 7), new HostPort("::1", 25520));
    assertThat(JoinList.parse(List.of("127.0.1.1"), "192.0.2.8", 25520))
        .as("a machine's own name, as Debian resolves it")
        .containsExactly(new HostPort("192.0.2.8", 25520));
  }

  @Test
  void shouldPutThemInOneOrderHoweverTheyWereTyped() {
    assertThat(JoinList.parse(List.of("b.test", "a.test:7"), "192.0.2.7", 0))
        .isEqualTo(JoinList.parse(List.of("a.test:7", "b.test"), "192.0.2.7", 0));
  }

  @Test
  void shouldTakeOtherPortsAndOtherLoopbackAddressesForOtherNodes() {
    assertThat(JoinList.parse(List.of("127.0.0.2", "127.0.0.1:7"), "127.0.0.1", 25520))
        .containsExactly(new HostPort("127.0.0.1", 7), new HostPort("127.0.0.2", 25520));
    assertThat(JoinList.parse(List.of("192.0.2.7"), "192.0.2.7", 0)).containsExactly(OTHER);
  }
}
