package dev.starling.ops.report.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigUtil;
import dev.starling.config.RunConfigException;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.ExperimentCatalogue;
import dev.starling.sim.sweep.SweepListener;
import dev.starling.sim.trial.VirtualTrials;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MisleadingSweepTest {
  @TempDir private Path directory;

  private final List<String> warnings = new ArrayList<>();
  private Runnable afterFirstRun = () -> {};
  private String engine =
      "engine = learners, measure = worst-loss, sweep.run { learners = 2, updates = 20 }";

  @BeforeEach
  void writeData() {
    writeTable(0);
  }

  @Test
  void shouldNameASweptKeyThatTheAlgorithmIgnores() throws Exception {
    List<String> table = run(1, "sweep.machines.count=2", "sweep.gossip.max-staleness=[2, 50]");

    assertThat(warnings).anyMatch(line -> line.contains("gossip.max-staleness = 2 has no effect"));
    assertThat(table)
        .anyMatch(line -> line.startsWith("gossip.max-staleness had no effect on the measured"));
    assertThat(Files.readString(out().resolve("report.html"))).contains("had no effect");
  }

  @Test
  void shouldNameAValueThatOnlyTheArmThatIgnoresItStates() throws Exception {
    run(
        1,
        "sweep.gossip.staleness-target=2",
        "arms=[{label=a}, {label=b, algorithm.name=swift}, {label=c, algorithm.name=swift, gossip.staleness-target=4}]");

    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("In the arm 'c', gossip.staleness-target = 4 has no effect");
  }

  @Test
  void shouldGossipAtASweptRate() throws Exception {
    List<String> table = run(1, "sweep.gossip.rate=[0, 500]");

    assertThat(warnings).isEmpty();
    assertThat(table).noneMatch(line -> line.contains("no effect"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sweep.gossip={rate=[5, 500], capacity=law}",
        "sweep.gossip={rate=5, staleness-target=[1, 2]}",
        "arms=[{label=a}, {label=b, gossip {rate=5, capacity=law}}]"
      })
  void shouldRefuseARateThatTheLawOverrides(String set) throws Exception {
    assertThatThrownBy(() -> run(1, set))
        .isInstanceOf(RunConfigException.class)
        .hasMessageContaining("gossip.rate = 5 has no effect: gossip.capacity is law");
    // The refusal has left no columns that the corrected sweep would have to match.
    assertThat(run(1, "sweep.gossip.rate=5")).isNotEmpty();
  }

  @Test
  void shouldLetAnArmUseTheLawInPlaceOfASharedRate() throws Exception {
    run(1, "sweep.gossip.rate=5", "arms=[{label=a}, {label=b, gossip.staleness-target=2}]");

    assertThat(warnings).isEmpty();
  }

  @Test
  void shouldNameOnlyTheArmInWhichAKeyChangesNothing() throws Exception {
    List<String> table =
        run(
            1,
            "sweep.network.latency=[none, \"fixed:0.005\"]",
            "arms=[{label=linked}, {label=cut, network.loss=1}]");

    assertThat(warnings).isEmpty();
    assertThat(table)
        .filteredOn(line -> line.contains("no effect"))
        .singleElement()
        .asString()
        .startsWith("In the arm 'cut', network.latency had no effect");
  }

  @Test
  void shouldRefuseChangedDataAndGoOnOnceTheyAreRestored() throws Exception {
    run(1);
    writeTable(1);

    assertThatThrownBy(() -> run(2))
        .isInstanceOf(RunConfigException.class)
        .hasMessageContainingAll("data.source = ", "table.csv", "has changed", "--out");

    writeTable(0);
    run(2);
    assertThat(Files.readAllLines(out().resolve("rows.csv"))).hasSize(1 + 2);
  }

  @Test
  void shouldRefuseTheChangedDataOfAGroup() throws Exception {
    engine =
        "engine = groups, measure = final-loss, sweep.run.model = softmax, "
            + "sweep.group { members = 2, steps = 20 }";
    run(1);
    writeTable(1);

    assertThatThrownBy(() -> run(2)).hasMessageContainingAll("table.csv", "has changed");
  }

  @Test
  void shouldKeepNoRunThatEndsAfterTheDataHaveChanged() throws IOException {
    afterFirstRun = () -> writeTable(1);

    assertThatThrownBy(() -> run(2)).hasMessageContaining("has changed");

    assertThat(Files.readAllLines(out().resolve("rows.csv"))).hasSize(1 + 1);
  }

  @Test
  void shouldRefuseAConditionThatKeptOnlyItsName() throws Exception {
    run(1, "sweep.trial.condition=\"loss: network.loss=0.1\"");

    assertThatThrownBy(() -> run(2, "sweep.trial.condition=\"loss: network.loss=0.5\""))
        .hasMessageContainingAll("trial.condition = loss", "has changed");
  }

  @Test
  void shouldAcceptAConditionThatEachTaskOfAnArmDefinesAnew() throws Exception {
    run(
        1,
        "arms=[{label=a, steps.batch=4, trial.condition=\"loss: network.loss=0.1\"},"
            + " {label=a, steps.batch=8, trial.condition=\"loss: network.loss=0.5\"}]");

    assertThat(Files.readAllLines(out().resolve("rows.csv"))).hasSize(1 + 2);
  }

  @Test
  void shouldRefuseTwoConditionsOfOneName() {
    assertThatThrownBy(() ->
            run(1, "sweep.trial.condition=[\"x: network.loss=0.1\", \"x: network.loss=0.5\"]"))
        .hasMessageContainingAll("trial.condition = x", "two definitions");
  }

  @Test
  void shouldNameAnIgnoredKeyOfACondition() throws Exception {
    run(1, "sweep.trial.condition=[quiet, \"slow: faults.enabled=true; faults.delay=fixed:0.1\"]");

    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("trial.condition = slow: ")
        .contains("faults.delay", "has no effect");
  }

  @Test
  void shouldGoOnWithRunsOfAReleaseThatRecordedNoInputs() throws Exception {
    run(1);
    Files.delete(out().resolve("inputs.csv"));

    run(2);

    assertThat(warnings).singleElement().asString().contains("it is assumed");
    assertThat(out().resolve("inputs.csv")).exists();
  }

  @Test
  void shouldRedrawAFinishedExperimentWithoutItsData() throws Exception {
    List<String> table = run(1);
    Files.delete(directory.resolve("table.csv"));

    assertThat(run(1)).isEqualTo(table);
    Files.delete(out().resolve("inputs.csv"));
    assertThat(run(1)).isEqualTo(table);
    assertThat(warnings).isEmpty();
  }

  private Path out() {
    return directory.resolve("out");
  }

  /** Replaces the table atomically, because a run may be reading it. */
  private void writeTable(int shift) {
    String rows =
        IntStream.range(0, 100)
            .mapToObj(i -> (i * 37 % 100 + shift) + ".5," + (i * 37 % 100 < 50 ? "no" : "yes"))
            .collect(Collectors.joining("\n", "x,label\n", "\n"));
    try {
      Path fresh = Files.writeString(directory.resolve("fresh"), rows);
      Files.move(fresh, directory.resolve("table.csv"), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> run(int seeds, String... sets) throws IOException, InterruptedException {
    Path file =
        Files.writeString(
            directory.resolve("mine.conf"),
            """
            claim = c
            refuted-by = r
            %s
            sweep.data { source = %s, split = iid }
            """
                .formatted(
                    engine, ConfigUtil.quoteString(directory.resolve("table.csv").toString())));
    Experiment experiment =
        ExperimentCatalogue.open(
            file.toString(), List.of(sets), OptionalInt.of(seeds), new VirtualTrials());
    return ExperimentRun.run(experiment, out(), 1, "again", new Listener());
  }

  private final class Listener implements SweepListener {
    @Override
    public void onRun(int done, int total, double share) {
      if (done == 1) {
        afterFirstRun.run();
      }
    }

    @Override
    public void onWarning(String warning) {
      warnings.add(warning);
    }
  }
}
