package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Types the commands of docs/tutorial-table.md into a shell. */
@Tag("system")
@Tag("concurrent")
class TableTutorialTest {

  @TempDir private Path folder;

  @Test
  void shouldTrainPredictAndCompareAsTheTutorialSays() throws Exception {
    ManualPage page = ManualPage.named("tutorial-table");

    String output = new ManualShell(folder).run(String.join("", page.blocks("")));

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
}
