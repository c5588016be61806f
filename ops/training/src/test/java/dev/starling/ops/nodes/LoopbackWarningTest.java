package dev.starling.ops.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.joining.SeedList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LoopbackWarningTest {
  private static final Map<String, Set<String>> RECORDS =
      Map.of(
          "own", Set.of("127.0.1.1"),
          "peer", Set.of("10.0.0.2"),
          "unknown", Set.of(),
          "localhost", Set.of("127.0.0.1"));

  @Test
  void shouldNameTheAddressAndAPeerThatCannotReachIt() {
    assertThat(warning("own", "own", "peer").orElseThrow())
        .contains("--bind own", "127.0.1.1", "peer cannot reach", "/etc/hosts");
    assertThat(warning("own", "unknown")).isPresent();
    assertThat(warning("localhost", "peer").orElseThrow()).doesNotContain("/etc/hosts");
    assertThat(warning("::1", "peer").orElseThrow()).contains("is a loopback address");
  }

  @Test
  void shouldWarnAFirstNodeWhoseNameHidesTheLoopbackAddress() {
    assertThat(warning("own").orElseThrow()).contains("other machines cannot reach");
    assertThat(warning("own", "own")).isPresent();
  }

  @Test
  void shouldAcceptAClusterOnOneMachineAndOneOnANetwork() {
    assertThat(warning("localhost")).isEmpty();
    assertThat(warning("127.0.0.2")).isEmpty();
    assertThat(warning("own", "own:25530", "localhost")).isEmpty();
    assertThat(warning("10.0.0.1", "own", "peer")).isEmpty();
    assertThat(warning("unknown", "peer")).isEmpty();
  }

  private static Optional<String> warning(String bind, String... seeds) {
    return LoopbackWarning.of(
        new HostPort(bind, 25520),
        Stream.of(seeds).map(seed -> HostPort.parse(seed, 25520)).toList(),
        new SeedList(host -> RECORDS.getOrDefault(host, Set.of(host))));
  }
}
