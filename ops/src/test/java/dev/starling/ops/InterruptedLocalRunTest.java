package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
@Tag("concurrent")
@EnabledOnOs(OS.LINUX)
class InterruptedLocalRunTest {
  private static final String RUN =
      "local --jvms 2 --learners 2 --data digits --model softmax --update-rate 20 --seconds 120"
          + " --no-baselines --verbose --set output.report=false --out";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"INT", "TERM"})
  void shouldSaveTheModelsWhenASignalReachesTheWholeProcessGroup(String signal) throws Exception {
    // A build in the background of a shell would pass an ignored SIGINT on.
    List<String> command = new ArrayList<>(List.of("setsid", "env", "--default-signal=INT"));
    command.addAll(StarlingJvm.command());
    command.addAll(List.of(RUN.split(" ", -1)));
    command.add(folder.toString());
    Process local = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (BufferedReader output = local.inputReader(StandardCharsets.UTF_8)) {
      StringBuilder printed = new StringBuilder();
      List<ProcessHandle> nodes = List.of();
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        printed.append(line).append('\n');
        if (nodes.isEmpty() && line.contains(" left) ")) {
          nodes = local.children().toList();
          // Like timeout, signal the process and then its group.
          String kill = "kill -%s %d -%2$d".formatted(signal, local.pid());
          new ProcessBuilder("bash", "-c", kill).start().waitFor();
        }
      }

      assertThat(local.waitFor()).as("%s", printed).isEqualTo(ExitCode.INTERRUPTED.number());
      assertThat(folder.resolve("model.npy")).as("%s", printed).isNotEmptyFile();
      assertThat(nodes).hasSize(2).noneMatch(ProcessHandle::isAlive);
    } finally {
      local.destroyForcibly();
    }
  }

  @Test
  @Tag("long")
  void shouldNameAJvmThatDiesBeforeTheRun() throws Exception {
    List<String> command = StarlingJvm.command();
    command.addAll(List.of(RUN.split(" ", -1)));
    command.add(folder.toString());
    Process local = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      // The second JVM starts once the first is ready.
      while (!Files.exists(folder.resolve("jvm-2.log"))) {
        assertThat(local.waitFor(20, TimeUnit.MILLISECONDS)).isFalse();
      }
      local
          .children()
          .min(Comparator.comparing(jvm -> jvm.info().startInstant().orElseThrow()))
          .orElseThrow()
          .destroyForcibly();

      assertThat(new String(local.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .contains("jvm-1 exited with code 137");
      assertThat(local.waitFor()).isEqualTo(ExitCode.ENVIRONMENT.number());
    } finally {
      local.destroyForcibly();
    }
  }
}
