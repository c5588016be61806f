package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.config.RunConfig;
import dev.starling.ops.process.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lines that {@code train --cluster} prints around its summary. */
class SubmitterLinesTest {
  private static final long TIMEOUT_SECONDS = 120;
  private static final String SHORT_RUN =
      "train --data digits --model softmax --learners 2 --updates 20 --no-baselines --set output.report=false";

  private final String cluster = "lines-" + ProcessHandle.current().pid();
  @TempDir private Path folder;
  private ClusterNode node;

  @BeforeEach
  void startNode() {
    node =
        ClusterNode.start(
            NodeSettings.builder(cluster, "only", "127.0.0.1").aeronDirectory(folder).build(),
            fault -> {
              throw new AssertionError("the node failed", fault);
            });
  }

  @AfterEach
  void stopNode() {
    node.close();
  }

  @Test
  void shouldTellHowToReattachAndTheTotalTimeExceptWithQuietJson() {
    Capture plain = train("plain", "");
    Capture quiet = train("quiet", " --quiet --format json");

    assertThat(plain.out())
        .as(plain.err())
        .containsOnlyOnce("continues if this terminal closes")
        .contains(clusterOptions(), "total time");
    assertThat(quiet.exit()).as(quiet.err()).isEqualTo(ExitCode.OK);
    assertThat(quiet.out() + quiet.err()).doesNotContain("total time", "reattach");
  }

  @Test
  void shouldNotSayThatARefusedRunContinues() throws Exception {
    RunConfig endless =
        RunConfig.load(
            Optional.empty(),
            List.of(
                "data.source=digits", "run.learners=2", "clock.kind=paced", "run.updates=1000000"));
    try (ClusterClient other =
        ClusterClient.connect(
            cluster, HostPort.parse(node.address(), 0), Optional.empty(), ConfigFactory.empty())) {
      CompletableFuture<RunEvent> first = new CompletableFuture<>();
      other.submit(endless.describe("other"), List.of(), first::complete);
      assertThat(first.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).isLast()).isFalse();

      Capture refused = train("refused", " --no-wait");

      assertThat(refused.err()).contains("the run cannot start: run other of ");
      assertThat(refused.out()).contains("training samples").doesNotContain("reattach");
      other.endRun("other");
    }
  }

  private String clusterOptions() {
    return " --cluster " + node.address() + " --cluster-name " + cluster;
  }

  private Capture train(String out, String options) {
    return Capture.of(
        Stream.concat(
                Stream.of((SHORT_RUN + clusterOptions() + options).split(" ", -1)),
                Stream.of("--out", folder.resolve(out).toString()))
            .toArray(String[]::new));
  }
}
