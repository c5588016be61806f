package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types the one-machine commands of docs/tutorial-table.md into a shell. */
@Tag("system")
class TableTutorialTest {
  private static final String LAN_HEADING = "\n## Train on a LAN\n";
  private static final int TIMEOUT_MINUTES = 5;

  @TempDir private Path folder;

  @Test
  void shouldTrainPredictAndCompareAsTheTutorialSays() throws Exception {
    ManualPage whole = ManualPage.named("tutorial-table");
    assertThat(whole.text()).contains(LAN_HEADING);
    ManualPage page =
        new ManualPage(whole.file(), whole.text().substring(0, whole.text().indexOf(LAN_HEADING)));

    String output = run(String.join("", page.blocks("")));

    // The scores of a run in real time vary, so only the words around them are compared.
    List<String> shown = page.blocks("text").get(0).lines().toList();
    assertThat(output).contains(shown.get(0));
    assertThat(withoutScores(output.lines())).containsAll(withoutScores(shown.stream()));
    assertThat(output).contains("\n1.4,blue,elm,", "\n3.1,red,oak,", "\n,green,fir,");
    assertThat(folder.resolve("runs/plants/report.html")).isNotEmptyFile();
    assertThat(folder.resolve("comparison/comparison.html")).isNotEmptyFile();
  }

  private static List<String> withoutScores(Stream<String> lines) {
    return lines.map(line -> line.replaceAll("[0-9.]+ %", "%")).toList();
  }

  /** Runs a script in which {@code starling} is this build, and returns what the script prints. */
  private String run(String script) throws IOException, InterruptedException {
    List<String> starling = new ArrayList<>();
    starling.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    starling.addAll(JvmFlags.inherited());
    starling.addAll(List.of("-cp", absoluteClassPath(), Starling.class.getName()));
    String prelude = "set -e; program=(\"$@\"); starling() { \"${program[@]}\" \"$@\"; }\n";
    List<String> command = new ArrayList<>(List.of("bash", "-c", prelude + script, "bash"));
    command.addAll(starling);

    Path log = folder.resolve("output.txt");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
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

  private static String absoluteClassPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(entry -> new File(entry).getAbsolutePath())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
