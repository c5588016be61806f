package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.node.ClusterNode;
import dev.starling.config.RunConfig;
import dev.starling.ops.nodes.NodesHere;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.results.ModelFiles;
import dev.starling.random.RandomStream;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import dev.starling.rundir.RunDirectory;
import dev.starling.rundir.StoredSplit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs that look as if a release with other rules had stored them. Each holds out whole persons and
 * scales nothing, and then loses those options, so that today's rules would give it another split,
 * another schema and other knots.
 */
class StoredSplitEndToEndTest {
  private static final int ROWS = 600;
  private static final int PERSONS = 30;

  @TempDir private Path folder;
  private Path table;
  private Path run;

  @BeforeEach
  void writeTable() throws IOException {
    table = folder.resolve("visits.csv");
    run = folder.resolve("run");
    writeTable(1);
  }

  @Test
  void shouldStoreOnlyTheSetOfEachRow() throws IOException {
    simulateUnderOtherRules();

    byte[] sets = setsOf(run);
    assertThat(sets).hasSize(ROWS).containsOnly(0, 1, 2);
    for (int row = PERSONS; row < ROWS; row++) {
      assertThat(sets[row]).as("row %d", row).isEqualTo(sets[row % PERSONS]);
    }
    assertThat(Files.size(run.resolve("split.bin"))).isLessThan(ROWS / 4);
  }

  @Test
  void shouldReplayWithTheStoredSchemaKnotsAndSplit() throws IOException {
    simulateUnderOtherRules();
    succeed("replay", run.toString(), "--quiet");

    String model = Files.readString(run.resolve("model.json"));
    edit("model.json", "\"knots\" : \\[ [^,]+,", "\"knots\" : [ -1000,");
    assertThat(Capture.of("replay", run.toString(), "--quiet").out()).contains("differ");

    Files.writeString(run.resolve("model.json"), model);
    Files.delete(run.resolve("split.json"));
    assertThat(Capture.of("replay", run.toString(), "--quiet").out()).contains("differ");
  }

  @Test
  void shouldEvaluateOnTheStoredTestRowsUnlessAnotherSeedIsGiven() throws IOException {
    String scores = simulateUnderOtherRules();

    Capture evaluated = succeed("evaluate", run.toString(), "--format", "json");
    assertThat(evaluated.out()).isEqualTo(scores);
    assertThat(evaluated.err()).doesNotContain("changed");
    assertThat(evaluate("--seed", "1")).isEqualTo(scores);
    assertThat(evaluate("--seed", "2")).isNotEqualTo(scores);

    Files.delete(run.resolve("split.json"));
    assertThat(evaluate()).isNotEqualTo(scores);
  }

  @Test
  void shouldWarnOfChangedDataWhateverTheirNumberOfRows() throws IOException {
    simulateUnderOtherRules();

    writeTable(2);
    assertThat(succeed("evaluate", run.toString()).err()).contains("the data have changed");
    Files.writeString(table, "1,a,p1,yes\n", StandardOpenOption.APPEND);
    assertThat(succeed("evaluate", run.toString()).err()).contains("601 samples");
  }

  @Test
  void shouldContinueAModelOnItsOwnSplitOnlyWithTheSameData() throws IOException {
    simulateUnderOtherRules();

    assertThat(setsOfContinued("same", "--seed", "1")).isEqualTo(setsOf(run));
    assertThat(setsOfContinued("seed", "--seed", "2")).isEqualTo(setsOf(run));
    writeTable(2);
    assertThat(setsOfContinued("data", "--seed", "1")).isNotEqualTo(setsOf(run));
  }

  @ParameterizedTest
  @ValueSource(strings = {"split.bin", "split.json", "model.json"})
  void shouldNameAFileThatIsCutShort(String name) throws IOException {
    simulateUnderOtherRules();
    byte[] whole = Files.readAllBytes(run.resolve(name));
    Files.write(run.resolve(name), Arrays.copyOf(whole, whole.length / 2));

    Capture replayed = Capture.of("replay", run.toString());

    assertThat(replayed.exit()).isEqualTo(ExitCode.USAGE);
    assertThat(replayed.err()).contains(name, "cannot be read").hasLineCount(1);
  }

  @Test
  void shouldReopenARunWhoseHeldOutRowsSpellACategoryDifferently() throws IOException {
    succeed(with(otherRulesOf("simulate"), "--updates=5"));
    RunDirectory directory = RunDirectory.at(run);
    int testRow = new String(setsOf(run), StandardCharsets.US_ASCII).indexOf(2);
    List<String> lines = new ArrayList<>(Files.readAllLines(table));
    lines.replaceAll(line -> line.replace(",a,", ",7,"));
    lines.set(1 + testRow, lines.get(1 + testRow).replaceFirst(",[7b],", ",7.0,"));
    Files.write(table, lines);
    RunAssembly first = RunAssembly.open(RunConfig.open(directory).describe());
    ModelFiles.of(directory, first).writeJson();
    RunDescription stored = StoredSplit.restore(directory, first.description());
    assertThat(RunAssembly.open(stored.withDataFingerprint("")).dataFingerprint())
        .isNotEqualTo(first.dataFingerprint());

    assertThat(RunAssembly.open(stored).dataFingerprint()).isEqualTo(first.dataFingerprint());
  }

