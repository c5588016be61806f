package dev.starling.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.config.RunCommand;
import dev.starling.config.RunConfig;
import dev.starling.gossiprate.ControlSettings;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    assertThat(config.text("steps.optimizer")).isEqualTo("sgd");
    assertThat(run.gossip().algorithmName()).isEqualTo("exchange");
    assertThat(RunConfig.open(RunDirectory.at(folder)).describe())
        .isEqualTo(run.withData(run.data().withExtendsKnots(false)));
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
  void shouldTakeTheEmptyCheckpointDirectoryOfAFormerTemplateForTheDefault() throws IOException {
    String none = FIRST_RELEASE + "checkpoint.dir = \"\"\n";

    assertThat(load(write("old.conf", none + "run.behaviour = auto")).text("checkpoint.dir"))
        .isEqualTo("auto");
    assertThat(load(write("new.conf", none)).text("checkpoint.dir")).isEmpty();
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
        RunMigration.sharedSettings().stream()
            .map(key -> key + " = auto\n")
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
  @CsvSource({"7, false", "8, true"})
  void shouldKeepTheKnotsThatShapeTheCheckpointsOfTabular(int behaviour, boolean splitsWideBins)
      throws IOException {
    write("config.conf", FIRST_RELEASE + "run.behaviour = " + behaviour);
    RunConfig stored = RunConfig.open(RunDirectory.at(folder));
    assertThat(stored.describe().data().splitsWideBins()).isEqualTo(splitsWideBins);

    // A resumed run writes its configuration again.
    write("config.conf", stored.render());
    assertThat(RunConfig.open(RunDirectory.at(folder)).render()).isEqualTo(stored.render());
  }

  @Test
  void shouldAddKnotsToAStartModelOnlyInANewRunAndInItsResumption() throws IOException {
    RunDirectory directory = RunDirectory.at(folder);
    Files.writeString(directory.versions(), "starling 0.8.0\n");
    write("config.conf", FIRST_RELEASE);
    assertThat(RunConfig.open(directory).describe().data().extendsKnots()).isFalse();

    RunConfig started = load(directory.config());
    assertThat(started.describe().data().extendsKnots()).isTrue();
    write("config.conf", started.render());
    assertThat(RunConfig.open(directory).describe().data().extendsKnots()).isTrue();
  }

  @Test
  void shouldStartACopyOfAStoredConfigurationUnderTodaysRules() throws IOException {
    Path copy = write("copy.conf", FIRST_RELEASE + "run.behaviour = 6, data.reading = 5");

    assertThat(load(copy).describe()).isEqualTo(load(write("my.conf", FIRST_RELEASE)).describe());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.behaviour=auto",
        "run.behaviour=8",
        "data.reading=auto",
        "data.reading=7",
        "data.reading=8"
      })
  void shouldAcceptTheVersionsThatAFileOfTheLastReleaseStates(String stated) throws IOException {
    String plain = RunConfig.load(Optional.empty(), List.of()).render();

    assertThat(load(write("my.conf", stated)).render()).isEqualTo(plain);
    assertThat(RunConfig.load(Optional.empty(), List.of(stated)).render()).isEqualTo(plain);
  }

  @ParameterizedTest
  @ValueSource(strings = {"run.behaviour = 7", "data.reading = 6", "data.split-bins = false"})
  void shouldRefuseFormerRulesForANewRun(String stated) throws IOException {
    Path file = write("my.conf", stated);

    assertThatThrownBy(() -> load(file))
        .hasMessageContaining("my.conf:1: " + stated + ": only a stored run");
    assertThatThrownBy(() -> RunConfig.load(Optional.empty(), List.of(stated.replace(" ", ""))))
        .hasMessageStartingWith(stated + ": only a stored run");
  }

  @Test
  void shouldRefuseFormerRulesInTheSourceOfANewRun() {
    assertThatThrownBy(
            () -> RunConfig.load(Optional.empty(), List.of("data.source=csv:a.csv?reading=3")))
        .hasMessageContaining("only starling evaluate");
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

  @ParameterizedTest
  @CsvSource({
    "local-sgd, every=4, sync-period=4",
    "divshare, every=4, fragments=4",
    "diloco, outer-momentum=0.5, outer-momentum=0.5",
    "qg-dmsgd, outer-momentum=0.5, momentum=0.5",
    "streaming-diloco, share=0.5, fragment-fraction=0.5",
    "dsgd, every=4, "
  })
  void shouldRenameTheSharedSettingsOfAnExperimentByItsAlgorithm(
      String algorithm, String former, String now) {
    String name = "algorithm.name=" + algorithm;

    assertThat(RunMigration.ofExperiment(List.of("algorithm." + former, name)))
        .isEqualTo(now == null ? List.of(name) : List.of("algorithm." + now, name));
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  private static RunConfig load(Path file) {
    return RunConfig.load(Optional.of(file), List.of());
  }
}
