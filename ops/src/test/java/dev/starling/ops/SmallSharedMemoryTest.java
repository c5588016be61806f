package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands as on a server with 64 cores, in a mount namespace whose /dev/shm has 1 GiB. */
@Tag("system")
class SmallSharedMemoryTest {
  private static final long TIMEOUT_SECONDS = 300;
  private static final List<String> NAMESPACE =
      List.of(
          "unshare",
          "-m",
          "sh",
          "-c",
          "mount -t tmpfs -o size=1g tmpfs /dev/shm && exec \"$@\"",
          "sh");

  @TempDir private Path folder;

  @Test
  void shouldFinishARunOnThreeNodesWithTheLanesThatFit() throws Exception {
    assumeTrue(run(List.of("true")) == 0, "platform: needs the right to make a mount namespace");

    run(starling("doctor"));
    assertThat(output()).containsPattern("ok +driver directory .* a node runs 64 lanes");

    int exit =
        run(
            starling(
                "local --jvms 3 --learners 20 --data digits --model softmax --updates 50"
                    + " --no-bounds --set output.report=false --out run"));
    assertThat(exit).as(output()).isZero();
    assertThat(output()).contains("3 JVMs with 18 lanes each", "using 18 of 20 possible lanes");
    assertThat(folder.resolve("run/summary.json")).exists();
  }

  private static List<String> starling(String arguments) {
    List<String> command = StarlingJvm.command("-XX:ActiveProcessorCount=64", "-Xmx512m");
    command.addAll(List.of(arguments.split(" ", -1)));
    return command;
  }

  private int run(List<String> command) throws IOException, InterruptedException {
    List<String> isolated = new ArrayList<>(NAMESPACE);
    isolated.addAll(command);
    Process process =
        new ProcessBuilder(isolated)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile())
            .start();
    try {
      assertThat(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)).as("ends in time").isTrue();
      return process.exitValue();
    } finally {
      process.destroyForcibly();
    }
  }

  private String output() throws IOException {
    return Files.readString(folder.resolve("output"));
  }
}