  /** Each node checks its own reading against the run's fingerprint. */
  @ParameterizedTest
  @ValueSource(strings = {"off", "on"})
  @Tag("system")
  void shouldSendWhatIsStoredToTheNodesThatResume(String sharded) throws IOException {
    NodesHere nodes = new NodesHere("stored-split-" + sharded, folder);
    try (ClusterNode first = nodes.start("a", List.of());
        ClusterNode second = nodes.start("b", List.of(NodesHere.addressOf(first)))) {
      nodes.await(second, "a", "b");
      String[] train = {"train", "--cluster", first.address(), "--cluster-name", nodes.cluster()};
      String[] resume = with(train, "--resume", run.toString());
      succeed(
          with(
              with(train, otherRules()),
              "--updates=200",
              "--update-rate=100",
              "--set=data.sharded=" + sharded,
              "--set=checkpoint.interval=100ms",
              "--set=checkpoint.dir=" + folder.resolve("checkpoints")));
      String scores = evaluate();
      // A submitter that died leaves no results, and the next run takes the cluster's.
      Files.delete(run.resolve("summary.json"));
      succeed(with(with(train, shortRun("next")), "--data=digits", "--seed=2"));
      edit("config.conf", "\\?scale=none", "");
      if (sharded.equals("off")) {
        forgetHoldOutOption();
      }
      assertThat(evaluate()).isEqualTo(scores);

      writeTable(2);
      assertThat(Capture.of(resume).err()).contains("the data are not those of the run");
      writeTable(1);
      Capture resumed = succeed(resume);

      assertThat(resumed.err()).contains("2 of 2 learners from their checkpoints");
      assertThat(resumed.out()).contains("column 'ill' is the target");
    }
  }

  /** Returns the run's scores. */
  private String simulateUnderOtherRules() throws IOException {
    succeed(with(otherRulesOf("simulate"), "--updates=20"));
    String scores = evaluate();
    edit("config.conf", "\\?scale=none", "");
    forgetHoldOutOption();
    return scores;
  }

  private String[] otherRulesOf(String command) {
    return with(new String[] {command}, otherRules());
  }

  private String[] otherRules() {
    return new String[] {
      "--data=" + table + "?scale=none",
      "--holdout-by=person",
      "--model=tabular:8",
      "--learners=2",
      "--seed=1",
      "--no-baselines",
      "--set=output.report=false",
      "--out=" + run
    };
  }

  private String[] shortRun(String name) {
    return new String[] {
      "--learners=2",
      "--updates=5",
      "--no-baselines",
      "--set=output.report=false",
      "--out=" + folder.resolve(name)
    };
  }

  private void forgetHoldOutOption() throws IOException {
    edit("config.conf", "holdout-by = \"?person\"?", "holdout-by = none");
    edit("split.json", "\"holdout-by\" : \"person\"", "\"holdout-by\" : \"none\"");
  }

  private void edit(String file, String pattern, String replacement) throws IOException {
    String text = Files.readString(run.resolve(file));
    assertThat(text).containsPattern(pattern);
    Files.writeString(run.resolve(file), text.replaceFirst(pattern, replacement));
  }

  private byte[] setsOfContinued(String name, String... options) throws IOException {
    String[] simulate = {"simulate", "--data=" + table, "--from=" + run, "--holdout-by=none"};
    succeed(with(with(simulate, shortRun(name)), options));
    return setsOf(folder.resolve(name));
  }

  private static byte[] setsOf(Path directory) throws IOException {
    try (InputStream in =
        new InflaterInputStream(Files.newInputStream(directory.resolve("split.bin")))) {
      return in.readAllBytes();
    }
  }

  private String evaluate(String... options) {
    return succeed(with(new String[] {"evaluate", run.toString(), "--format", "json"}, options))
        .out();
  }

  private static Capture succeed(String... arguments) {
    Capture done = Capture.of(arguments);
    assertThat(done.exit()).as(done.err()).isEqualTo(ExitCode.OK);
    return done;
  }

  private static String[] with(String[] first, String... more) {
    return Stream.concat(Stream.of(first), Stream.of(more)).toArray(String[]::new);
  }

  private void writeTable(long seed) throws IOException {
    RandomStream random = RandomStream.named(seed, "visits", 0);
    StringBuilder text = new StringBuilder("dose,ward,person,ill\n");
    for (int row = 0; row < ROWS; row++) {
      double dose = 3 * random.nextGaussian();
      text.append(dose + (random.nextInt(2) == 0 ? ",a,p" : ",b,p") + row % PERSONS);
      text.append(dose + random.nextGaussian() > 0 ? ",yes\n" : ",no\n");
    }
    Files.writeString(table, text);
  }
}
