package dev.starling.cluster.joining;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.membership.TestMember;
import dev.starling.cluster.tls.Token;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostNamesTest {
  /** The forms of RFC 5952, section 4.2. */
  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, 127.0.0.1",
    "0:0:0:0:0:0:0:1, ::1",
    "0:0:0:0:0:0:0:0, ::",
    "2001:db8:0:0:0:0:2:1, 2001:db8::2:1",
    "2001:db8:0:1:1:1:1:1, 2001:db8:0:1:1:1:1:1",
    "2001:0:0:1:0:0:0:1, 2001:0:0:1::1",
    "2001:db8:0:0:1:0:0:1, 2001:db8::1:0:0:1",
    "fe80:10:0:0:0:0:0:0, fe80:10::"
  })
  void shouldWriteAnAddressAsPeopleDo(String whole, String expected) throws IOException {
    assertThat(HostNames.number(InetAddress.getByName(whole))).isEqualTo(expected);
  }

  @Test
  void shouldFindANodeAtAnyAddressOfItsName() throws IOException {
    InetAddress second = InetAddress.getAllByName("::1")[0];
    Assumptions.assumeTrue(
        NetworkInterface.getByInetAddress(second) != null, "platform: needs IPv6");
    Token token = Token.random();
    Config address =
        ConfigFactory.parseMap(Map.of("akka.remote.artery.canonical.hostname", "[::1]"));
    try (TestMember node = new TestMember(address, token)) {
      HostPort typed = new HostPort("localhost", node.port());
      assertThat(JoinProbe.require(typed, token, 30_000).host())
          .isEqualTo(HostNames.number(second));
    }
  }
}
