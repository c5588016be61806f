package dev.starling.data.table.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataException;
import java.io.CharArrayReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TextCutterTest {
  private static final long SEED = 87;
  private static final List<String> TOKENS =
      List.of("a", "1", ",", ",", "\t", " ", "\"", "\"\"", ",\"", "\",", "\n", "\n", "\r", "\r\n");

  @ParameterizedTest(name = "{0}, seed " + SEED)
  @EnumSource(names = {"COMMA", "TAB"})
  void shouldGiveTheRowsAndErrorsOfTheWholeText(Separator separator) throws IOException {
    Random random = new Random(SEED);
    for (int trial = 0; trial < 5_000; trial++) {
      String text =
          random
              .ints(random.nextInt(20), 0, TOKENS.size())
              .mapToObj(TOKENS::get)
              .collect(Collectors.joining());
      List<String> whole = new ArrayList<>();
      parse(separator, new TextCutter.Piece(text.toCharArray(), 0, true), whole);
      List<String> cut = new ArrayList<>();
      TextCutter cutter =
          new TextCutter(new StringReader(text), separator.mark(), 1 + trial % 2, 100);
      TextCutter.Piece piece = cutter.next();
      while (piece != null && parse(separator, piece, cut)) {
        piece = cutter.next();
      }
      assertThat(cut).as(text).isEqualTo(whole);
    }
  }

  private static boolean parse(Separator separator, TextCutter.Piece piece, List<String> rows)
      throws IOException {
    try {
      separator.parse(
          "f",
          new CharArrayReader(piece.text()),
          new Row(piece.linesBefore()),
          piece.hasQuotes(),
          row -> rows.add(row.line() + " " + row.cells()));
      return true;
    } catch (DataException error) {
      rows.add(error.getMessage());
      return false;
    }
  }
}
