package dev.starling.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BatchTest {
  private static final DataSet DATA =
      new DataSet(
          "four", 2, 3, new float[] {0, 1, 10, 11, 20, 21, 30, 31}, new float[] {0, 1, 2, 1});

  @Test
  void shouldGatherTheNamedRowsInTheirOrder() {
    try (Batch batch = Batch.allocate(3, 2)) {
      batch.add(DATA, new int[] {9, 3, 0, 9}, 1, 2);
      assertThat(batch.rows()).isEqualTo(2);
      assertThat(batch.features().toArray()).containsExactly(30, 31, 0, 1, 0, 0);
      assertThat(batch.label(0)).isEqualTo(1);
      assertThat(batch.target(1)).isEqualTo(0);
    }
  }

  @Test
  void shouldAppendUntilItIsCleared() {
    try (Batch batch = Batch.allocate(3, 2)) {
      batch.addRange(DATA, 1, 2);
      batch.add(DATA, new int[] {0}, 0, 1);
      assertThat(batch.features().toArray()).containsExactly(10, 11, 20, 21, 0, 1);
      batch.clear();
      assertThat(batch.rows()).isZero();
      batch.addRange(DATA, 3, 1);
      assertThat(batch.features().get(0)).isEqualTo(30);
      assertThat(batch.label(0)).isEqualTo(1);
    }
  }

  @Test
  void shouldExpandCategoriesOverTheRowsOfAnEarlierBatch(@TempDir Path folder) throws IOException {
    List<Scale> three = Collections.nCopies(3, Scale.NONE);
    DataSchema schema =
        new DataSchema(
            List.of(
                new FeatureColumn("shop", List.of("a", "b", "c"), 0, three),
                FeatureColumn.ofNumbers("x", 7, new Scale(1, 2)),
                new FeatureColumn("town", List.of("p", "q"), 0, three, true, null)),
            Target.ofClasses("y", List.of("no", "yes")));
    Path file =
        Files.writeString(
            folder.resolve("t.csv"), "shop,x,town,y\nc,5,p,no\nunknown,,other,yes\na,-1,q,no\n");
    DataSet data = DataSources.readAll(DataSource.parse(file.toString()), schema, warning -> {});

    try (Batch batch = Batch.allocate(3, 7)) {
      batch.addRange(data.subset(new int[] {2, 0, 1}), 0, 3);
      batch.clear();
      batch.addRange(data, 0, 3);
      assertThat(batch.features().toArray())
          .containsExactly(0, 0, 1, 2, 1, 0, 0, 0, 0, 0, 3, 0, 0, 1, 1, 0, 0, -1, 0, 1, 0);
    }
  }

  @Test
  void shouldRefuseMoreRowsThanItHolds() {
    try (Batch batch = Batch.allocate(3, 2)) {
      batch.addRange(DATA, 0, 2);
      assertThatThrownBy(() -> batch.addRange(DATA, 2, 2))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage("2 samples do not fit a batch of 3 that holds 2");
    }
  }

  @Test
  void shouldRefuseDataOfAnotherWidth() {
    try (Batch batch = Batch.allocate(3, 5)) {
      assertThatThrownBy(() -> batch.addRange(DATA, 0, 1))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage("four has 2 features, but the batch expects 5");
    }
  }

  @Test
  void shouldRefuseToHoldNothing() {
    assertThatThrownBy(() -> Batch.allocate(0, 5)).isInstanceOf(IllegalArgumentException.class);
  }
}
