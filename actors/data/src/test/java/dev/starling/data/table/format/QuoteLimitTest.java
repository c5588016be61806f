package dev.starling.data.table.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.HeapFullException;
import dev.starling.data.SourceSpec;
import dev.starling.data.table.TableFile;
import dev.starling.data.text.TextFile;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuoteLimitTest {
  private static final String HEADER = "x,note,y\n";
  private static final String ROWS = "1.5,a,no\n2.5,b,yes\n".repeat(20);

  @ParameterizedTest
  @ValueSource(strings = {"", "\""})
  void shouldReadACellOfAnyLengthWithinOneLine(String quote) {
    String cell = "word ".repeat(QuoteLimit.MAX_CHARS).strip();

    List<String> cells = notes(HEADER + ROWS + "3.5," + quote + cell + quote + ",no\n" + ROWS);

    assertThat(cells.size()).isEqualTo(81);
    assertThat(cells.get(40).equals(cell)).isTrue();
  }

  @Test
  void shouldLimitEachCellWithLineBreaksAndNotTheirRow() {
    String cell = "\"" + "some text\n".repeat(QuoteLimit.MAX_CHARS / 11) + "\"";

    List<String> cells =
        notes(
            "x,note,more,y\n"
                + "1.5,a,b,no\n2.5,b,a,yes\n".repeat(20_000)
                + "3.5,"
                + cell
                + ","
                + cell
                + ",no\n");

    assertThat(cells.size()).isEqualTo(40_001);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4})
  void shouldRefuseAQuoteThatEnclosesManyLines(int limits) {
    String enclosed = "1.5,a,no\n".repeat(limits * QuoteLimit.MAX_CHARS / 9);

    assertThatThrownBy(() -> notes(HEADER + ROWS + "3.5,\"a,no\n" + enclosed + "3.5,b\",no\n"))
        .isInstanceOf(DataException.class)
        .isNotInstanceOf(HeapFullException.class)
        .hasMessageStartingWith(
            "f: row 42, column 2 opens a quote that is not closed within 1,048,576 characters");
  }

  private static List<String> notes(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    TextFile file = TextFile.of("f", () -> new ByteArrayInputStream(bytes), "");
    try (TableFile table = new TableFile(TableInput.of(file))) {
      return table
          .open(SourceSpec.parse("csv:f").excluding("note"), new ArrayList<>())
          .cells("note");
    }
  }
}
