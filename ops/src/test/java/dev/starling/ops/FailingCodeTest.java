package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.ops.nodes.NodesHere;
import dev.starling.ops.process.ExitCode;
import dev.starling.params.ParameterVector;
import dev.starling.python.PythonWorker;
import dev.starling.rundir.RunDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users' algorithms that fail in mid-run, one after another on the same two real nodes. */
@Tag("system")
@Timeout(300)
class FailingCodeTest {
  private static final String RULES =
      """
      import contextlib, os, pathlib, time, starling

      class Rule(starling.GossipAlgorithm):
          update = 0

          def after_update(self, model, update):
              self.update = update

          def on_message(self, model, message, sender, age):
              if self.update >= 5 and self.context.learner == 1:
                  self.fail()

      class Raises(Rule):
          def fail(self):
              raise IndexError("a bug")

      class Dies(Rule):
          def fail(self):
              os._exit(7)

      class DiesOnce(Rule):
          def fail(self):
              with contextlib.suppress(FileExistsError):
                  pathlib.Path(__file__).with_name("died").touch(exist_ok=False)
                  os._exit(7)

      class Hangs(Rule):
          def fail(self):
              time.sleep(1e6)
      """;

  private static final Queue<Throwable> FAULTS = new ConcurrentLinkedQueue<>();

  @TempDir private static Path folder;
  private static NodesHere nodes;
  private static ClusterNode first;
  private static ClusterNode second;
  private static String python;

  @BeforeAll
  static void startNodes() throws Exception {
    assumeFalse(Pytest.CURRENT.isEmpty(), "STARLING_TEST_PYTHON is not set");
    System.setProperty(PythonWorker.PROPERTY, Pytest.CURRENT);
    python = "python:" + Files.writeString(folder.resolve("rules.py"), RULES) + ":";
    nodes = new NodesHere("failing", folder);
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
  @CsvSource({"Raises,IndexError: a bug", "Dies,exit code 7; 3 workers in a row have ended"})
  void shouldFetchTheCauseAndTheModelsAfterAFailureInPython(String rule, String cause) {
    String id = detach(rule, python + rule);

    requireFailure(rule, run("fetch " + id + " --trust-code --out " + folder.resolve(rule)), cause);
  }

  @Test
  void shouldOutliveAnErrorOfAJavaClassAndAnExceptionOfItsClose() {
    Capture failed = run(training("java", "class:" + Overflows.class.getName()));

    requireFailure("java", failed, "learner 1 failed");
    Capture next =
        run(training("next", "gossip") + " --updates 5 --from " + folder.resolve("java"));
    assertThat(next.exit()).as(next.err()).isEqualTo(ExitCode.OK);
  }

  @Test
  void shouldReplaceAWorkerThatDiesOnce() {
    Capture run = run(training("once", python + "DiesOnce") + " --updates 100");

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.err()).containsPattern("node n[12]: .*exit code 7; a new worker takes over");
  }

  @Test
  @Tag("long")
  void shouldShowAndStopAHungCall() {
    String id = detach("hung", python + "Hangs");
    while (!run("status").out().contains("the call of on_message has not returned")) {
      LockSupport.parkNanos(500_000_000);
    }

    run("stop " + id);

    Capture fetched = run("fetch " + id + " --trust-code --out " + folder.resolve("hung"));
    assertThat(fetched.err()).contains("on_message has not returned");
    assertThat(folder.resolve("hung/model.npy")).isNotEmptyFile();
  }

  private static void requireFailure(String name, Capture run, String cause) {
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).containsPattern("the run failed: node n[12]: ").contains(cause);
    RunDirectory directory = RunDirectory.open(folder.resolve(name));
    assertThat(directory.readSummary().run().exit()).isEqualTo("error");
    assertThat(Stream.of(directory.model(), directory.model(0), directory.model(1)))
        .allMatch(Files::isRegularFile);
  }

  private static String detach(String name, String algorithm) {
    Capture submitted = run(training(name, algorithm) + " --detach");
    assertThat(submitted.exit()).as(submitted.err()).isEqualTo(ExitCode.OK);
    return submitted.out().strip();
  }

  private static String training(String name, String algorithm) {
    return "train --data digits --model softmax --learners 2 --update-rate 50 --seconds 200"
        + " --no-baselines --set output.report=false --algorithm "
        + algorithm
        + " --out "
        + folder.resolve(name);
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

  /** Throws an error for which Akka would end the JVM, and fails again when it is closed. */
  public static final class Overflows implements GossipAlgorithm {
    private final int learner;
    private boolean hasFailed;

    public Overflows(AlgorithmContext context) {
      learner = context.learner();
    }

    @Override
    public void onMessage(ParameterVector model, ParameterVector message, int sender, double age) {}

    @Override
    public void afterUpdate(ParameterVector model, long update) {
      hasFailed = learner == 1 && update == 5;
      if (hasFailed) {
        throw new StackOverflowError();
      }
    }

    @Override
    public void close() {
      if (hasFailed) {
        throw new IllegalStateException("cannot close");
      }
    }
  }
}
