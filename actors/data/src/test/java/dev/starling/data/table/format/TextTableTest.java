package dev.starling.data.table.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.table.format.TextTable.Line;
import dev.starling.data.text.CommaLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextTableTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "time,who,what|1,3,go",
        "\uFEFFtime;who;what|1;3;go",
        "\"time\",\"who\",\"what\"|1,3,\"go\"",
        "time\twho\twhat|1\t3\tgo",
        "time who what|1 3 go"
      })
  void shouldReadWhatSpreadsheetsWrite(String text) throws IOException {
    assertThat(read(text.replace("|", "\r\n")))
        .containsExactly(
            new Line(1, List.of("time", "who", "what")), new Line(2, List.of("1", "3", "go")));
  }

  @Test
  void shouldKeepTheNumbersOfLinesWherePartsArePassedOver() throws IOException {
    assertThat(read("sep=;\n# it's \"quoted\n1,5;a\n\n2;b\n"))
        .containsExactly(new Line(3, List.of("1,5", "a")), new Line(5, List.of("2", "b")));
    assertThat(read("# nothing\n\n")).isEmpty();
  }

  @Test
  void shouldReadDecimalsWithPointAndComma() {
    assertThat(TextTable.number("1,5")).isEqualTo(1.5);
    assertThat(TextTable.number("12.500")).isEqualTo(12.5);
    assertThatThrownBy(() -> TextTable.number("soon")).hasMessageContaining("'soon'");
  }

  @Test
  void shouldWriteCellsSoThatTheyAreReadAgain() {
    List<String> cells = List.of("a", "", "b, c", "\"d\" e", " f ");

    assertThat(CommaLine.of(List.of("arm", "n = 3", "x,y"))).isEqualTo("arm,n = 3,\"x,y\"");
    assertThat(CommaLine.cells(CommaLine.of(cells))).isEqualTo(cells);
  }

  private List<Line> read(String text) throws IOException {
    Path file = folder.resolve("list.csv");
    Files.writeString(file, text, StandardCharsets.UTF_8);
    return TextTable.read(file);
  }
}
