package dev.starling.cluster.aeron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which channel leads to a node. */
class RouteTest {
  private final Route node = new Route("node", "10.1.2.3", "shm/ada", 40_001, 7000, 4);

  private static Route sender(String host, String driver) {
    return new Route("sender", host, driver, 40_001, 9000, 1);
  }

  private static Route with(TransportChoice choice, int advertisedPort) {
    int tcpPort = choice == TransportChoice.UDP ? Route.NO_PORT : 25_571;
    return new Route(
        "n-" + choice,
        "10.1.2.3",
        "",
        25_521,
        1,
        1,
        1L << 30,
        "10.1.2.3",
        advertisedPort,
        1472,
        tcpPort,
        choice,
        LaneUse.of(1));
  }

  @Test
  void shouldLeadToTheSameMachineByIpc() {
    assertThat(node.sharesDriverWith(sender("10.1.2.3", "shm/ada"))).isTrue();
    assertThat(node.channelOver(LinkTransport.SHARED_MEMORY, 1408, 1 << 20))
        .isEqualTo("aeron:ipc?mtu=65504|term-length=1048576");
  }

  @Test
  void shouldLeadToAnotherMachineAndToTheDriverOfAnotherUserOverTheNetwork() {
    assertThat(node.sharesDriverWith(sender("10.1.2.3", "shm/bob"))).isFalse();
    assertThat(node.sharesDriverWith(sender("10.1.2.4", "shm/ada"))).isFalse();
    assertThat(node.channelOver(LinkTransport.UDP, 1408, 1 << 20))
        .isEqualTo("aeron:udp?endpoint=10.1.2.3:40001|mtu=1408|term-length=1048576");
  }

  @Test
  void shouldSendLargeFramesToTheTcpDataPortWhateverThePacketSize() {
    assertThat(with(TransportChoice.AUTO, 25_521).channelOver(LinkTransport.TCP, 1408, 1 << 20))
        .isEqualTo(
            "aeron:udp?endpoint=10.1.2.3:025571|tcp-path-mtu=1408|mtu=65504|term-length=1048576|pub-wnd=524288");
  }

  @Test
  void shouldKeepTheDistanceOfTheDataPortsBehindPortForwarding() {
    assertThat(with(TransportChoice.AUTO, 30_001).advertisedTcpPort()).isEqualTo(30_051);
    assertThat(with(TransportChoice.AUTO, 65_535).advertisedTcpPort()).isEqualTo(65_485);
    assertThat(with(TransportChoice.UDP, 30_001).advertisedTcpPort()).isEqualTo(Route.NO_PORT);
  }

  @ParameterizedTest
  @CsvSource({
    "AUTO, AUTO, '[TCP, UDP]'",
    "AUTO, TCP, [TCP]",
    "UDP, AUTO, [UDP]",
    "TCP, TCP, [TCP]"
  })
  void shouldAllowWhatBothNodesAllow(TransportChoice one, TransportChoice other, String common) {
    assertThat(with(one, 25_521).transportsFrom(with(other, 25_521))).hasToString(common);
    assertThat(with(other, 25_521).transportsFrom(with(one, 25_521))).hasToString(common);
  }

  @Test
  void shouldNameBothNodesIfTheyHaveNoTransportInCommon() {
    Route udp = with(TransportChoice.UDP, 25_521);
    assertThatThrownBy(() -> udp.transportsFrom(with(TransportChoice.TCP, 25_521)))
        .isInstanceOf(DataPlaneException.class)
        .hasMessageStartingWith(
            "node n-UDP has --transport udp, and node n-TCP has --transport tcp");
  }

  @Test
  void shouldPutBracketsAroundAnIpv6Address() {
    Route ipv6 = new Route("node", "fd00::7", "", 40_001, 7000, 4);
    assertThat(ipv6.listeningChannel()).isEqualTo("aeron:udp?endpoint=[fd00::7]:40001");
  }

  @Test
  void shouldSayThatANodeWithoutAPortIsOutOfReach() {
    Route local = Route.local("loner", "10.1.2.3", 7000, 1);
    assertThatThrownBy(() -> local.transportsFrom(sender("10.1.2.4", "")))
        .isInstanceOf(DataPlaneException.class)
        .hasMessageContaining("loner at 10.1.2.3 cannot receive frames from other machines");
  }

  @Test
  void shouldGiveEachLaneAStream() {
    assertThat(node.streamOf(node.laneOf(6))).isEqualTo(7002);
  }

  // Ethernet, jumbo frames, loopback, WireGuard and Tailscale, less 28 or 48 bytes of headers.
  @ParameterizedTest
  @CsvSource({
    "1500, 1472, 1440",
    "9000, 8960, 8928",
    "65536, 8960, 8928",
    "1420, 1376, 1344",
    "1280, 1248, 1216",
    "296, 512, 512"
  })
  void shouldFitTheMtuIntoOneIpPacket(int linkBytes, int ipv4Bytes, int ipv6Bytes) {
    assertThat(UdpMtu.ofLink(linkBytes, false)).isEqualTo(ipv4Bytes);
    assertThat(UdpMtu.ofLink(linkBytes, true)).isEqualTo(ipv6Bytes);
  }

  @Test
  void shouldSendToTheAdvertisedAddressWithTheSmallerMtu() {
    Route forwarded =
        new Route(
            "node", "10.1.2.3", "shm/ada", 40_001, 7000, 4, 1L << 30, "203.0.113.7", 31_000, 1248);
    assertThat(forwarded.listeningChannel()).isEqualTo("aeron:udp?endpoint=10.1.2.3:40001");
    // The sender has the same private address and driver, but is behind another router.
    assertThat(forwarded.sharesDriverWith(node)).isFalse();
    assertThat(forwarded.channelOver(LinkTransport.UDP, 8960, 1 << 20))
        .startsWith("aeron:udp?endpoint=203.0.113.7:31000|mtu=1248|");
    assertThat(forwarded.channelOver(LinkTransport.UDP, 512, 1 << 20)).contains("|mtu=512|");
  }

  @Test
  void shouldRefuseAnMtuThatAeronWouldNotTake() {
    assertThat(UdpMtu.require(8192)).isEqualTo(8192);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> UdpMtu.require(1400))
        .withMessage("aeron.mtu must be a multiple of 32 in [512, 65504] bytes, was 1400");
    assertThatIllegalArgumentException().isThrownBy(() -> UdpMtu.require(96));
    assertThatIllegalArgumentException().isThrownBy(() -> UdpMtu.require(65536));
  }
}
