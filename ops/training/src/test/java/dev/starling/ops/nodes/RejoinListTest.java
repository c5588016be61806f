package dev.starling.ops.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.joining.SeedList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RejoinListTest {
  private final Map<String, String> records =
      new HashMap<>(Map.of("a", "10.0.0.1", "b", "10.0.0.10", "c", "10.0.0.11"));
  private final SeedList dns = new SeedList(host -> Set.of(records.getOrDefault(host, host)));

  @Test
  void shouldKeepThreeNodesThreeWhenTheirNamesMoveToNewAddresses() {
    RejoinList list = of("10.0.0.1", "a", "b", "c");
    list.observe(nodes("10.0.0.10", "10.0.0.11"));
    records.putAll(Map.of("b", "10.0.0.20", "c", "10.0.0.21"));
    list.observe(nodes("10.0.0.10", "10.0.0.11"));
    assertThat(list.entries()).isEqualTo(nodes("a", "b", "c"));
  }

  @Test
  void shouldMatchAMemberWhoseRecordIsLate() {
    RejoinList list = of("10.0.0.1", "a", "b");
    list.observe(nodes("10.0.0.20"));
    records.put("b", "10.0.0.20");
    list.observe(nodes("10.0.0.20"));
    assertThat(list.entries()).isEqualTo(nodes("a", "b"));
  }

  @Test
  void shouldCountUnlistedMembersAndTheLocalNodeTowardsTheQuorum() {
    RejoinList list = of("10.0.0.30", "a");
    list.observe(nodes("10.0.0.1", "10.0.0.4"));
    assertThat(list.entries()).isEqualTo(nodes("10.0.0.4", "10.0.0.30", "a"));
  }

  private RejoinList of(String self, String... seeds) {
    return new RejoinList(dns, nodes(seeds), Optional.of(new HostPort(self, 25520)));
  }

  private static List<HostPort> nodes(String... hosts) {
    return Stream.of(hosts).map(host -> new HostPort(host, 25520)).toList();
  }
}
