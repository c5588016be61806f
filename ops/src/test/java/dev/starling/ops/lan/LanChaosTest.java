package dev.starling.ops.lan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.starling.ops.Capture;
import dev.starling.python.PythonWorker;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Twenty detached runs, some with failing code, on three nodes that are killed meanwhile. */
@Tag("system")
@Tag("long")
class LanChaosTest {
  private static final long SEED = Long.getLong("starling.fuzz.seed", 1);
  private static final List<Integer> MACHINES = List.of(1, 2, 3);
  private static final int KILLS = 6;
  private static final long TIMEOUT_SECONDS = 600;
  private static final Pattern RUN_ID = Pattern.compile("(?m)^\\d{8}-\\S+$");

  /** The modules fail later than the submitter's comparison with plain PyTorch ends. */
  private static final String CODE =
      """
      import itertools, os, time, starling

      def raises():
          raise IndexError("a bug")

      def dies():
          os._exit(7)

      def hangs():
          time.sleep(1e6)

      def rule(fail):
          class Rule(starling.GossipAlgorithm):
              def on_message(self, model, message, sender, age):
                  model += (message - model) / 2

              def after_update(self, model, update):
                  if update >= 5:
                      fail()
          return Rule

      def module(fail):
          def make():
              import torch
              layer, calls = torch.nn.Linear(64, 10), itertools.count()
              layer.register_forward_pre_hook(lambda *_: fail() if next(calls) == 100 else None)
              return layer
          return make

      GoodRule, RaisingRule, DyingRule, HungRule = map(rule, (lambda: None, raises, dies, hangs))
      good_module, raising_module, dying_module, hung_module = map(module, (lambda: None, raises, dies, hangs))
      """;

  /**
   * @param options with {@code @} for the file of {@link #CODE}
   * @param cause a part of the error; empty for a healthy run
   */
  private record Kind(int runs, String options, String cause) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind(8, "--updates 300", ""),
          new Kind(2, "--updates 300 --algorithm @GoodRule --lr 0.3", ""),
          new Kind(1, "--updates 300 --model @good_module --lr 0.3", ""),
          new Kind(2, "--updates 300 --algorithm @RaisingRule", "IndexError: a bug"),
          new Kind(2, "--updates 300 --algorithm @DyingRule", "exit code 7"),
          new Kind(1, "--seconds 15 --algorithm @HungRule", "has not returned"),
          new Kind(1, "--updates 300 --model @raising_module", "IndexError: a bug"),
          new Kind(1, "--updates 3000 --model @dying_module", "exit code 7"),
          new Kind(1, "--seconds 15 --model @hung_module", "has not returned"));

  /** Has the output of all processes. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @Test
  void shouldFetchEveryRunWithATrainedModelOrWithItsCause() throws IOException {
    assumeFalse(LanJvm.PYTHON.isEmpty(), "STARLING_TEST_PYTHON is not set");
    System.out.println("seed " + SEED + ", logs in " + folder);
    RandomStream random = RandomStream.named(SEED, "chaos", 0);
    String code = "python:" + Files.writeString(folder.resolve("users.py"), CODE) + ":";
    List<Kind> kinds = new ArrayList<>();
    for (Kind kind : KINDS) {
      for (int i = 0; i < kind.runs; i++) {
        kinds.add(random.nextInt(kinds.size() + 1), kind);
      }
    }
    try (Lan lan = Lan.of(4, "detached runs outlive failing code and killed nodes");
        LanCluster cluster = new LanCluster(lan, 4, folder)) {
      cluster.startTogether(MACHINES, MACHINES);
      cluster.awaitAllKnown();
      Map<String, String> causes = new LinkedHashMap<>();
      // The first run holds the queue until all are in it.
      causes.put(submit(cluster, "--seconds 3600 --update-rate 2", 0), "");
      for (Kind kind : kinds) {
        String options = kind.options.replace("@", code) + " --update-rate 30";
        causes.put(submit(cluster, options, causes.size()), kind.cause);
      }
      cluster.stopRun();

      int killOfAll = 1 + random.nextInt(KILLS - 1);
      for (int kill = 0; kill < KILLS; kill++) {
        // Each question takes a moment, which varies the phase of the run that the kill meets.
        for (int asked = random.nextInt(3); asked >= 0; asked--) {
          assertThat(cluster.status(cluster.oldest())).as("the queue").contains("1: run ");
        }
        requireAlive(cluster);
        List<Integer> victims = kill == killOfAll ? MACHINES : List.of(1 + random.nextInt(3));
        victims.forEach(cluster::kill);
        cluster.startTogether(victims, MACHINES);
      }

      assertAll(causes.keySet().stream().map(id -> () -> fetch(cluster, id, causes.get(id))));
      requireAlive(cluster);
    }
  }

  /** Returns the run's id. */
  private String submit(LanCluster cluster, String options, int number) {
    LanJvm submitter =
        cluster.ask(
            "train --detach --data digits --learners 6 --no-baselines --seed %d --out %s %s"
                .formatted(SEED + number, folder.resolve("submitted-" + number), options));
    assertThat(submitter.awaitEnd(TIMEOUT_SECONDS)).as(submitter.log()).isZero();
    return RUN_ID.matcher(submitter.log()).results().map(MatchResult::group).toList().getLast();
  }

  private void fetch(LanCluster cluster, String id, String cause) {
    Path out = folder.resolve(id);
    LanJvm fetch = cluster.ask("fetch " + id + " --trust-code --out " + out);
    int code = fetch.awaitEnd(TIMEOUT_SECONDS);
    if (cause.isEmpty()) {
      assertThat(code).as(fetch.log()).isZero();
      assertThat(accuracyOf(out)).as(fetch.log()).isGreaterThan(0.85);
    } else {
      assertThat(code).as(fetch.log()).isOne();
      assertThat(fetch.log()).contains(cause).containsPattern("node n[123]");
    }
  }

  /** Returns the accuracy of a run's saved model on its test set, or 0 if it cannot be opened. */
  private static double accuracyOf(Path run) {
    System.setProperty(PythonWorker.PROPERTY, LanJvm.PYTHON);
    try {
      Capture scores = Capture.of("evaluate", run.toString(), "--format", "json", "--trust-code");
      return scores.code() == 0
          ? new JsonMapper().readTree(scores.out()).at("/accuracy").asDouble()
          : 0;
    } finally {
      System.clearProperty(PythonWorker.PROPERTY);
    }
  }

  private static void requireAlive(LanCluster cluster) {
    assertThat(MACHINES).map(cluster::node).allMatch(LanJvm::isAlive);
  }
}
