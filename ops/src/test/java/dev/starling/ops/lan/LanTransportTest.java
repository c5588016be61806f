package dev.starling.ops.lan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.NodeLink;
import dev.starling.summary.RunSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs on three nodes while the firewall of n3 blocks data ports. One cluster serves all tests, in
 * an order in which no test has to wait for a link to return to TCP.
 */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LanTransportTest {
  private static final int BLOCKED = 3;
  private static final int LEARNERS = 6;
  private static final long TIMEOUT_SECONDS = 120;
  private static final String NO_UDP = "meta l4proto udp drop";
  private static final String NO_TCP_IN = "tcp dport 25571 drop";
  private static final String NO_TCP_OUT = "tcp sport 25571 drop";

  @TempDir private static Path folder;
  private static Lan lan;
  private static LanCluster cluster;

  @RegisterExtension
  private static final AfterTestExecutionCallback SHOWN_ON_FAILURE =
      context -> context.getExecutionException().ifPresent(fault -> System.err.println(cluster));

  @BeforeAll
  static void start() {
    lan = Lan.of(4, "runs with blocked data ports and reset connections");
    cluster = new LanCluster(lan, 4, folder);
    cluster.startUpTo(3);
    cluster.awaitAllKnown();
  }

  @AfterAll
  static void remove() {
    if (cluster != null) {
      cluster.close();
    }
    if (lan != null) {
      lan.close();
    }
  }

  @Test
  @Order(1)
  void shouldTrainOverTcpWhereUdpIsBlocked() {
    lan.filter(BLOCKED, "input", NO_UDP);

    LanRun run = train("--updates 60");
    RunSummary summary = run.awaitEnd(TIMEOUT_SECONDS);

    assertTrainedTogether(summary);
    assertThat(summary.transport().links()).hasSize(6).noneMatch(NodeLink::hasBeenSilent);
    assertThat(run.printed()).contains("links       6 over TCP\n");
    assertThat(cluster.node(1).log()).contains(lan.address(1) + ":25571/tcp");
  }

  @Test
  @Order(2)
  void shouldTrainWhileConnectionsAreResetEveryTwoSeconds() throws InterruptedException {
    lan.filter(BLOCKED, "input", NO_UDP);
    long resetsBefore = lan.counter(BLOCKED, "TcpEstabResets");
    LanRun run = train("--updates 180");
    ScheduledExecutorService resets = Executors.newSingleThreadScheduledExecutor();
    RunSummary summary;
    try {
      var _ =
          resets.scheduleAtFixedRate(
              () -> lan.resetConnections(BLOCKED, 25_571), 0, 2, TimeUnit.SECONDS);
      summary = run.awaitEnd(TIMEOUT_SECONDS);
    } finally {
      resets.shutdown();
      assertThat(resets.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    assertTrainedTogether(summary);
    assertThat(lan.counter(BLOCKED, "TcpEstabResets") - resetsBefore).isGreaterThan(8);
  }

  @Test
  @Order(3)
  void shouldFallBackToUdpWhereTheTcpDataPortIsBlocked() {
    lan.filter(BLOCKED, "input");
    LanRun run = train("--updates 240");
    run.awaitUpdates(20, TIMEOUT_SECONDS);

    lan.filter(BLOCKED, "input", NO_TCP_IN);
    RunSummary summary = run.awaitEnd(TIMEOUT_SECONDS);

    assertTrainedTogether(summary);
    assertThat(summary.transport().links())
        .filteredOn(link -> link.transport().equals(NodeLink.UDP))
        .extracting(link -> link.from() + " to " + link.to())
        .containsExactlyInAnyOrder("n1 to n3", "n2 to n3");
    assertThat(run.printed()).contains("links       4 over TCP, 2 over UDP (");
  }

  @Test
  @Order(4)
  void shouldNameTheSilentLinksAndFailWhereBothDataPortsAreBlocked() {
    lan.filter(BLOCKED, "input");
    LanRun run = train("--updates 240");
    run.awaitUpdates(20, TIMEOUT_SECONDS);

    lan.filter(BLOCKED, "input", NO_UDP, NO_TCP_IN, NO_TCP_OUT);
    String printed = run.awaitFailure(TIMEOUT_SECONDS);

    assertThat(printed)
        .contains("the link from n1 to n3 is silent", "the learners ended with different models")
        .containsPattern("silent +link from n1 to n3: [0-9.]+ s; has not recovered");
    assertThat(cluster.node(1).logSinceMark())
        .contains(
            "the link from n1 to n3 is silent", "TCP port 25571 or UDP port 25521 of node n3");
    RunSummary summary = run.summary();
    assertThat(summary.departures()).isNull();
    assertThat(summary.problems()).hasSize(1);
    assertThat(summary.transport().links())
        .filteredOn(link -> link.hasState(NodeLink.SILENT))
        .hasSize(4)
        .allMatch(link -> List.of(link.from(), link.to()).contains("n3"))
        .allMatch(link -> link.silentSeconds() > 3);
  }

  /** Each learner has few classes, so it learns the others only from pushes. */
  private static LanRun train(String length) {
    String options =
        "--learners %d --data digits --model softmax --split shards:2 --update-rate 20 --seed 1 %s";
    return cluster.train(1, options.formatted(LEARNERS, length).split(" "));
  }

  private static void assertTrainedTogether(RunSummary summary) {
    assertThat(summary.run().exit()).isEqualTo("updates");
    assertThat(summary.departures()).isNull();
    assertThat(summary.problems()).isNull();
    assertThat(summary.accuracy().min()).isGreaterThan(0.7);
  }
}
