package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.config.RunConfig;
import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.process.ExitCode;
import dev.starling.random.RandomStream;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.ClientSummary;
import dev.starling.summary.Problem;
import dev.starling.summary.RunSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/**
 * Natural partitions, early stopping and the defaults for small tables, through the command line.
 */
class ClientsEndToEndTest {

  private static final long SEED = 3;

  @TempDir private Path folder;

  private RunDirectory run(String command, Path data, String... options) {
    Path out = folder.resolve("run");
    List<String> words =
        new ArrayList<>(
            List.of(
                command,
                "--data",
                data.toString(),
                "--out",
                out.toString(),
                "--set",
                "bounds.cache=" + folder));
    words.addAll(List.of(options));
    Capture run = Capture.of(words.toArray(String[]::new));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return RunDirectory.open(out);
  }

  /** Returns 300 rows whose class depends weakly on the first of 20 features. */
  private Path noisyTable() throws IOException {
    RandomStream random = RandomStream.named(SEED, "table", 0);
    StringBuilder text = new StringBuilder();
    for (int row = 0; row < 300; row++) {
      double first = random.nextGaussian();
      text.append(first);
      for (int column = 1; column < 20; column++) {
        text.append(',').append(random.nextGaussian());
      }
      text.append(first + 0.8 * random.nextGaussian() > 0 ? ",yes\n" : ",no\n");
    }
    return Files.writeString(folder.resolve("noisy.csv"), text);
  }

  @Test
  void shouldShowThatCollaborationHarmsAClientWithTheOppositeRule() throws IOException {
    RandomStream random = RandomStream.named(SEED, "table", 0);
    StringBuilder text = new StringBuilder("clinic,level,ill\n");
    for (int row = 0; row < 300; row++) {
      double level = random.nextGaussian();
      String clinic = row < 120 ? "east" : row < 240 ? "north" : "<odd>";
      text.append(clinic + "," + level + ((level > 0) == (row < 240) ? ",yes\n" : ",no\n"));
    }
    Path data = Files.writeString(folder.resolve("clinics.csv"), text);

    RunDirectory directory =
        run("simulate", data, "--split", "by:clinic", "--model", "logistic", "--updates", "200");

    RunSummary summary = directory.readSummary();
    assertThat(summary.clientNames()).containsExactly("<odd>", "east", "north");
    ClientSummary odd = summary.sites().get(0);
    assertThat(List.of(odd.trainSamples(), odd.testSamples())).containsExactly(42, 12);
    assertThat(odd.collaborative().rocAuc()).isZero();
    assertThat(odd.localOnly().rocAuc()).isOne();
    assertThat(summary.sites().get(1).collaborative().rocAuc()).isOne();
    assertThat(summary.metrics().positive()).isEqualTo("yes");
    assertThat(summary.bounds().validation().centralised())
        .isCloseTo(
            directory.readMetrics().get(directory.readMetrics().size() - 1).accuracy().median(),
            within(0.04));
    assertThat(directory.split()).content().contains("north");
    assertThat(directory.root().resolve("sites.csv")).content().contains("north,2,models/2.npy\n");
    assertThat(directory.links()).content().containsPattern("(?m)^1,2,.*,east,north$");
    assertThat(directory.root().resolve("report.html"))
        .content()
        .contains("0 (&lt;odd&gt;)", "harms 1 of 3")
        .doesNotContain("<odd>");
    String model = directory.root().toString();
    assertThat(
            Capture.of("predict", model, data.toString(), "--threshold", "0").out().lines().skip(1))
        .allMatch(line -> line.split(",", -1)[3].equals("yes"));
  }

