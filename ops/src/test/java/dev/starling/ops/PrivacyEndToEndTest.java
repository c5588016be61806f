package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.ops.process.ExitCode;
import dev.starling.privacy.RdpAccountant;
import dev.starling.privacy.SampledGaussian;
import dev.starling.random.RandomStream;
import dev.starling.run.PrivacyPlans;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.PrivacySummary;
import dev.starling.summary.RunSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DP-SGD on shared data, through {@code simulate} and {@code train}. */
class PrivacyEndToEndTest {
  private static final long SEED = 5;

  @TempDir private Path folder;
  private Path table;
  private Path schema;

  @BeforeEach
  void writeThreeClinics() throws IOException {
    RandomStream random = RandomStream.named(SEED, "table", 0);
    StringBuilder text = new StringBuilder("clinic,level,age,ill\n");
    for (int row = 0; row < 900; row++) {
      double level = random.nextGaussian();
      text.append(row < 500 ? "east," : row < 870 ? "north," : "west,")
          .append(level + "," + (20 + random.nextInt(60)))
          .append(level + 0.3 * random.nextGaussian() > 0 ? ",yes\n" : ",no\n");
    }
    table = Files.writeString(folder.resolve("clinics.csv"), text);
    schema =
        Files.writeString(
            folder.resolve("schema.json"),
            """
            {"format": 2,
             "features": [{"name": "level", "range": [-2, 2]}, {"name": "age", "range": [20, 80]}],
             "target": {"name": "ill", "classes": ["no", "yes"]}}
            """);
  }

  private Capture run(String command, String out, String options) {
    List<String> words = new ArrayList<>(List.of(command, "--data", table.toString()));
    words.addAll(List.of("--split", "by:clinic", "--dp-epsilon", "1"));
    if (!options.contains("--dp-delta")) {
      words.addAll(List.of("--dp-delta", "1e-4"));
    }
    words.addAll(List.of("--out", folder.resolve(out).toString()));
    words.addAll(List.of("--set", "bounds.cache=" + folder, "--set", "output.report=false"));
    words.addAll(List.of(options.replace("SCHEMA", schema.toString()).split(" ", -1)));
    return Capture.of(words.toArray(String[]::new));
  }

  private byte[] modelOf(String command, String out, String options) throws IOException {
    Capture run = run(command, out, "--schema SCHEMA " + options);
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return Files.readAllBytes(RunDirectory.open(folder.resolve(out)).model());
  }

  @Test
  void shouldWarnOfADeltaThatAllowsWholeRowsToBeRevealed() {
    Capture run =
        run("simulate", "run", "--schema SCHEMA --updates 10 --no-baselines --dp-delta 0.002");

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.err()).contains("warning: δ = 0.002 is not below 1 / rows");
  }

  @Test
  void shouldShowTheCostOfABudgetInASimulation() {
    Capture run = run("simulate", "run", "--schema SCHEMA");

    assertThat(run.err()).doesNotContain("1 / rows");
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.out()).contains("ε = 1, δ = 0.0001", "this model is not private");
    RunDirectory directory = RunDirectory.open(folder.resolve("run"));
    RunSummary summary = directory.readSummary();
    assertThat(summary.run().model()).isEqualTo("logistic");
    assertThat(summary.metrics().rocAuc()).as("seed %d", SEED).isGreaterThan(0.95);
    assertThat(summary.bounds()).isNotNull();
    PrivacySummary privacy = summary.privacy();
    assertThat(privacy.steps()).isEqualTo(200);
    assertThat(privacy.samplingRate().max()).as("the smallest clinic").isOne();
    SampledGaussian ofLargest =
        new SampledGaussian(privacy.samplingRate().min(), privacy.noiseMultiplier().min(), 200);
    assertThat(RdpAccountant.EMPTY.plus(ofLargest).epsilon(1e-4)).isBetween(0.999, 1.0);
    RunConfig stored = RunConfig.load(Optional.of(directory.config()), List.of());
    assertThat(stored.warnings(RunCommand.TRAIN)).isEmpty();
    assertThat(stored.describe().privacy().parameterNoise()).isEqualTo(0.2);
  }

  @Test
  void shouldRepeatASimulationButNotTheNoiseOfARealRun() throws IOException {
    // Synchronous rounds would give the same model twice, were it not for the noise.
    String options = "--algorithm dsgd --updates 10 --no-baselines";

    assertThat(modelOf("simulate", "a", options)).isEqualTo(modelOf("simulate", "b", options));
    assertThat(modelOf("train", "c", options)).isNotEqualTo(modelOf("train", "d", options));
    assertThat(RunDirectory.open(folder.resolve("c")).readSummary().privacy().noise())
        .isEqualTo("secure");
  }

  private PrivacyPlans plans(String... more) {
    List<String> keys = new ArrayList<>(List.of(more));
    keys.addAll(List.of("data.source=" + table, "data.schema=" + schema));
    keys.addAll(List.of("privacy.epsilon=1", "run.updates=2"));
    RunDescription run = RunConfig.load(Optional.empty(), keys).describe("run");
    return RunAssembly.open(run).privacyPlans().orElseThrow();
  }

  @Test
  void shouldGiveARestartedLearnerOnlyTheStepsThatAreKnownToBeLeft() {
    String checkpoints = "checkpoint.dir=" + folder;
    assertThat(plans(checkpoints).accountOf(0, 0).charge()).isTrue();

    assertThat(plans(checkpoints).accountOf(0, 1).charge()).isTrue();
    assertThat(plans(checkpoints).accountOf(0, 2).charge()).isFalse();
    assertThat(plans().accountOf(0, 1).charge()).as("without checkpoints").isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "--seed 1, needs a declared schema",
    "--schema SCHEMA --model lenet, needs a built-in dense model",
    "--schema SCHEMA --class-weights balanced, needs data.class-weights = none",
    "--schema SCHEMA --algorithm gossip-aga, needs the training loss",
    "--schema SCHEMA --record 0, cannot be replayed",
    "--schema SCHEMA --set privacy.clip-norm=0, privacy.clip-norm"
  })
  void shouldRefuseWhatItCannotProtect(String options, String reason) {
    Capture run = run("train", "run", options);

    assertThat(run.exit()).isNotEqualTo(ExitCode.OK);
    assertThat(run.err()).contains(reason);
    assertThat(folder.resolve("run")).doesNotExist();
  }
}
