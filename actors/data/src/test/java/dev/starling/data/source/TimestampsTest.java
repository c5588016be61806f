package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.FeatureColumn;
import dev.starling.data.SourceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimestampsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "yyyy-MM-dd HH:mm:ss",
        "dd.MM.yyyy HH:mm",
        "yyyy-MM-dd HH:mm:ss '+0000 UTC'",
        "yyyy-MM-dd'T'HH:mm'Z[UTC]'",
        "\"MMM d, yyyy, h:mm:ss\u202Fa\""
      })
  void shouldReadTheSameTimesFromEveryForm(String form) throws IOException {
    float[] expected =
        DataSources.open(write("yyyy-MM-dd'T'HH:mm", 150) + "?holdout-by=t", 1)
            .test()
            .featureArray();
    String file = write(form, 150);

    var data = DataSources.open(file + "?holdout-by=t", 1);

    assertThat(data.test().featureArray()).isEqualTo(expected);
    assertThat(PredictionInputs.open(SourceSpec.parse(file), data.schema()).columns())
        .containsExactly("t", "x", "y");
  }

  @Test
  void shouldKeepTheCategoriesOfReadingVersion3() throws IOException {
    String file = write("yyyy-MM-dd HH:mm 'CET'", 50);

    assertThat(DataSources.open(file + "?reading=3", 1).schema().columns())
        .anyMatch(FeatureColumn::isCategorical);
    assertThat(DataSources.open(file, 1).schema().columns()).anyMatch(FeatureColumn::isTime);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"M/d/yy H:mm", "yyyy-MM-dd HH:mm 'IST'", "yyyyMMdd'T'HHmmss", "dd-MMM-yy H"})
  void shouldNameDatesOfAnUnknownForm(String form) throws IOException {
    String advice = "column 't' looks like dates in a form that Starling does not read";

    assertThatThrownBy(() -> DataSources.open(write(form, 150), 1))
        .hasMessageContainingAll(advice, "write them as 2024-01-31");
    assertThat(DataSources.open(write(form, 50), 1).notes())
        .anyMatch(note -> note.startsWith(advice));
  }

  @Test
  void shouldRefuseDatesAsTheTarget() {
    assertThatThrownBy(() -> DataSources.open(write("yyyy-MM-dd'T'HH:mm", 50) + "?target=t", 1))
        .hasMessageContaining("column 't' holds dates, which cannot be the target");
  }

  private String write(String form, int rows) throws IOException {
    DateTimeFormatter format = DateTimeFormatter.ofPattern(form, Locale.ENGLISH);
    StringBuilder text = new StringBuilder("t,x,y\n");
    for (int row = 0; row < rows; row++) {
      text.append(format.format(LocalDateTime.of(2023, 1, 1, 0, 7).plusHours(31L * row)))
          .append(",1,")
          .append(row + 0.5)
          .append('\n');
    }
    return Files.writeString(folder.resolve("times.csv"), text).toString();
  }
}