  @Test
  void shouldLearnTheRuleOfASmallClientThatTrainsInFewOfItsUpdates() throws IOException {
    RandomStream random = RandomStream.named(SEED, "table", 0);
    StringBuilder text = new StringBuilder("clinic,device,level,ill\n");
    for (int row = 0; row < 2000; row++) {
      double level = random.nextGaussian();
      // The learners 0 and 2 are the large ones, and so must get different lanes.
      String clinic = row < 800 ? "a" : row < 1600 ? "c" : row < 1610 ? "b" : "d";
      text.append(clinic + (row < 1610 ? ",usual," : ",reversed,"));
      // Without noise the loss falls for thousands of epochs, and so reaches no plateau.
      boolean isHigh = level + 0.1 * random.nextGaussian() > 0;
      text.append(level + (isHigh == (row < 1610) ? ",yes\n" : ",no\n"));
    }
    Path data = Files.writeString(folder.resolve("clinics.csv"), text);

    RunDirectory directory =
        run(
            "train",
            data,
            "--split",
            "by:clinic",
            "--model",
            "tabular",
            "--lanes",
            "2",
            "--no-baselines",
            "--record",
            "3");

    assertThat(RunConfig.open(directory).describe().weightsByFrequency()).isTrue();
    assertThat(directory.readSummary().sites().get(3).collaborative().rocAuc())
        .as("seed %d", SEED)
        .isGreaterThan(0.95);
    assertThat(directory.root().resolve("versions.txt")).content().contains("\nbatch-hash ");
    Capture replay = Capture.of("replay", directory.root().toString());
    assertThat(replay.exit()).as("%s", replay).isEqualTo(ExitCode.OK);
  }

  @ParameterizedTest
  @CsvSource({
    "simulate, --update-rate, 200",
    "train, --update-rate, 200",
    "simulate, --algorithm, primal-gossip"
  })
  void shouldKeepEachLearnersBestModelWhenStoppingEarly(String command, String option, String value)
      throws IOException {
    RunDirectory directory =
        run(
            command,
            noisyTable(),
            "--learners",
            "2",
            option,
            value,
            "--patience",
            "3",
            "--no-bounds",
            "--set",
            "steps.weight-decay=0",
            "--set",
            "output.report=false");

    assertThat(directory.readSummary().run().exit()).isEqualTo("patience");
    double lowestWorstLoss =
        directory.readMetrics().stream()
            .map(MetricsRow::loss)
            .filter(Objects::nonNull)
            .mapToDouble(Spread::max)
            .min()
            .orElseThrow();
    for (int learner = 0; learner < 2; learner++) {
      String json =
          Capture.of(
                  "evaluate",
                  directory.model(learner).toString(),
                  "--part",
                  "validation",
                  "--format",
                  "json")
              .out();
      assertThat(new ObjectMapper().readTree(json).get("loss").asDouble())
          .isLessThan(lowestWorstLoss + 1e-4);
    }
  }

  @Test
  void shouldBlameARareClassAndNotTheModelIfTheModelRanksWell() throws IOException {
    RandomStream random = RandomStream.named(SEED, "table", 0);
    StringBuilder text = new StringBuilder("exposed,ill\n");
    for (int row = 0; row < 1_500; row++) {
      text.append(row % 2).append(random.nextDouble() < 0.2 * (row % 2) ? ",yes\n" : ",no\n");
    }
    Path data = Files.writeString(folder.resolve("rare.csv"), text);

    RunSummary summary =
        run(
                "simulate",
                data,
                "--model",
                "logistic",
                "--updates",
                "2000",
                "--no-bounds",
                "--set",
                "output.report=false")
            .readSummary();

    assertThat(summary.metrics().f1()).isZero();
    assertThat(summary.problems())
        .singleElement()
        .extracting(Problem::cause)
        .asString()
        .startsWith("one class is rare");
  }

  @Test
  void shouldBeatTheClassSharesOnASmallNoisyTableByDefault() throws IOException {
    ClassifierMetrics metrics =
        run("simulate", noisyTable(), "--no-bounds", "--set", "output.report=false")
            .readSummary()
            .metrics();

    assertThat(metrics.logLoss()).as("seed %d", SEED).isLessThan(metrics.logLossOfShares());
  }

  @Test
  void shouldWarnOfUnseenCategoriesWhenEvaluatingOtherData() throws IOException {
    Path data =
        Files.writeString(
            folder.resolve("known.csv"), "colour,ripe\n" + "red,yes\ngreen,no\n".repeat(20));
    Path other = Files.writeString(folder.resolve("other.csv"), "colour,ripe\nred,yes\nblue,no\n");
    String model =
        run("simulate", data, "--updates", "5", "--no-bounds", "--set", "output.report=false")
            .root()
            .toString();

    assertThat(Capture.of("evaluate", model, "--data", other.toString()).err())
        .contains("column 'colour': 1 row contains 'blue', not seen in training");
    assertThat(Capture.of("evaluate", model).err()).isEmpty();
  }
}
