package dev.starling.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.Interruption;
import dev.starling.ops.terminal.Console;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ExperimentCommandTest {
  /** Written by release 9320460 with the options below, up to the first of the two seeds. */
  private static final String RELEASED_ROWS =
      """
      arm,run_updates,run_model,run_topology,data_source,data_split,clock_kind,clock_update_ra\
      te,clock_compute_delay,algorithm_name,measuring_grid,network_latency,trial_step_sizes,tr\
      ial_condition,run_learners,seed,theory_kind,staleness,staleness_theory,local_staleness,l\
      ocal_staleness_theory,gossip_ratio,gossip_ratio_theory,settling,settling_theory,overshoo\
      t,overshoot_theory,silence,silence_theory,pull,pull_theory,power,power_theory,mean_power\
      ,mean_power_theory,mean_model,mean_model_theory,rms_distance,rms_distance_theory,worst_d\
      istance,worst_distance_theory,decay,decay_theory,mean_loss,mean_loss_theory,worst_loss,w\
      orst_loss_theory,disagreement,disagreement_theory,megabytes,megabytes_theory,worst_accur\
      acy,worst_accuracy_theory,seconds,seconds_theory,straggler_seconds,straggler_seconds_the\
      ory,target_seconds,target_seconds_theory,target_megabytes,target_megabytes_theory,step_s\
      ize,step_size_theory,updates,updates_theory
      dsgd,5,softmax,random-regular:4,digits,dirichlet:0.1,paced,20,40ms,dsgd,1s,fixed:0.005,"\
      0.2, 0.7, 2.5",quiet,6,1,exact,0.0,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,,69.35933147632312,,,\
      ,,,,,,,2.5,,5.0,
      """;

  @Test
  void shouldResumeAComparisonWithTheDefinitionOfTheReleaseThatStartedIt(@TempDir Path directory)
      throws IOException {
    Path rows = Files.writeString(directory.resolve("rows.csv"), RELEASED_ROWS);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);

    int exit =
        new CommandLine(
                new ExperimentCommand().attach(new Console(out, out, 0), Interruption.none()))
            .execute(
                "algorithms",
                "--seeds=2",
                "--out=" + directory,
                "--set=sweep.data.source=digits",
                "--set=sweep.run.learners=6",
                "--set=sweep.run.updates=5",
                "--set=sweep.trial.condition=[quiet]",
                "--set=arms=[{label=dsgd,algorithm.name=dsgd}]");

    assertThat(exit).isZero();
    assertThat(Files.readString(rows)).contains(RELEASED_ROWS.lines().toList()).hasLineCount(3);
    assertThat(bytes.toString(StandardCharsets.UTF_8)).contains("started by an earlier release");
  }
}
