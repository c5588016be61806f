package dev.starling.ops.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.membership.NodeIdentity;
import dev.starling.cluster.membership.PortAnswer;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.config.RunConfig;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.terminal.Console;
import dev.starling.timeline.Timeline;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that start and restart as their machines do, and end in one cluster. */
@Tag("system")
class ReunionTest {
  private static final long TIMEOUT_SECONDS = 60;

  private final NodesHere nodes;
  private final List<Running> all = new ArrayList<>();

  ReunionTest(@TempDir Path folder) {
    nodes = new NodesHere("reunion", folder);
  }

  @AfterEach
  void end() throws Exception {
    for (Running node : all) {
      node.end();
    }
  }

  @Test
  @Tag("long")
  void shouldComeTogetherByOneListAndAgainWhenOneOfThemRestartsAlone() throws Exception {
    List<HostPort> list = freePorts();
    start("n1", list.get(0), list);
    Running second = start("n2", list.get(1), list);
    second.awaitThere();
    nodes.await(list.get(0), "n1", "n2");
    try (ClusterClient client = nodes.connect(list.get(1))) {
      second.end();
      nodes.await(list.get(0), "n1");
      // Of two equal parts the one with the lowest address stays; the other one has to hear of it.
      start("n2", list.get(1), List.of()).awaitThere();
      assertThat(client.status().nodes()).as("by the client of the earlier node").isNotEmpty();
    }
    nodes.await(list.get(0), "n1", "n2");
  }

  @Test
  void shouldGiveLearnersToTheFirstNodeWhenItRestartsWithoutSeedsDuringARun() throws Exception {
    List<HostPort> list = freePorts();
    Running first = start("n1", list.get(0), List.of());
    first.awaitThere();
    start("n2", list.get(1), List.of(list.get(0))).awaitThere();
    nodes.await(list.get(1), "n1", "n2");
    List<String> keys =
        List.of(
            "data.source=digits",
            "run.model=softmax",
            "run.learners=2",
            "run.seconds=600",
            "clock.kind=paced",
            "clock.update-rate=5");
    try (ClusterClient client = nodes.connect(list.get(1))) {
      client.submit(RunConfig.load(Optional.empty(), keys).describe("run"), List.of(), event -> {});
      awaitLearners(list.get(1), 1, 1);
      first.end();
      awaitLearners(list.get(1), 2);
      start("n1", list.get(0), List.of());
      awaitLearners(list.get(1), 1, 1);
      client.endRun("run");
    }
    nodes.await(list.get(0), "n1", "n2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldJoinThroughAMemberThatGreetsItWhileItsSeedIsDown(boolean isListed) throws Exception {
    List<HostPort> list = freePorts();
    List<HostPort> seeds = isListed ? list : List.of(list.get(0));
    try (ClusterNode member = nodes.start("n3", List.of())) {
      Running second = start(nodes.settings("n2", list.get(1).port(), seeds).withAwaitsSeeds(true));
      while (PortAnswer.of(list.get(1)) != PortAnswer.ACCEPTS) {
        assertThat(second.ended()).isNotDone();
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
      }
      try (ClusterClient client = nodes.connect(list.get(1))) {
        assertThat(client.identity())
            .extracting(NodeIdentity::name, NodeIdentity::oldest, NodeIdentity::seeds)
            .containsExactly("n2", Optional.empty(), seeds);
        client.greet(NodesHere.addressOf(member));
        second.awaitThere();
        assertThat(client.identity().oldest()).contains(NodesHere.addressOf(member));
      }
      second.end();
    }
  }

  /** Waits until the nodes, in the order of their names, train these numbers of learners. */
  private void awaitLearners(HostPort any, Integer... learners) {
    nodes.awaitStatus(
        any,
        status ->
            status.nodes().stream().map(NodeStatus::learners).toList().equals(List.of(learners)));
  }

  private Running start(String name, HostPort at, List<HostPort> joins) {
    return start(nodes.settings(name, at.port(), joins));
  }

  private Running start(NodeSettings settings) {
    CompletableFuture<Void> there = new CompletableFuture<>();
    PrintStream lines =
        new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8) {
          @Override
          public void print(String line) {
            if (line.contains("submit a run with")) {
              there.complete(null);
            }
          }
        };
    Interruption interruption = new Interruption(() -> {});
    LongRunningNode node =
        new LongRunningNode(
            settings, new Console(lines, lines, 0), interruption, Timeline.NONE, started -> {});
    CompletableFuture<ExitCode> ended =
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return node.run();
              } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
              }
            },
            command -> new Thread(command, settings.name()).start());
    Running running = new Running(interruption, there, ended);
    all.add(running);
    return running;
  }

  /** The lowest address first. */
  private static List<HostPort> freePorts() throws IOException {
    InetAddress here = InetAddress.getAllByName("127.0.0.1")[0];
    try (ServerSocket one = new ServerSocket(0, 1, here);
        ServerSocket other = new ServerSocket(0, 1, here)) {
      return Stream.of(one, other)
          .map(socket -> new HostPort("127.0.0.1", socket.getLocalPort()))
          .sorted(Comparator.comparing(HostPort::toString))
          .toList();
    }
  }

  /** A node on a thread of its own. */
  private record Running(
      Interruption interruption, CompletableFuture<Void> there, CompletableFuture<ExitCode> ended) {
    void awaitThere() throws Exception {
      there.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Lets it leave. */
    void end() throws Exception {
      interruption.request();
      ended.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
  }
}
