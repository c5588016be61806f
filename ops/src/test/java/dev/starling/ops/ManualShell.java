package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs the commands of the manual in bash, with this build as {@code starling}. Each method returns
 * what its script has printed, and fails the test if a command fails.
 *
 * @param folder the working directory of the scripts
 */
record ManualShell(Path folder) {
  private static final int TIMEOUT_MINUTES = 5;

  /** No packet leaves these namespaces, and every process in them ends with the script. */
  private static final List<String> UNSHARE =
      List.of("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc");

  String run(String script) throws IOException, InterruptedException {
    return run(List.of(), script);
  }

  /** Runs a script in a network of its own, and skips the test if one of the tools is missing. */
  String runIsolated(String script, String... tools) throws IOException, InterruptedException {
    String probe = String.join(" ", UNSHARE) + " which ip " + String.join(" ", tools);
    Process process =
        new ProcessBuilder("sh", "-c", probe)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    assumeTrue(process.waitFor() == 0, "needs root and the tools of: " + probe);
    return run(UNSHARE, "ip link set lo up\n" + script);
  }

  private String run(List<String> prefix, String script) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(List.of("bash", "-e", "-c", script));
    Path log = folder.resolve("output.txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    builder.environment().put("PATH", writeLauncher() + File.pathSeparator + System.getenv("PATH"));
    Process shell = builder.start();
    try {
      boolean hasEnded = shell.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
      String output = Files.readString(log);
      assertThat(hasEnded).as(output).isTrue();
      assertThat(shell.exitValue()).as(output).isZero();
      return output;
    } finally {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
  }

  /** Returns the directory of the launcher. */
  private Path writeLauncher() throws IOException {
    // The file of these counters is named after the process id, which is not unique in a namespace.
    return StarlingJvm.writeLauncher(folder, "-XX:-UsePerfData").getParent();
  }
}
