package dev.starling.cluster.joining;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.HostPort;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SeedListTest {
  private static final Map<String, Set<String>> RECORDS =
      Map.of(
          "a",
          Set.of("10.0.0.1"),
          "stale",
          Set.of("10.0.0.1"),
          "new",
          Set.of(),
          "myhost",
          Set.of("127.0.1.1"));
  private static final HostPort SELF = new HostPort("10.0.0.2", 25520);
  private final SeedList dns = new SeedList(host -> RECORDS.getOrDefault(host, Set.of(host)));

  @Test
  void shouldOrderAddressesAsNumbersFromAnyPermutation() {
    for (int seed = 1; seed <= 100; seed++) {
      Random random = new Random(seed);
      List<HostPort> ascending =
          random.ints(8, 0, 1 << 12).sorted().mapToObj(SeedListTest::address).toList();
      List<HostPort> shuffled = new ArrayList<>(ascending);
      Collections.shuffle(shuffled, random);
      shuffled.sort(SeedList.ORDER);
      assertThat(shuffled).as("seed %d", seed).isEqualTo(ascending);
    }
  }

  @Test
  void shouldCountANameAndItsAddressAsOneNode() {
    assertThat(dns.distinctNodes(list("10.0.0.1", "a", "A", "10.0.0.1:7", "new"), SELF))
        .isEqualTo(list("a", "10.0.0.1:7", "new"));
  }

  @Test
  void shouldNotLetAStaleRecordLowerTheQuorum() {
    assertThat(dns.distinctNodes(list("a", "stale", "new"), SELF)).hasSize(3);
  }

  @Test
  void shouldCountALoopbackNameAndTheOwnAddressAsOneNode() {
    assertThat(dns.distinctNodes(list("myhost", "10.0.0.2", "a", "myhost:7"), SELF))
        .isEqualTo(list("10.0.0.2", "a", "myhost:7"));
    assertThat(dns.distinctNodes(list("myhost", "a"), SELF)).isEqualTo(list("myhost", "a"));
  }

  @Test
  void shouldAllowForTheOwnNameNotResolvingYet() {
    HostPort self = new HostPort("10.0.0.2", 25520);
    assertThat(dns.mayContain(list("a", "new"), self)).isTrue();
    assertThat(dns.mayContain(list("new"), self)).isFalse();
    assertThat(dns.mayContain(list("10.0.0.1", "10.0.0.3"), self)).isFalse();
    assertThat(dns.mayContain(list("a"), new HostPort("10.0.0.1", 25520))).isTrue();
  }

  private static HostPort address(int number) {
    return new HostPort("10.0.%d.%d".formatted(number / 256, number % 256), 25520);
  }

  private static List<HostPort> list(String... entries) {
    return Stream.of(entries).map(entry -> HostPort.parse(entry, 25520)).toList();
  }
}
