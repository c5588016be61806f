package dev.starling.cluster.aeron;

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
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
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
      TransportBudget budget = new TransportBudget(available);
      int lanes = budget.defaultLanes(1, wanted);
      LogPlan logs = budget.standaloneLogs(lanes);
      String what = "seed %d: %d bytes, %d lanes".formatted(SEED, available, wanted);

      budget.require(SHM, lanes);
      int lanesWithPairs = (int) Math.sqrt((double) budgetBytes(available) / logBytes(256 * KIB));
      assertThat(lanes).as(what).isBetween(Math.min(wanted, lanesWithPairs), wanted);
      assertThat(Integer.bitCount(logs.termBytes())).as(what).isOne();
      assertThat(logs.termBytes()).as(what).isGreaterThanOrEqualTo(256 * KIB);
      assertThat(logs.logs() * logBytes(logs.termBytes()))
          .as(what)
          .isLessThanOrEqualTo(budgetBytes(available));
      TransportBudget advised = new TransportBudget(TransportBudget.recommendedBytes(1, lanes));
      assertThat(advised.defaultLanes(1, wanted)).as(what).isEqualTo(lanes);
      assertThat(available)
          .as(what)
          .isGreaterThanOrEqualTo(TransportBudget.minimumBytes(budget.maxLanes()))
          .isLessThan(TransportBudget.minimumBytes(budget.maxLanes() + 1));
      int jvms = random.nextInt(1, 9);
      budget.requireLocalCluster(SHM, jvms, budget.defaultLanes(jvms, wanted));
    }
  }

  @Test
  void shouldFitTheLogsOfAnyClusterOnEachMachineOrRefuseIt() {
    SplittableRandom random = new SplittableRandom(SEED);
    int refused = 0;
    for (int trial = 0; trial < 150; trial++) {
      List<Route> cluster = randomCluster(random);
      String what = "seed %d, trial %d".formatted(SEED, trial);
      Map<String, Long> least = bytesByHost(cluster, (sender, receiver) -> logBytes(64 * KIB));
      if (cluster.stream().anyMatch(node -> least.get(node.host()) > node.availableBytes())) {
        assertThatThrownBy(() -> ClusterLogs.requireAtEachNode(cluster), "%s", what)
            .isInstanceOf(DataPlaneException.class)
            .hasMessageContaining("a cluster of " + cluster.size() + " nodes");
        refused++;
        continue;
      }
      Map<String, Long> used =
          bytesByHost(
              cluster,
              (sender, receiver) -> ClusterLogs.between(sender, receiver, -1, cluster).bytes());
      assertThat(cluster).as(what).allMatch(node -> used.get(node.host()) <= node.availableBytes());
    }
    assertThat(refused).isBetween(1, 75);
  }

  /** Streams keep their term length, so those of the first nodes are longer than the budget's. */
  @Test
  void shouldFitSixteenMachinesThatJoinOneByOneInOneGibEach() {
    TransportBudget budget = new TransportBudget(GIB);
    for (int lanes = 1; lanes <= 64; lanes++) {
      List<Route> cluster = new ArrayList<>(List.of(node(0, 0, lanes, GIB)));
      long freeBytes = GIB - budget.idleBytes(lanes);
      for (int others = 1; others < 16; others++) {
        Route joiner =
            node(others, others, lanes, GIB)
                .withUse(budget.fit(LaneUse.of(lanes), lanes, 1, others));
        cluster.add(joiner);
        LogPlan out =
            ClusterLogs.between(cluster.get(0), joiner, -1, cluster).within(freeBytes / 2);
        freeBytes -= out.bytes() + ClusterLogs.between(joiner, cluster.get(0), -1, cluster).bytes();
        assertThat(freeBytes).as("%d nodes of %d lanes", cluster.size(), lanes).isPositive();
      }
    }
  }

  /** The figures in the Javadoc of {@link TransportBudget}. */
  @Test
  void shouldGiveTheLanesThatTheJavadocStates() {
    assertThat(lanesByDefaultAndAmongMachines(64 * MIB)).containsExactly(3, 3, 1);
    assertThat(lanesByDefaultAndAmongMachines(256 * MIB)).containsExactly(34, 34, 15);
    assertThat(lanesByDefaultAndAmongMachines(GIB)).containsExactly(162, 162, 79);
    assertThat(lanesByDefaultAndAmongMachines(4 * GIB)).containsExactly(256, 256, 256);
  }

  @Test
  void shouldGiveThreeMachines64LanesEachInOneGib() {
    TransportBudget budget = new TransportBudget(GIB);
    LaneUse use = new LaneUse(64, 64, 0, true);
    List<Route> nodes =
        IntStream.range(0, 3).mapToObj(each -> node(each, each, 64, GIB).withUse(use)).toList();

    assertThat(budget.fit(use, 64, 1, 100)).isEqualTo(use);
    assertThat(budget.ownLogs(64)).isEqualTo(new LogPlan(LogLayout.PER_LANE, 64, 64, 512 * KIB));
    assertThat(ClusterLogs.between(nodes.get(0), nodes.get(1), -1, nodes))
        .isEqualTo(new LogPlan(LogLayout.PER_NODE, 64, 64, 4096 * KIB));
  }

  @Test
  void shouldLeaveARunOneLaneIfNoneFits() {
    assertThat(new TransportBudget(GIB).fit(LaneUse.of(64), 64, 8, 1000).lanes()).isOne();
  }

  @Test
  void shouldLetASmallNodeShareOneLogWithEachMuchLargerNode() {
    List<Route> nodes = List.of(node(0, 0, 3, 64 * MIB), node(1, 1, 64, GIB), node(2, 2, 64, GIB));

    assertThat(ClusterLogs.between(nodes.get(0), nodes.get(1), -1, nodes).logs()).isOne();
    assertThat(ClusterLogs.between(nodes.get(1), nodes.get(2), -1, nodes).logs()).isEqualTo(64);
  }

  @Test
  void shouldTakeShorterAndThenFewerLogsAsTheDirectoryFills() {
    LogPlan plan = new LogPlan(LogLayout.PER_PAIR, 4, 4, 1024 * KIB);

    assertThat(plan.within(GIB)).isEqualTo(plan);
    assertThat(plan.within(8 * MIB)).isEqualTo(new LogPlan(LogLayout.PER_PAIR, 4, 4, 64 * KIB));
    assertThat(plan.within(2 * MIB).logs()).isEqualTo(4);
    assertThat(plan.within(MIB).logs()).isOne();
  }

  @Test
  void shouldCountAtMostHalfOfAContainersMemory() {
    assertThat(TransportBudget.of(256 * GIB, 2 * GIB).availableBytes()).isEqualTo(GIB);
    assertThat(TransportBudget.of(64 * MIB, 2 * GIB).availableBytes()).isEqualTo(64 * MIB);
  }

  /** The term lengths with which docs/performance.md was measured. */
  @Test
  void shouldKeepLongTermsForOneOrTwoLanesWhereThereIsRoom() {
    TransportBudget roomy = new TransportBudget(6 * GIB);
    assertThat(roomy.standaloneLogs(1).termBytes()).isEqualTo(2 * MIB);
    assertThat(roomy.ownTermBytes(1)).isEqualTo(16 * MIB);
    assertThat(List.of(roomy.standaloneLogs(2), roomy.ownLogs(2)))
        .containsOnly(new LogPlan(LogLayout.PER_PAIR, 2, 2, 4096 * KIB));
    List<Route> nodes =
        List.of(node(0, 0, 1, 6 * GIB), node(1, 0, 1, 6 * GIB), node(2, 1, 1, 6 * GIB));
    assertThat(termBytes(nodes.get(0), nodes.get(1), -1, nodes)).isEqualTo(16 * MIB);
    assertThat(termBytes(nodes.get(0), nodes.get(2), -1, nodes)).isEqualTo(4 * MIB);
  }

  @Test
  void shouldSayHowManyLanesWouldFit() {
    assertThatThrownBy(() -> new TransportBudget(64 * MIB).require(SHM, 128))
        .isInstanceOf(DataPlaneException.class)
        .hasMessageContaining("/dev/shm has 64 MiB free, and 128 lanes need at least 73 MiB")
        .hasMessageContaining("cluster.lanes to 83 or less");
    assertThatThrownBy(() -> new TransportBudget(0).require(SHM, 1))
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
    assertThat(DriverDirectory.availableBytes(parent, DriverDirectory::isShared))
        .as("without a lock file, the driver is an embedded one")
        .isLessThan(totalBytes);

    Files.createFile(DriverDirectory.beside(driver, DriverDirectory.LOCK_SUFFIX));
    assertThat(DriverDirectory.availableBytes(parent, DriverDirectory::isShared))
        .isEqualTo(totalBytes);
  }

  @Test
  void shouldCountTheLongerStreamsThatEachJvmOpensToItself() {
    TransportBudget budget = new TransportBudget(GIB);

    // 48 MiB, 48 logs with terms of 4 MiB, and 48 * 47 logs with terms of 64 KiB.
    assertThatThrownBy(() -> budget.requireLocalCluster(SHM, 48, 1))
        .isInstanceOf(DataPlaneException.class)
        .hasMessageContaining("1024 MiB free, and 48 JVMs with 48 lanes in total need 1056 MiB");
    budget.requireLocalCluster(SHM, 46, 1);
    for (int jvms = 1; jvms <= 4; jvms++) {
      budget.requireLocalCluster(SHM, jvms, 17);
    }
  }

  private static int termBytes(
      Route sender, Route receiver, long roundTripNs, List<Route> cluster) {
    return ClusterLogs.between(sender, receiver, roundTripNs, cluster).termBytes();
  }

  /** Adds up all files, given the bytes of the logs from one node to another. */
  private static Map<String, Long> bytesByHost(
      List<Route> cluster, ToLongBiFunction<Route, Route> logs) {
    Map<String, Long> bytes = new HashMap<>();
    for (Route node : cluster) {
      long used = bytes.getOrDefault(node.host(), FIXED_BYTES);
      LogPlan own = new TransportBudget(node.availableBytes()).ownLogs(node.lanes());
      bytes.put(node.host(), used + own.within(node.availableBytes() - used).bytes());
    }
    for (Route sender : cluster) {
      for (Route receiver : cluster) {
        long between = sender.equals(receiver) ? 0 : logs.applyAsLong(sender, receiver);
        bytes.merge(sender.host(), between, Long::sum);
        if (!sender.host().equals(receiver.host())) {
          bytes.merge(receiver.host(), between, Long::sum);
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
        int lanes = new TransportBudget(available).defaultLanes(1, random.nextInt(1, 65));
        cluster.add(node(cluster.size(), host, lanes, available));
      }
    }
    return cluster;
  }

  @Test
  void shouldLengthenTcpTermsWithTheRoundTrip() {
    List<Route> nodes = List.of(node(0, 0, 1, 6 * GIB), node(1, 1, 1, 6 * GIB));
    assertThat(List.of(0L, 8L, 20L, 80L, 500L))
        .map(ms -> termBytes(nodes.get(0), nodes.get(1), ms * 1_000_000, nodes) / MIB)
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
        int near = termBytes(nodes.get(0), nodes.get(1), 0, nodes);
        int far = termBytes(nodes.get(0), nodes.get(1), 80_000_000, nodes);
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

  private static List<Integer> lanesByDefaultAndAmongMachines(long availableBytes) {
    TransportBudget budget = new TransportBudget(availableBytes);
    int lanes = budget.defaultLanes(1, 256);
    return List.of(
        lanes,
        budget.fit(LaneUse.of(lanes), lanes, 1, 3).lanes(),
        budget.fit(LaneUse.of(lanes), lanes, 1, 15).lanes());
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
