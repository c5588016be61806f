package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.algorithm.registry.AlgorithmSpec;
import dev.starling.change.Behaviour;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunMigrationTest {
  /** Keys of the first release, which had no algorithm, reading, lead, timeout or controller. */
  private static final String FIRST_RELEASE =
      """
      run.learners = 4
      data { source = "csv:a.csv", split = iid }
      steps { size = 0.3, momentum = 0, weight-decay = 0 }
      virtual.step-time = 1ms
      output.directory = auto
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "versions.txt, starling 0.1.0-SNAPSHOT",
    "resume.conf, '# For starling train --resume.'"
  })
  void shouldMigrateAFinishedAndAnInterruptedRun(String record, String line) throws IOException {
    write(record, line + "\n");
    RunConfig config = load(write("config.conf", FIRST_RELEASE + "gossip.protocol = exchange"));

    RunDescription run = config.describe();
    assertThat(run.data().source().text()).isEqualTo("csv:a.csv?reading=1");
    assertThat(run.clock().lead()).isZero();
    assertThat(run.steps().updates().hasWholeRunSpeed()).isFalse();
    assertThat(run.behaviour()).isEqualTo(new Behaviour(5));
    assertThat(run.gossip().timeoutSeconds()).isEqualTo(1);
    assertThat(RunConfig.open(RunDirectory.at(folder)).describe()).isEqualTo(run);
  }

  @ParameterizedTest
  @CsvSource({
    "my.conf, metrics.csv, 'month,revenue'",
    "config.conf, metrics.csv, 'month,revenue'",
    "config.conf, versions.txt, numpy 1.24",
    "config.conf, resume.conf, name = Ada",
    "my.conf, versions.txt, starling 0.1.0-SNAPSHOT"
  })
  void shouldNotTakeAUsersFileForAStoredRun(String name, String other, String text)
      throws IOException {
    Path file = write(name, FIRST_RELEASE);
    String alone = load(file).render();

    write(other, text + "\n");

    assertThat(load(file).render()).isEqualTo(alone).contains("name = \"anchored-gossip\"");
  }

  @Test
  void shouldNotMigrateAUsersFileThatReplacedTheStoredOne() throws IOException {
    write("versions.txt", "starling 0.1.0-SNAPSHOT\n");

    assertThat(
            load(write("config.conf", "run.updates = 100"))
                .describe()
                .gossip()
                .algorithm()
                .isAnchored())
        .isTrue();
  }

  @Test
  void shouldSwitchTheControllerOffOnlyForAStoredRunThatHadNone() throws IOException {
    String legacyKeys =
        AlgorithmSpec.LEGACY_KEYS.stream()
            .map(key -> "algorithm." + key + " = auto\n")
            .collect(Collectors.joining());
    Path file =
        write(
            "config.conf",
            FIRST_RELEASE
                + legacyKeys
                + "algorithm { name = gossip, overlap = 0, compression = adaptive }");
    assertThat(load(file).describe().gossip().control()).isNotEqualTo(ControlSettings.OFF);

    write("versions.txt", "starling 0.1.0-SNAPSHOT\n");

    RunConfig stored = load(file);
    assertThat(stored.describe().gossip().isCompressedPush()).isTrue();
    assertThat(stored.warnings(RunCommand.TRAIN)).noneMatch(line -> line.contains("algorithm."));
    assertThat(load(write("copy.conf", stored.render())).describe().gossip())
        .isEqualTo(stored.describe().gossip());
  }

  @ParameterizedTest
  @CsvSource({
    "versions.txt, starling 0.1.0-SNAPSHOT, 3",
    "versions.txt, starling 0.1.0-SNAPSHOT, 4",
    "resume.conf, '# For starling train --resume.', 4"
  })
  void shouldKeepThePushesOfARunFromBeforeTheExchange(String record, String line, int version)
      throws IOException {
    write(record, line + "\nbehaviour-version " + version + "\n");
    String current = RunConfig.load(Optional.empty(), List.of()).render();
    Path file = write("config.conf", current);
    assertThat(load(file).describe().gossip().control().exchanges()).isTrue();

    write("config.conf", current.replaceAll("(?m)^  (between-machines|max-staleness) = .*", ""));

    RunConfig stored = RunConfig.open(RunDirectory.at(folder));
    assertThat(stored.describe().gossip().control()).isEqualTo(ControlSettings.AUTO);
    assertThat(stored.warnings(RunCommand.TRAIN)).isEmpty();
    assertThat(load(file).describe()).isEqualTo(stored.describe());
    // A resumed run writes its configuration again.
    assertThat(load(write("config.conf", stored.render())).describe()).isEqualTo(stored.describe());
  }

  @ParameterizedTest
  @CsvSource({"1, false", "3, false", "4, false", "5, true"})
  void shouldExchangeOnlyInAnExperimentThatBeganWithTheExchange(int version, boolean exchanges) {
    RunConfig config =
        RunMigration.withDefaultsOf(new Behaviour(version), List.of("machines.count=4"));

    assertThat(config.describe().gossip().control().exchanges()).isEqualTo(exchanges);
  }

  @ParameterizedTest
  @CsvSource({"3, 0, false", "5, 0, false", "5, auto, true", "6, 0, true"})
  void shouldKeepTheSpeedEstimateOfAnExperiment(int version, String lead, boolean isWhole) {
    RunDescription run =
        RunMigration.withDefaultsOf(new Behaviour(version), List.of("clock.lead=" + lead))
            .describe();

    assertThat(run.steps().updates().hasWholeRunSpeed()).isEqualTo(isWhole);
  }

  @Test
  void shouldKeepTheReasonsOfARunThatIsOpenedAgain() throws IOException {
    RunConfig first =
        RunConfig.load(Optional.empty(), List.of("gossip.mixing=age", "clock.kind=paced"));
    write("config.conf", first.render());

    RunConfig again = RunConfig.open(RunDirectory.at(folder));

    assertThat(again.render()).isEqualTo(first.render());
    assertThat(again.announced()).hasSize(2).isEqualTo(first.announced());
  }

  /** The values are those of config.conf as release c9fd7b8 wrote it. */
  @ParameterizedTest
  @CsvSource({
    "algorithm.name=anchored-gossip, 0.6, 0",
    "algorithm.name=anchored-gossip gossip.staleness-target=4, 0.3, 0",
    "algorithm.name=anchored-gossip run.updates=50 steps.optimizer=adam, 0.01, 0.01",
    "algorithm.name=dmsgd, 0.3, 0",
    "algorithm.name=dmsgd steps.optimizer=momentum, 0.03, 0",
    "algorithm.name=gossip data.source=@, 0.01, 1",
    "algorithm.name=gossip data.source=@ steps.optimizer=adam, 0.01, 0.1",
    "algorithm.name=gossip data.source=@ steps.size=0.1, 0.1, 0"
  })
  void shouldGiveAnOlderExperimentItsFormerDefaults(String given, double rate, double weightDecay)
      throws IOException {
    Path table =
        write(
            "t.csv",
            IntStream.range(0, 100)
                .mapToObj(i -> i + "," + i % 2)
                .collect(Collectors.joining("\n", "a,y\n", "\n")));
    List<String> overrides =
        List.of(given.split(" ", -1)).stream()
            .map(each -> each.replace("@", table.toString()))
            .toList();

    RunDescription.Steps steps =
        RunMigration.withDefaultsOf(new Behaviour(3), overrides).describe().steps();

    assertThat(steps.stepSize()).isEqualTo(rate);
    assertThat(steps.optimizer().weightDecay()).isEqualTo(weightDecay);
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private static RunConfig load(Path file) {
    return RunConfig.load(Optional.of(file), List.of());
  }
}
