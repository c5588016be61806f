package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.ops.nodes.NodesHere;
import dev.starling.ops.process.ExitCode;
import dev.starling.python.PythonWorker;
import dev.starling.rundir.RunDirectory;
import dev.starling.saved.NpyFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs whose vectors are in the workers of two real nodes, as they would be on GPUs. */
@Tag("system")
@Timeout(300)
class DeviceOnNodesTest {
  private static final Queue<Throwable> FAULTS = new ConcurrentLinkedQueue<>();

  @TempDir private static Path folder;
  private static NodesHere nodes;
  private static ClusterNode first;
  private static ClusterNode second;

  @BeforeAll
  static void startNodes() throws Exception {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");
    System.setProperty(PythonWorker.PROPERTY, Pytest.CURRENT);
    Files.copy(Path.of("python/tests/device_models.py"), folder.resolve("models.py"));
    nodes = new NodesHere("device", folder);
    first = start("n1");
    second = start("n2", first);
    nodes.await(second, "n1", "n2");
  }

  @AfterAll
  static void stopNodes() {
    CloseHelper.closeAll(second, first);
    System.clearProperty(PythonWorker.PROPERTY);
  }

  @AfterEach
  void requireBothNodes() {
    assertThat(FAULTS).isEmpty();
    assertThat(first.status().nodes()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"anchored-gossip", "dsgd"})
  void shouldTrain(String algorithm) {
    Capture run = train(algorithm, "normalized?device=cpu:0", "--algorithm " + algorithm);

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(worstAccuracy(algorithm)).isGreaterThan(0.8);
  }

  @Test
  void shouldKeepTheModelsAfterAnException() {
    Capture run = train("raises", "Raises?device=cpu:0", "--algorithm gossip");

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).containsPattern("node n[12]: ").contains("IndexError: a bug");
    assertThat(folder.resolve("raises/model.npy")).isNotEmptyFile();
  }

  @Test
  void shouldResumeFromTheCheckpointsAfterAWorkerHasDiedWithItsVectors() {
    String options = "--update-rate 20 --set checkpoint.interval=0.2s --set checkpoint.dir=";
    Capture run = train("dies", "DiesOnce?device=cpu:0", options + folder.resolve("saved"));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).containsPattern("node n[12]: ").contains("exit code 7");
    Path model = folder.resolve("dies/model.npy");
    assertThat(NpyFile.read(model)).doesNotContain(Float.NaN);

    Capture resumed = run("train --trust-code --resume " + folder.resolve("dies"));

    assertThat(resumed.exit()).as(resumed.err()).isEqualTo(ExitCode.OK);
    assertThat(worstAccuracy("dies")).isGreaterThan(0.8);
  }

  @Test
  void shouldNameTheNodeThatLacksTheDevice() {
    Capture run = train("missing", "plain?device=cuda:99", "--algorithm gossip");

    assertThat(run.exit()).isNotEqualTo(ExitCode.OK);
    assertThat(run.err()).containsPattern("node n[12]: .*device=cuda:99 is missing");
  }

  private static double worstAccuracy(String name) {
    return RunDirectory.open(folder.resolve(name)).readSummary().accuracy().min();
  }

  private static Capture train(String name, String model, String options) {
    return run(
        ("train --data digits --split iid --learners 4 --updates 150 --lr 0.1 --no-baselines"
                + " --set output.report=false --model python:%s/models.py:%s --out %s %s")
            .formatted(folder, model, folder.resolve(name), options));
  }

  private static Capture run(String command) {
    String cluster = " --cluster " + first.address() + " --cluster-name " + nodes.cluster();
    return Capture.of((command + cluster).split(" ", -1));
  }

  private static ClusterNode start(String name, ClusterNode... seeds) {
    return ClusterNode.start(
        NodeSettings.builder(nodes.cluster(), name, "127.0.0.1")
            .aeronDirectory(folder)
            .dataCache(folder.resolve("cache"))
            .dataCacheBytes(1 << 20)
            .codeChoice(Optional.of(true))
            .joins(Arrays.stream(seeds).map(NodesHere::addressOf).toList())
            .build(),
        FAULTS::add);
  }
}
