package dev.starling.data.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceSpec;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchemaChangeTest {
  private static final long SEED = 7;

  @Test
  void shouldReadUnchangedDataToTheBitAsTheyWereTrainedOn(@TempDir Path folder) throws IOException {
    StringBuilder text = new StringBuilder("height,colour,price\n");
    for (int i = 0; i < 50; i++) {
      text.append(i % 7 == 0 ? "" : i / 3.0)
          .append(i % 2 == 0 ? ",red," : ",blue,")
          .append(i * i + 0.5);
      text.append('\n');
    }
    Path table = Files.writeString(folder.resolve("plants.csv"), text);
    for (String source : new String[] {table.toString(), "digits", "synthetic:linear"}) {
      DataSplit trained = DataSources.open(source, SEED);
      DataSplit again = DataSources.open(DataSource.parse(source), SEED, trained.schema());
      assertThat(again.test().featureArray()).containsExactly(trained.test().featureArray());
      assertThat(again.train().target(3)).isEqualTo(trained.train().target(3));
    }
  }

  @Test
  void shouldBringOtherSamplesToTheScaleOfTheFirst() {
    DataSchema first = DataSources.open("synthetic:linear", SEED).schema();
    DataSplit others = DataSources.open("synthetic:linear", SEED + 1);
    DataSplit changed = DataSources.open(DataSource.parse("synthetic:linear"), SEED + 1, first);
    double plain = others.schema().scales().get(0).undo(others.test().featureArray()[0]);
    assertThat(changed.test().featureArray()[0]).isEqualTo(first.scales().get(0).apply(plain));
    assertThat(changed.schema()).isEqualTo(first);
  }

  @Test
  void shouldNameBothSidesOfWhatDoesNotFit() {
    DataSchema digits = DataSources.open("digits", SEED).schema();
    assertThatThrownBy(() -> DataSources.open(DataSource.parse("fashion-mini"), SEED, digits))
        .isInstanceOf(DataException.class)
        .hasMessageEndingWith("has 196 features, but the model expects 64");
    assertThatThrownBy(
            () -> DataSources.open(DataSource.parse("synthetic:linear?features=64"), SEED, digits))
        .hasMessageEndingWith("has a regression target, but the model has 10 classes");
  }

  @Test
  void shouldRecognizeTheSameDataUnderAnotherName() {
    assertThat(
            SourceSpec.parse("csv:/a/b.csv?target=x").namesSameData(SourceSpec.parse("/a/./b.csv")))
        .isTrue();
    assertThat(SourceSpec.parse("/a/b.csv").namesSameData(SourceSpec.parse("/a/c.csv"))).isFalse();
    assertThat(SourceSpec.parse("digits").namesSameData(SourceSpec.parse("digits"))).isTrue();
  }
}
