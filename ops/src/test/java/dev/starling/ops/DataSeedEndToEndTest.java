package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

class DataSeedEndToEndTest {
  @TempDir Path folder;

  @Test
  void shouldTrainAnotherModelOnTheSamePartitions() throws IOException {
    RunDirectory plain = simulate("plain", "--seed 1");
    RunDirectory fixed = simulate("fixed", "--seed 2 --set data.seed=1");
    RunDirectory other = simulate("other", "--seed 2");

    assertThat(setsAndPartitions(fixed))
        .isEqualTo(setsAndPartitions(plain))
        .doesNotContainAnyElementsOf(setsAndPartitions(other));
    assertThat(fixed.readSummary().loss()).isNotEqualTo(plain.readSummary().loss());
    Capture evaluated = Capture.of("evaluate", fixed.root().toString(), "--format", "json");
    assertThat(evaluated.err()).doesNotContain("changed");
    assertThat(new ObjectMapper().readTree(evaluated.out()).get("accuracy").asDouble())
        .isEqualTo(fixed.readSummary().fit().test());
  }

  private RunDirectory simulate(String name, String options) {
    String command =
        "simulate --data digits --model softmax --learners 4 --updates 20 --no-baselines"
            + " --set output.report=false %s --out %s".formatted(options, folder.resolve(name));
    Capture run = Capture.of(command.split(" "));
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return RunDirectory.open(folder.resolve(name));
  }

  private static List<String> setsAndPartitions(RunDirectory run) throws IOException {
    String hash =
        Files.readAllLines(run.versions()).stream()
            .filter(line -> line.startsWith("data "))
            .findFirst()
            .orElseThrow();
    return List.of(hash, Files.readString(run.split()));
  }
}
