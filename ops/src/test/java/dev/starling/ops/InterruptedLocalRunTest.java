package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.ops.process.ExitCode;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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

  @Test
  void shouldSaveTheModelsWhenSigintReachesTheWholeProcessGroup(@TempDir Path driverParent)
      throws Exception {
    assertSavesTheModels("INT", driverParent);
  }

  @Test
  @Tag("long")
  void shouldDoSoOnSigterm(@TempDir Path driverParent) throws Exception {
    assertSavesTheModels("TERM", driverParent);
  }

  private void assertSavesTheModels(String signal, Path driverParent) throws Exception {
    // A build in the background of a shell would pass an ignored SIGINT on.
    List<String> command = new ArrayList<>(List.of("setsid", "env", "--default-signal=INT"));
    // The nodes log how they end only with the logging of the product.
    command.addAll(StarlingJvm.command("-Dlogback.configurationFile=logback.xml"));
    command.addAll(List.of(RUN.split(" ", -1)));
    command.addAll(List.of(folder.toString(), "--set", "aeron.directory=" + driverParent));
    Process local = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (BufferedReader output = local.inputReader(StandardCharsets.UTF_8)) {
      StringBuilder printed = new StringBuilder();
      List<ProcessHandle> nodes = List.of();
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        printed.append(line).append('\n');
        if (nodes.isEmpty() && line.contains(" left) ")) {
          nodes = nodesOf(local);
          // Like timeout, signal the process and then its group.
          String kill = "kill -%s %d -%2$d".formatted(signal, local.pid());
          new ProcessBuilder("bash", "-c", kill).start().waitFor();
        }
      }

      assertThat(local.waitFor()).as("%s", printed).isEqualTo(ExitCode.INTERRUPTED.number());
      assertThat(folder.resolve("model.npy")).as("%s", printed).isNotEmptyFile();
      assertThat(nodes).hasSize(2).noneMatch(ProcessHandle::isAlive);
      assertThat(driverParent).isEmptyDirectory();
      for (String log : List.of("jvm-1.log", "jvm-2.log")) {
        assertThat(folder.resolve(log)).content().contains("told to end with the cluster");
      }
    } finally {
      local.destroyForcibly();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"jvm-1", "jvm-2"})
  @Tag("long")
  void shouldNameAJvmThatDiesBeforeTheRun(String name) throws Exception {
    List<String> command = StarlingJvm.command();
    command.addAll(List.of(RUN.split(" ", -1)));
    command.add(folder.toString());
    Process local = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      List<ProcessHandle> jvms = List.of();
      while (jvms.size() < 2 || jvms.stream().anyMatch(jvm -> nameOf(jvm).isEmpty())) {
        assertThat(local.waitFor(20, TimeUnit.MILLISECONDS)).isFalse();
        jvms = nodesOf(local);
      }
      jvms.stream().filter(jvm -> nameOf(jvm).equals(name)).forEach(ProcessHandle::destroyForcibly);

      assertThat(new String(local.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .contains(name + " exited with code 137");
      assertThat(local.waitFor()).isEqualTo(ExitCode.ENVIRONMENT.number());
      assertThat(jvms).noneMatch(ProcessHandle::isAlive);
    } finally {
      local.destroyForcibly();
    }
  }

  /** Returns a child's node name; empty while the process has not become a JVM. */
  private static String nameOf(ProcessHandle jvm) {
    try {
      // ProcessHandle reports the arguments only of short command lines.
      String arguments = Files.readString(Path.of("/proc/" + jvm.pid() + "/cmdline"));
      List<String> words = List.of(arguments.split("\0", -1));
      return words.contains("--name") ? words.get(words.indexOf("--name") + 1) : "";
    } catch (IOException gone) {
      return "";
    }
  }

  /** Leaves out the media driver. */
  private static List<ProcessHandle> nodesOf(Process local) {
    return local
        .children()
        .filter(child -> !child.info().commandLine().orElse("").contains("DriverProcess"))
        .toList();
  }
}
