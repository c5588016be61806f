package dev.starling.cluster.aeron;

import static dev.starling.cluster.aeron.TransportBudget.PLANNED_NODES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransportBudgetTest {
  private static final long SEED = 20_261_225;
  private static final int KIB = 1024;
  private static final long MIB = 1L << 20;
  private static final long GIB = 1L << 30;
  private static final long FIXED_BYTES = 48 * MIB;
  private static final Path SHM = Path.of("/dev/shm");

  @Test
  void shouldKeepTheDefaultLanesWithinTheBudgetOnAnyMachine() {
    SplittableRandom random = new SplittableRandom(SEED);
    for (int trial = 0; trial < 5000; trial++) {
      long available = randomBytes(random);
      int wanted = random.nextInt(1, 512);
      int nodes = random.nextBoolean() ? 1 : PLANNED_NODES;
      TransportBudget budget = new TransportBudget(available);
      int lanes = budget.defaultLanes(nodes, wanted);
      int term = budget.termBytes(nodes, lanes);
      String what = "seed %d: %d bytes, %d × %d lanes".formatted(SEED, available, nodes, wanted);

      budget.require(SHM, nodes, lanes);
      assertThat(lanes).as(what).isBetween(1, wanted);
      assertThat(Integer.bitCount(term)).as(what).isOne();
      assertThat(term).as(what).isGreaterThanOrEqualTo(lanes == 1 ? 64 * KIB : 256 * KIB);
      long logsBytes = (long) nodes * lanes * nodes * lanes * logBytes(term);
      assertThat(logsBytes).as(what).isLessThanOrEqualTo(budgetBytes(available));
      assertThat(budget.plannedBytes(nodes, lanes)).as(what).isEqualTo(FIXED_BYTES + logsBytes);
      TransportBudget advised = new TransportBudget(TransportBudget.recommendedBytes(nodes, lanes));
      assertThat(advised.defaultLanes(nodes, wanted)).as(what).isEqualTo(lanes);
      assertThat(TransportBudget.minimumBytes(nodes, budget.maxLanes(nodes)))
          .as(what)
          .isLessThanOrEqualTo(available);
      assertThat(TransportBudget.minimumBytes(nodes, budget.maxLanes(nodes) + 1))
          .as(what)
          .isGreaterThan(available);
    }
  }

  @Test
  void shouldFitTheLogsOfAnyClusterOnEachMachineOrRefuseIt() {
    SplittableRandom random = new SplittableRandom(SEED);
    int accepted = 0;
    int refused = 0;
    for (int trial = 0; trial < 600; trial++) {
      List<Route> cluster = randomCluster(random);
      String what = "seed %d, trial %d: %s".formatted(SEED, trial, cluster);
      Map<String, Long> least = bytesByHost(cluster, (sender, receiver) -> 64 * KIB);
      TermLength planned =
          (sender, receiver) -> TransportBudget.termBytes(sender, receiver, -1, cluster);
      if (cluster.stream().anyMatch(n -> FIXED_BYTES + least.get(n.host()) > n.availableBytes())) {
        assertThatThrownBy(() -> bytesByHost(cluster, planned), "%s", what)
            .isInstanceOf(DataPlaneException.class)
            .hasMessageContaining("a cluster of " + cluster.size() + " nodes");
        refused++;
        continue;
      }
      Map<String, Long> used = bytesByHost(cluster, planned);
      for (Route node : cluster) {
        assertThat(used.get(node.host()))
            .as(what)
            .isLessThanOrEqualTo(
                Math.max(budgetBytes(node.availableBytes()), least.get(node.host())));
      }
      accepted++;
    }
    assertThat(accepted).isGreaterThan(100);
    assertThat(refused).isPositive();
  }

  /** Streams keep their term length, so those of the first nodes are longer than the budget's. */
  @Test
  void shouldFitSixteenMachinesThatJoinOneByOneInOneGibEach() {
    for (int cores = 2; cores <= 64; cores++) {
      int lanes = new TransportBudget(GIB).defaultLanes(PLANNED_NODES, cores - 1);
      List<Route> cluster = new ArrayList<>();
      Map<List<Route>, Integer> opened = new HashMap<>();
      for (int node = 0; node < 16; node++) {
        cluster.add(node(node, node, lanes, GIB));
        Map<String, Long> used =
            bytesByHost(
                cluster,
                (sender, receiver) ->
                    opened.computeIfAbsent(
                        List.of(sender, receiver),
                        pair -> TransportBudget.termBytes(sender, receiver, -1, cluster)));
        assertThat(used.values())
            .as("%d nodes of %d lanes", cluster.size(), lanes)
            .allMatch(bytes -> FIXED_BYTES + bytes <= GIB);
      }
    }
  }

  /** The figures of docs/install.md. */
  @Test
  void shouldGiveTheLanesThatTheManualStates() {
    assertThat(lanesOfTrainAndNode(64 * MIB)).containsExactly(3, 1, 2);
    assertThat(lanesOfTrainAndNode(GIB)).containsExactly(25, 6, 17);
    assertThat(lanesOfTrainAndNode(4 * GIB)).containsExactly(51, 12, 36);
    assertThat(lanesOfTrainAndNode(8 * GIB)).containsExactly(73, 18, 51);
    assertThat(new TransportBudget(Long.MAX_VALUE).defaultLanes(PLANNED_NODES, 255)).isEqualTo(18);
  }

  /** The term lengths with which docs/performance.md was measured. */
  @Test
  void shouldKeepLongTermsForOneOrTwoLanesWhereThereIsRoom() {
    TransportBudget roomy = new TransportBudget(6 * GIB);
    assertThat(roomy.termBytes(1, 1)).isEqualTo(2 * MIB);
    assertThat(roomy.termBytes(1, 2)).isEqualTo(4 * MIB);
    assertThat(roomy.termBytes(PLANNED_NODES, 1)).isEqualTo(16 * MIB);
    assertThat(roomy.termBytes(PLANNED_NODES, 2)).isEqualTo(4 * MIB);
    List<Route> nodes =
        List.of(node(0, 0, 1, 6 * GIB), node(1, 0, 1, 6 * GIB), node(2, 1, 1, 6 * GIB));
    assertThat(TransportBudget.termBytes(nodes.get(0), nodes.get(1), -1, nodes))
        .isEqualTo(16 * MIB);
    assertThat(TransportBudget.termBytes(nodes.get(0), nodes.get(2), -1, nodes)).isEqualTo(4 * MIB);
  }

  @Test
  void shouldSayHowManyLanesWouldFit() {
    assertThatThrownBy(() -> new TransportBudget(GIB).require(SHM, PLANNED_NODES, 32))
        .isInstanceOf(DataPlaneException.class)
        .hasMessageContaining("/dev/shm has 1024 MiB free, and 32 lanes need at least 3184 MiB")
        .hasMessageContaining("cluster.lanes to 17 or less");
    assertThatThrownBy(() -> new TransportBudget(0).require(SHM, 1, 1))
        .hasMessageContaining("1 lane needs at least 49 MiB: enlarge it");
  }

  @Test
  void shouldCountAnySharedDriverAsAvailableWhenTheAddressIsUnknown(@TempDir Path parent)
      throws IOException {
    long totalBytes = Files.getFileStore(parent).getTotalSpace();
    Path driver = Files.createDirectory(DriverDirectory.ofHost(parent, "other", "127.0.0.1"));
    // A driver that is starting. Its sparse log is so long that other writers do not matter.
    Files.createFile(driver.resolve("cnc.dat"));
    try (RandomAccessFile log = new RandomAccessFile(driver.resolve("log").toFile(), "rw")) {
      log.setLength(totalBytes);
    }
    Files.write(parent.resolve("unrelated"), new byte[64 * KIB]);
    assertThat(TransportBudget.ofAnySharedDriver(parent).availableBytes())
        .as("without a lock file, the driver is an embedded one")
        .isLessThan(totalBytes);

    Files.createFile(DriverDirectory.beside(driver, DriverDirectory.LOCK_SUFFIX));
    assertThat(TransportBudget.ofAnySharedDriver(parent).availableBytes()).isEqualTo(totalBytes);
  }

  @Test
  void shouldCountTheLongerStreamsThatEachJvmOpensToItself() {
    TransportBudget budget = new TransportBudget(GIB);
    budget.require(SHM, 48, 1);
    // 48 MiB, 48 logs with terms of 4 MiB, and 48 * 47 logs with terms of 64 KiB.
    assertThatThrownBy(() -> budget.requireLocalCluster(SHM, 48, 1))
        .isInstanceOf(DataPlaneException.class)
        .hasMessageContaining("1024 MiB free, and 48 JVMs with 48 lanes in total need 1056 MiB");
    budget.requireLocalCluster(SHM, 46, 1);
    for (int jvms = 1; jvms <= PLANNED_NODES; jvms++) {
      budget.requireLocalCluster(SHM, jvms, budget.maxLanes(PLANNED_NODES));
    }
  }

  private interface TermLength {
    int bytes(Route sender, Route receiver);
  }

  private static Map<String, Long> bytesByHost(List<Route> cluster, TermLength term) {
    Map<String, Long> bytes = new HashMap<>();
    for (Route sender : cluster) {
      for (Route receiver : cluster) {
        long streams = (long) sender.lanes() * receiver.lanes();
        long logs = streams * logBytes(term.bytes(sender, receiver));
        bytes.merge(sender.host(), logs, Long::sum);
        if (!sender.host().equals(receiver.host())) {
          bytes.merge(receiver.host(), logs, Long::sum);
        }
      }
    }
    return bytes;
  }

  /** Up to 12 machines of different sizes, with up to 5 nodes of different lane counts each. */
  private static List<Route> randomCluster(SplittableRandom random) {
    List<Route> cluster = new ArrayList<>();
    for (int host = random.nextInt(1, 13); host > 0; host--) {
      long available = randomBytes(random);
      for (int node = random.nextInt(1, 6); node > 0; node--) {
        int lanes =
            new TransportBudget(available).defaultLanes(PLANNED_NODES, random.nextInt(1, 20));
        cluster.add(node(cluster.size(), host, lanes, available));
      }
    }
    return cluster;
  }

  @Test
  void shouldLengthenTcpTermsWithTheRoundTrip() {
    List<Route> nodes = List.of(node(0, 0, 1, 6 * GIB), node(1, 1, 1, 6 * GIB));
    assertThat(List.of(0L, 8L, 20L, 80L, 500L))
        .map(
            ms ->
                TransportBudget.termBytes(nodes.get(0), nodes.get(1), ms * 1_000_000, nodes) / MIB)
        .map(Number::intValue)
        .containsExactly(4, 4, 16, 32, 32);
  }

  @Test
  void shouldKeepLongTermsWithinTheBudgetOfBothNodes() {
    for (long available = 64L * MIB; available <= 16L * GIB; available *= 2) {
      for (int lanes = 1; lanes <= 2; lanes++) {
        List<Route> nodes =
            List.of(
                node(0, 0, lanes, 64L * GIB),
                node(1, 1, lanes, available),
                node(2, 2, lanes, 64L * GIB));
        int near = TransportBudget.termBytes(nodes.get(0), nodes.get(1), 0, nodes);
        int far = TransportBudget.termBytes(nodes.get(0), nodes.get(1), 80_000_000, nodes);
        long remoteLogs = 2L * lanes * 2 * lanes;
        assertThat(far == near || remoteLogs * TransportBudget.logBytes(far) <= available / 2)
            .as("terms of %d bytes for %d lanes in %d bytes", far, lanes, available)
            .isTrue();
      }
    }
  }

  private static Route node(int number, int host, int lanes, long availableBytes) {
    return new Route("n" + number, "h" + host, "shm", 1 + number, 1, lanes, availableBytes);
  }

  private static List<Integer> lanesOfTrainAndNode(long availableBytes) {
    TransportBudget budget = new TransportBudget(availableBytes);
    return List.of(
        budget.defaultLanes(1, 255),
        budget.defaultLanes(PLANNED_NODES, 255),
        budget.maxLanes(PLANNED_NODES));
  }

  /** Log-uniform from 64 MiB to 256 GiB. */
  private static long randomBytes(SplittableRandom random) {
    return (long) StrictMath.pow(2, random.nextDouble(26, 38));
  }

  private static long budgetBytes(long availableBytes) {
    return Math.min(4 * GIB, (availableBytes - FIXED_BYTES) / 2);
  }

  /** Three terms and a page of metadata, as in Aeron's LogBufferDescriptor. */
  private static long logBytes(int termBytes) {
    return 3L * termBytes + 4096;
  }
}
