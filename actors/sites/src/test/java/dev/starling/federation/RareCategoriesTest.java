package dev.starling.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.sample.MinCount;
import java.util.List;
import org.junit.jupiter.api.Test;

class RareCategoriesTest {
  private static final float[] ROWS = {0, 1, -1, 0, 1, -1, 7, 0, 1};

  private static DataSet hidden(int classes, float... targets) {
    List<FeatureColumn> columns =
        List.of(
            FeatureColumn.ofNumbers("dose", 0, Scale.NONE),
            new FeatureColumn(
                "id", List.of("common", "rare"), 0, List.of(Scale.NONE, new Scale(0.5, 0.5))));
    DataSchema schema = new DataSchema(columns, Target.unnamed(classes));
    return RareCategories.hide(
        new DataSet("rows", 3, classes, ROWS.clone(), targets),
        schema,
        new MinCount(new int[] {0, 1, 2}, 2));
  }

  @Test
  void shouldEncodeACategoryOfTooFewRowsAsUnknownAndKeepAllElse() {
    assertThat(hidden(0, 1, 2, 3).featureArray()).containsExactly(0, 1, -1, 0, 1, -1, 7, 0, -1);
  }

  @Test
  void shouldRefuseATargetThatIdentifiesRowsButKeepARareClass() {
    assertThat(hidden(2, 0, 0, 1).target(2)).isEqualTo(1);
    assertThatThrownBy(() -> hidden(3, 0, 1, 2)).hasMessageContaining("refused by rule targets");
  }
}
