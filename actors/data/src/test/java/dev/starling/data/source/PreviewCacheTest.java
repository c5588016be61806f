package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.starling.data.DataException;
import dev.starling.data.DataSplit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreviewCacheTest {
  private static final String TABLE = "x,y\n" + "1,a\n2,b\n".repeat(20);

  @TempDir private Path folder;
  private String source;

  @BeforeEach
  void writeTables() throws IOException {
    Files.writeString(folder.resolve("held.csv"), TABLE);
    source = Files.writeString(folder.resolve("all.csv"), TABLE) + "?test=held.csv";
  }

  @Test
  void shouldHandThePreviewedDataToTheRun() {
    DataSplit previewed = DataSources.preview(DataSource.parse(source), 1);

    assertThat(DataSources.preview(DataSource.parse(source), 1)).isSameAs(previewed);
    assertThat(DataSources.open(source, 1)).isSameAs(previewed);
    assertThat(DataSources.open(source, 2)).isNotSameAs(previewed);
  }

  @Test
  void shouldKeepNothingThatWasNotPreviewed() {
    assertThat(DataSources.open(source, 1)).isNotSameAs(DataSources.open(source, 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"all.csv", "held.csv"})
  void shouldReadAgainAfterAChangeThatKeepsSizeAndTime(String name) throws IOException {
    Path file = folder.resolve(name);
    FileTime modified = Files.getLastModifiedTime(file);
    DataSplit previewed = DataSources.preview(DataSource.parse(source), 1);

    Files.setLastModifiedTime(Files.writeString(file, TABLE.replace('2', '3')), modified);

    assertThat(DataSources.open(source, 1).test().featureArray())
        .isNotEqualTo(previewed.test().featureArray());
  }

  @Test
  void shouldHandARefusalToTheRunOnce() {
    String wrong = source + "&target=z";
    Throwable refusal = catchThrowable(() -> DataSources.preview(DataSource.parse(wrong), 1));

    assertThat(refusal).isInstanceOf(DataException.class);
    assertThat(catchThrowable(() -> DataSources.open(wrong, 1))).isSameAs(refusal);
    assertThat(catchThrowable(() -> DataSources.open(wrong, 1))).isNotSameAs(refusal);
  }
}
