package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.table.encoding.SampleEncoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LetterCaseTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "red red red Red RED blue, blue red",
    "yes yes Yes no no No, no yes",
    "M M M M M M M m F, F M",
    "AA Aa aa, AA Aa aa",
    "a A b B, A B a b"
  })
  void shouldMergeSpellingsButNotCodes(String cells, String categories) throws IOException {
    assertThat(schema(cells, "").columns().get(0).categories())
        .containsExactly(categories.split(" "));
  }

  @Test
  void shouldEncodeAnyCaseAlikeExceptForAStoredRun() throws IOException {
    DataSchema today = schema("straße weg", "");
    DataSchema stored = schema("straße weg", "?reading=7");

    assertThat(feature(today, " sTRASSE ")).isEqualTo(feature(today, "straße")).isEqualTo(1);
    assertThat(feature(stored, "Straße")).isZero();
  }

  private static float feature(DataSchema schema, String cell) {
    return new SampleEncoder(schema).row(Map.of("kind", cell)).feature(0, 0);
  }

  private DataSchema schema(String cells, String options) throws IOException {
    String[] values = cells.split(" ", -1);
    StringBuilder text = new StringBuilder("kind,y\n");
    for (int row = 0; row < 600; row++) {
      text.append(values[row % values.length] + "," + row + ".5\n");
    }
    return DataSources.open(Files.writeString(folder.resolve("t.csv"), text) + options, 1).schema();
  }
}
