package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.typesafe.config.ConfigFactory;
import dev.starling.algorithm.AlgorithmSettings.Timing;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.ops.process.ExitCode;
import dev.starling.saved.NpyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every algorithm in rounds on real lanes, over two JVMs: its models are those of virtual time,
 * whose numbers are known.
 */
@Tag("concurrent")
class RoundsOnNodesTest {
  private static final int LEARNERS = 5;
  private static final long TIMEOUT_SECONDS = 120;

  /** Sums of float32 depend on the order in which models come. */
  private static final float ROUNDING = 1e-4f;

  /** One algorithm that averages with neighbours, and one that averages over all learners. */
  private static final List<String> SAMPLE = List.of("dsgd", "diloco");

  @TempDir private Path folder;

  private final String cluster = "rounds-" + ProcessHandle.current().pid();

  @Test
  void shouldGiveTheModelsOfVirtualTime() throws Exception {
    assertSameModelsAsSimulated(SAMPLE);
  }

  @Test
  @Tag("long")
  void shouldGiveTheModelsOfVirtualTimeWithEveryAlgorithm() throws Exception {
    assertSameModelsAsSimulated(AlgorithmRegistry.names(Timing.SYNCHRONOUS));
  }

  private void assertSameModelsAsSimulated(List<String> algorithms) throws Exception {
    try (ClusterNode node = startHere()) {
      Process other = startElsewhere(node.address());
      try {
        awaitJoin(node, other);
        for (String algorithm : algorithms) {
          int seed = algorithms.indexOf(algorithm) + 1;
          Path real =
              train(
                  algorithm,
                  seed,
                  "train",
                  List.of("--cluster", node.address(), "--cluster-name", cluster));
          Path virtual = train(algorithm, seed, "simulate", List.of());
          for (int learner = 0; learner < LEARNERS; learner++) {
            assertThat(model(real, learner))
                .as("%s, seed %d, learner %d", algorithm, seed, learner)
                .containsExactly(model(virtual, learner), within(ROUNDING));
          }
        }
      } finally {
        // After a kill, this node would wait for the other before it leaves.
        other.destroy();
        other.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        other.destroyForcibly().waitFor();
      }
    }
  }

  private Path train(String algorithm, int seed, String command, List<String> where) {
    Path out = folder.resolve(algorithm + "-" + command);
    List<String> words = new ArrayList<>(List.of(command, "--seed", Integer.toString(seed)));
    words.addAll(where);
    words.addAll(
        List.of(
            "--algorithm",
            algorithm,
            "--topology",
            "ring",
            "--learners",
            Integer.toString(LEARNERS)));
    words.addAll(
        List.of(
            "--data", "digits", "--model", "softmax", "--updates", "24", "--step-size", "0.05"));
    if (AlgorithmRegistry.get(algorithm).setting("sync-period").isPresent()) {
      words.addAll(List.of("--set", "algorithm.sync-period=4"));
    }
    words.addAll(
        List.of("--set", "output.report=false", "--no-bounds", "--quiet", "--out", out.toString()));
    Capture run = Capture.of(words.toArray(String[]::new));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return out;
  }

  private static float[] model(Path run, int learner) {
    return NpyFile.read(run.resolve("models").resolve(learner + ".npy"));
  }

  private ClusterNode startHere() {
    NodeSettings settings =
        NodeSettings.builder(cluster, "here", "127.0.0.1").aeronDirectory(folder).build();
    return ClusterNode.start(
        settings,
        fault -> {
          throw new AssertionError("the node broke", fault);
        });
  }

  private Process startElsewhere(String address) throws IOException {
    List<String> command = StarlingJvm.command("-Xmx512m");
    command.add("node");
    command.addAll(List.of("--bind", "127.0.0.1", "--port", "0", "--data-port", "0"));
    command.addAll(List.of("--lanes", "1", "--aeron-directory", folder.toString()));
    command.addAll(List.of("--cluster-name", cluster, "--join", address));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("log").toFile())
        .start();
  }

  private void awaitJoin(ClusterNode node, Process other) throws IOException {
    long deadlineNs =
        SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    try (ClusterClient client =
        ClusterClient.connect(
            cluster, HostPort.parse(node.address(), 0), Optional.empty(), ConfigFactory.empty())) {
      while (client.status().nodes().size() < 2) {
        assertThat(other.isAlive()).as(Files.readString(folder.resolve("log"))).isTrue();
        assertThat(SystemNanoClock.INSTANCE.nanoTime()).as("joining").isLessThan(deadlineNs);
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
      }
    }
  }
}
