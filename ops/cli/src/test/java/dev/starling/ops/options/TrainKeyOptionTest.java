package dev.starling.ops.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.config.RunConfig;
import dev.starling.data.partition.Partitioners;
import dev.starling.data.source.DataSources;
import dev.starling.run.RunDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class TrainKeyOptionTest {

  @Test
  void shouldAcceptTheStandardNamesAsAliases() {
    CommandLine command = new CommandLine(CommandSpec.create());
    TrainHelp.addTo(command);

    Map<TrainKeyOption, String> given =
        TrainKeyOption.given(
            command.parseArgs(
                "--lr=0.2", "--batch-size=8", "--threads=3", "--partition=iid", "--no-baselines"));

    assertThat(TrainKeyOption.overrides(List.of(), given))
        .containsExactlyInAnyOrder(
            "steps.size=0.2",
            "steps.batch=8",
            "cluster.lanes=3",
            "data.split=iid",
            "bounds.enabled=false");
  }

  @Test
  void shouldNameEverySplitAndEverySourceOfData() {
    assertThat(helpOf(TrainKeyOption.SPLIT)).contains(Partitioners.describe());
    assertThat(helpOf(TrainKeyOption.DATA)).contains(DataSources.describe());
  }

  @Test
  void shouldTellAnOptionThatIsNotSetFromTheValueNone() {
    assertThat(helpOf(TrainKeyOption.HOLDOUT_BY)).endsWith("Default: not set");
    assertThat(helpOf(TrainKeyOption.VALIDATION)).endsWith("Default: not set");
    assertThat(helpOf(TrainKeyOption.CLASS_WEIGHTS)).endsWith("Default: none");
  }

  private static String helpOf(TrainKeyOption option) {
    return String.join(" ", option.spec().description());
  }

  @Test
  void shouldWinOverSetAndThatOverTheFile(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("my.conf"), "run { seed = 1, learners = 1, updates = 11 }\n");
    RunDescription run =
        describe(
            Optional.of(file),
            List.of("run.seed=2", "run.learners=2"),
            Map.of(TrainKeyOption.SEED, "3"));
    assertThat(run.seed()).isEqualTo(3);
    assertThat(run.learners()).isEqualTo(2);
    assertThat(run.limits().updates()).isEqualTo(11);
  }

  @Test
  void shouldMakeTheClockPacedWhenARateIsGiven() {
    RunDescription run = describe(Map.of(TrainKeyOption.UPDATE_RATE, "5"));
    assertThat(run.clock().isPaced()).isTrue();
    assertThat(run.clock().updateRate()).isEqualTo(5);
    assertThat(
            describe(Map.of(TrainKeyOption.UPDATE_RATE, "5", TrainKeyOption.CLOCK, "natural"))
                .clock()
                .isPaced())
        .isFalse();
  }

  @Test
  void shouldChooseBetweenAFixedRateAndTheLaw(@TempDir Path own) throws IOException {
    assertThat(describe(Map.of(TrainKeyOption.GOSSIP_RATE, "7")).gossip().isFixedRate()).isTrue();
    RunDescription law =
        describe(
            Optional.of(Files.writeString(own.resolve("rate.conf"), "gossip.rate = 7")),
            List.of(),
            Map.of(TrainKeyOption.STALENESS_TARGET, "2"));
    assertThat(law.gossip().isFixedRate()).isFalse();
    assertThat(law.gossip().stalenessTarget()).isEqualTo(2);
  }

  @Test
  void shouldLetTimeAloneLimitARunThatIsGivenNoUpdates() {
    assertThat(describe(Map.of(TrainKeyOption.SECONDS, "9")).limits().updates()).isZero();
    assertThat(
            describe(Map.of(TrainKeyOption.SECONDS, "9", TrainKeyOption.UPDATES, "8"))
                .limits()
                .updates())
        .isEqualTo(8);
    assertThat(
            describe(
                    Optional.empty(), List.of("run.updates=6"), Map.of(TrainKeyOption.SECONDS, "9"))
                .limits()
                .updates())
        .isEqualTo(6);
  }

  @Test
  void shouldRefuseTwoGossipRates() {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            describe(Map.of(TrainKeyOption.GOSSIP_RATE, "1", TrainKeyOption.STALENESS_TARGET, "1")))
        .withMessageContaining("are mutually exclusive");
  }

  private static RunDescription describe(Map<TrainKeyOption, String> given) {
    return describe(Optional.empty(), List.of(), given);
  }

  private static RunDescription describe(
      Optional<Path> file, List<String> sets, Map<TrainKeyOption, String> given) {
    return RunConfig.load(file, TrainKeyOption.overrides(sets, new EnumMap<>(given)))
        .describe("run");
  }
}
