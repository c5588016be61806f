package dev.starling.ops.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.aeron.LinkTransport;
import dev.starling.cluster.probe.DataPath;
import dev.starling.cluster.probe.DataPath.State;
import dev.starling.ops.doctor.Finding.Level;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerChecksTest {
  private static final String TCP_WAY =
      "from this machine to TCP port 25571 of node n1 (192.0.2.1)";
  private static final String UDP_WAY =
      "from this machine to UDP port 25521 of node n1 (192.0.2.1)";

  @ParameterizedTest
  @CsvSource({
    "OPEN, OPEN, OK, OK",
    "OPEN, BLOCKED, OK, WARNING",
    "OPEN, ONE_WAY, OK, WARNING",
    "BLOCKED, OPEN, WARNING, OK",
    "BLOCKED, BLOCKED, FAULT, FAULT",
    "LARGE_PACKETS_LOST, ONE_WAY, FAULT, FAULT"
  })
  void shouldFindAFaultOnlyIfNoTransportIsOpen(State tcp, State udp, Level ofTcp, Level ofUdp) {
    List<Finding> findings = diagnose(tcp(tcp), udp(udp));

    assertThat(findings)
        .extracting(Finding::subject)
        .containsExactly("peer tcp out", "peer udp out");
    assertThat(findings).extracting(Finding::level).containsExactly(ofTcp, ofUdp);
    assertThat(findings.get(0).text()).contains(TCP_WAY);
    assertThat(findings.get(1).text()).contains(UDP_WAY);
  }

  @Test
  void shouldFindAFaultIfTheOnlyAllowedTransportIsBlocked() {
    assertThat(diagnose(tcp(State.BLOCKED)))
        .containsExactly(
            Finding.fault(
                "peer tcp out",
                "no connection opens " + TCP_WAY,
                "open or forward TCP port 25571 there"));
  }

  @Test
  void shouldGiveTheRateOfTheTransportThatARunWouldUse() {
    assertThat(diagnose(tcp(State.OPEN), udp(State.OPEN)))
        .extracting(Finding::text)
        .containsExactly(
            "100.0 Mbit/s " + TCP_WAY + ", round trip 20.0 ms",
            "open as the fallback " + UDP_WAY + ", in packets of 1472 bytes");

    List<Finding> overUdp = diagnose(tcp(State.BLOCKED), udp(State.OPEN));
    assertThat(overUdp.get(0).text()).contains("a run uses UDP", "128 KiB per round trip");
    assertThat(overUdp.get(1).text()).startsWith("100.0 Mbit/s " + UDP_WAY);
  }

  private static List<Finding> diagnose(DataPath... paths) {
    return PeerChecks.diagnose("out", "this machine", "node n1", 20_000_000, List.of(paths));
  }

  private static DataPath tcp(State state) {
    return new DataPath(LinkTransport.TCP, new HostPort("192.0.2.1", 25_571), state, 1472, 12.5e6);
  }

  private static DataPath udp(State state) {
    return new DataPath(LinkTransport.UDP, new HostPort("192.0.2.1", 25_521), state, 1472, 12.5e6);
  }
}
