package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.SourceSpec;
import dev.starling.keys.Keys;
import dev.starling.learning.settings.UpdatePace;
import dev.starling.model.Criterion;
import dev.starling.run.Checkpoints;
import dev.starling.run.DataPlacement;
import dev.starling.run.RunDescription;
import dev.starling.run.ScoreTarget;
import dev.starling.run.shard.TablePlan;
import dev.starling.saved.DataPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunConfigTest {
  @TempDir Path directory;

  @Test
  void shouldBeReadyToRunWithoutAnySetting() {
    RunConfig config = set();
    RunDescription run = config.describe("first");

    assertThat(run.id()).isEqualTo("first");
    assertThat(run.learners()).isEqualTo(16);
    assertThat(run.seed()).isEqualTo(7);
    assertThat(run.model()).isEqualTo("mlp:64");
    assertThat(run.data())
        .isEqualTo(
            new RunDescription.Data(
                SourceSpec.parse("fashion-mini"),
                "dirichlet:0.1",
                DataPlacement.SHARED,
                false,
                "",
                TablePlan.NONE,
                DataPlan.NONE,
                List.of(),
                "",
                true,
                true));
    assertThat(run.limits())
        .isEqualTo(
            new RunDescription.Limits(2000, 0, ScoreTarget.NONE, 0, true, false, Criterion.LOSS));
    assertThat(run.clock().isPaced()).isFalse();
    assertThat(run.clock().speeds()).containsExactly(1.0);
    assertThat(run.measuring())
        .isEqualTo(new RunDescription.Measuring(0.25, true, 0.02, 5, 0, false));
    assertThat(run.faults()).isEqualTo(RunDescription.Faults.NONE);
    assertThat(run.commonInit()).isTrue();
    assertThat(config.clusterName()).isEqualTo("starling");
    assertThat(config.clusterHost()).isEqualTo("127.0.0.1");
    assertThat(config.clusterPort()).isZero();
    assertThat(config.lanes()).isEmpty();
    assertThat(config.aeronDirectory()).isEmpty();
    assertThat(config.outputDirectory()).isEmpty();
    assertThat(config.baselinesEnabled()).isTrue();
    assertThat(config.baselineCache()).isEmpty();
    assertThat(config.akka().isEmpty()).isTrue();
    assertThat(config.warnings(RunCommand.TRAIN)).isEmpty();
  }

  @Test
  void shouldTakeOverridesAsPeopleTypeThem() {
    RunConfig config =
        set(
            "run.model=mlp:100,50",
            "run.topology = random-regular:4",
            "data.source=csv:data//a#b.csv?target=y",
            "data.split=\"shards:2\"",
            "run.until=accuracy:0.85",
            "run.updates=1e4",
            "run.seed=-3",
            "clock.kind=paced",
            "clock.speeds=0.5,1.5",
            "clock.compute-delay=5 ms",
            "cluster.lanes=2",
            "output.directory=out//here",
            "bounds.enabled=false",
            "divergence.recovery=stay-out",
            "data.placement=local",
            "steps.objective=per-learner");
    RunDescription run = config.describe("run");

    assertThat(run.model()).isEqualTo("mlp:100,50");
    assertThat(run.topology()).isEqualTo("random-regular:4");
    assertThat(run.data().source().text()).isEqualTo("csv:data//a#b.csv?target=y");
    assertThat(run.data().split()).isEqualTo("shards:2");
    assertThat(run.data().placement().isUndivided()).isTrue();
    assertThat(run.limits().until().value()).isEqualTo(0.85);
    assertThat(run.limits().updates()).isEqualTo(10_000);
    assertThat(run.seed()).isEqualTo(-3);
    assertThat(run.clock())
        .isEqualTo(
            new RunDescription.Clock(
                "paced", new UpdatePace(20, 5_000_000), List.of(0.5, 1.5), 2, true));
    assertThat(config.lanes()).hasValue(2);
    assertThat(config.outputDirectory()).contains(Path.of("out/here"));
    assertThat(config.baselinesEnabled()).isFalse();
    assertThat(run.divergence().restartsFromPush()).isFalse();
    assertThat(run.steps().pooled()).isFalse();
  }

  @Test
  void shouldTakeListsAsHocon() {
    assertThat(set("clock.speeds=[0.5, 2]").describe("run").clock().speeds())
        .containsExactly(0.5, 2.0);
    assertThat(set("clock.speeds=3").describe("run").clock().speeds()).containsExactly(3.0);
  }

  @Test
  void shouldLetTheLaterOfTwoOverridesWin() {
    assertThat(set("run.seed=1", "run.seed=2").describe("run").seed()).isEqualTo(2);
  }

  @Test
  void shouldLayOverridesOverTheFileOverTheDefaults() throws IOException {
    RunConfig config =
        load(
            """
            run { learners = 4, seed = 5 }
            steps.tau = ${run.learners}
            gossip.staleness-target = 0.5
            """,
            "run.seed=6");
    RunDescription run = config.describe("run");

    assertThat(run.learners()).isEqualTo(4);
    assertThat(run.steps().perUpdate()).isEqualTo(4);
    assertThat(run.gossip().stalenessTarget()).isEqualTo(0.5);
    assertThat(run.seed()).isEqualTo(6);
    assertThat(run.model()).isEqualTo("mlp:64");
  }

  @Test
  void shouldReadJsonToo() throws IOException {
    assertThat(load("{\"run\": {\"model\": \"softmax\"}}").describe("run").model())
        .isEqualTo("softmax");
  }

  @Test
  void shouldPassAnAkkaBlockThrough() throws IOException {
    RunConfig config =
        load("akka { loglevel = DEBUG, anything { goes = 1 } }", "akka.loglevel=INFO");

    assertThat(config.akka().getString("akka.loglevel")).isEqualTo("INFO");
    assertThat(config.akka().getInt("akka.anything.goes")).isEqualTo(1);
    assertThat(config.akka().root()).containsOnlyKeys("akka");
  }

  @Test
  void shouldAllowFaultsWhereTheyAreMeant() {
    assertThat(set("faults.enabled=true", "faults.loss=1").describe("run").faults().loss())
        .isEqualTo(1);
  }

  @Test
  void shouldReadWhereAndHowOftenLearnersAreSaved() {
    assertThat(set().describe("run").checkpoints().isOn()).isFalse();
    Checkpoints saved =
        set("checkpoint.dir=saved", "checkpoint.interval=2s").describe("run").checkpoints();
    assertThat(saved).isEqualTo(new Checkpoints("saved", 2));
    assertThatThrownBy(() -> set("checkpoint.interval=1ms"))
        .hasMessageContaining("checkpoint.interval must lie in [0.1, 86400], was 0.001");
    assertThat(set("checkpoint.interval=2s").warnings(RunCommand.TRAIN)).isEmpty();
    assertThat(set("checkpoint.interval=2s").warnings(RunCommand.CLUSTER)).isEmpty();
    assertThat(set("checkpoint.interval=2s", "checkpoint.dir=\"\"").warnings(RunCommand.CLUSTER))
        .singleElement()
        .asString()
        .endsWith("checkpoint.interval = 2s has no effect: checkpoint.dir names no directory");
    assertThat(set("checkpoint.dir=saved").warnings(RunCommand.SIMULATE))
        .singleElement()
        .asString()
        .endsWith("it applies only in real time; in a simulation, use churn.checkpoint");
  }

  @Test
  void shouldWarnOfAKeyThatHasNoEffect() throws IOException {
    RunConfig config = load("gossip.rate = 10\n", "clock.speeds=1,2", "gossip.capacity=law");

    String rate =
        file()
            + ":1: gossip.rate = 10 has no effect: gossip.capacity is law, not fixed or own-model or freshest or last-updater";
    assertThat(config.warnings(RunCommand.TRAIN))
        .containsExactly(
            "clock.speeds = 1,2 has no effect: clock.kind is natural, not paced", rate);
    assertThat(config.warnings(RunCommand.SIMULATE)).containsExactly(rate);
    assertThat(
            set("data.source=held.csv", "data.placement=local", "data.test=other.csv")
                .warnings(RunCommand.TRAIN))
        .singleElement()
        .asString()
        .endsWith("other.csv has no effect: data.placement is local, not shared");
  }

  @Test
  void shouldRenderWhatCanBeLoadedAgain() throws IOException {
    RunConfig config =
        load(
            "akka.loglevel = DEBUG",
            "run.model=mlp:100,50",
            "clock.speeds=0.5,1.5",
            "run.until=accuracy:0.9",
            "cluster.lanes=3",
            "output.directory=a \"b\"",
            "run.updates=1e3");

    RunConfig again = load(config.render());

    assertThat(again.describe("run")).isEqualTo(config.describe("run"));
    assertThat(again.lanes()).isEqualTo(config.lanes());
    assertThat(again.outputDirectory()).isEqualTo(config.outputDirectory());
    assertThat(again.akka()).isEqualTo(config.akka());
    assertThat(withoutComments(again)).isEqualTo(withoutComments(config));
  }

  @Test
  void shouldRenderInTheOrderOfTheKeys() {
    assertThat(withoutComments(set()))
        .startsWith(
            """
            run {
              learners = 16
              seed = 7
              updates = auto
              epochs = 0
              mean-updates = 2000
              seconds = 0
              until = ""
              monitor = "loss"
              patience = 0
              keep-best = "off"
              model = "mlp:64"
              normalizer = "use"
              stages = 1
              stage-nodes = ""
              stage-layers = "auto"
              from = ""
              topology = "complete"
              init = "common"
              personal = ""
            }

            data {
              source = "fashion-mini"
              target = ""
              without = ""
              categorical = ""
              schema = ""
              task = ""
              header = "auto"
              encoding = ""
              missing = "fill"
              validation = ""
              test = ""
              holdout-by = ""
              class-weights = "none"
              sample-weights = ""
              reading = 9
              evaluation = "auto"
              split-bins = true
              extend-knots = true
              seed = auto
              split = "dirichlet:0.1"
              placement = "shared"
              sharded = "auto"
            }
            """)
        .contains("  speeds = [1.0]\n")
        .endsWith("output {\n  directory = \"auto\"\n  report = true\n}\n");
  }

  @Test
  void shouldSayOfATableWhatKeysSayOfIt() {
    assertThat(source("data.source=my.csv", "data.target=a&b", "data.missing=drop"))
        .isEqualTo("my.csv?target=a%26b&missing=drop");
    assertThat(source("data.source=my.csv?target=y", "data.target=x")).isEqualTo("my.csv?target=y");
    assertThatThrownBy(() -> source("data.source=digits", "data.target=x"))
        .hasMessageContaining("'digits' is not a table, and target applies only to tables");
  }

  private static String source(String... overrides) {
    return RunConfig.load(Optional.empty(), List.of(overrides))
        .describe("r")
        .data()
        .source()
        .text();
  }

  @Test
  void shouldDocumentEveryKey() {
    assertThat(Keys.all())
        .hasSizeGreaterThan(60)
        .allSatisfy(key -> {
          assertThat(key.summary()).as(key.name()).endsWith(".");
          assertThat(key.description())
              .as(key.name())
              .hasSizeGreaterThanOrEqualTo(20)
              .endsWith(".")
              .doesNotContain("\n");
        });
  }

  @Test
  void shouldPrintAReferenceThatChangesNothing() throws IOException {
    assertThat(load(ConfigReference.hocon()).render()).isEqualTo(set().render());
  }

  @Test
  void shouldTolerateAValueOutOfRangeThatTheRunDoesNotUse() {
    assertThat(set("network.loss=2").warnings(RunCommand.TRAIN)).hasSize(1);
    assertThat(set("gossip.mixing=age", "gossip.weight=0").warnings(RunCommand.TRAIN)).hasSize(1);
  }

  private static String withoutComments(RunConfig config) {
    return config.render().replaceAll(" *# .*\n", "");
  }

  private static RunConfig set(String... overrides) {
    return RunConfig.load(Optional.empty(), List.of(overrides));
  }

  private RunConfig load(String text, String... overrides) throws IOException {
    return RunConfig.load(Optional.of(Files.writeString(file(), text)), List.of(overrides));
  }

  private Path file() {
    return directory.resolve("my.conf");
  }
}
