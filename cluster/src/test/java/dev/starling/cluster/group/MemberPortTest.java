package dev.starling.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.TcpPort;
import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.cluster.tls.Token;
import dev.starling.group.MemberSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;

class MemberPortTest {
  /** A loopback address and ports that no other test uses. */
  private static final HostPort BIND = new HostPort("127.0.0.64", 26_600);

  private static final GroupSettings SETTINGS =
      new GroupSettings(
          "test",
          BIND,
          List.of(),
          Duration.ofMinutes(1),
          new MemberSettings(1, 4, 1, MemberSettings.AUTO_BITS, 0, false),
          TransportChoice.AUTO,
          Optional.empty(),
          Optional.empty(),
          EmbeddedDriver.defaultParent());

  @Test
  void shouldBeginWithTheDocumentedRangeAndAvoidEveryDataPort() {
    int[] ports = GroupSettings.ports(GroupSettings.DEFAULT_PORT);

    assertThat(ports)
        .hasSize(64)
        .startsWith(IntStream.rangeClosed(25_600, 25_649).toArray())
        .endsWith(IntStream.rangeClosed(25_700, 25_713).toArray())
        .doesNotContain(Arrays.stream(ports).map(TcpPort::beside).toArray());
  }

  @Test
  void shouldEndAtTheHighestPort() {
    assertThat(GroupSettings.ports(65_520)).hasSize(16).endsWith(65_535);
  }

  @Test
  void shouldFitAWholeGroupOnOneMachineAndThenNameTheLimit() {
    List<MemberPort> taken = new ArrayList<>();
    try {
      for (int port : GroupSettings.ports(BIND.port())) {
        taken.add(MemberPort.reserve(SETTINGS));
        assertThat(taken.get(taken.size() - 1).address().port()).isEqualTo(port);
      }
      assertThatThrownBy(() -> MemberPort.reserve(SETTINGS))
          .isInstanceOf(NodeException.class)
          .hasMessageContainingAll("64 members", "HOST:PORT");
    } finally {
      CloseHelper.closeAll(taken);
    }
  }

  @Test
  void shouldFindAMemberAtTheLastPortInTheFirstSearch() throws IOException {
    int last = GroupSettings.ports(BIND.port())[63];
    try (ServerSocket member = new ServerSocket(last, 1, InetAddress.getByName(BIND.host()));
        PeerFinder finder =
            new PeerFinder(SETTINGS, Token.random(), BIND.toString(), (node, timeout) -> {})) {
      assertThat(finder.search()).containsExactly(BIND.host() + ":" + last);
    }
  }
}
