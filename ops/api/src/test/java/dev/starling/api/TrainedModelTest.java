package dev.starling.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.ColumnMapping;
import dev.starling.data.DataSchema;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.SavedModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TrainedModelTest {
  @Test
  void shouldTakeTheColumnsOfAPersonalModelByTheNamesOfItsSite() {
    ColumnMapping months = new ColumnMapping("months", List.of(), false, Map.of(), 1, 12, 0);
    DataSchema schema =
        DataSchema.ofNumbers("age", 1, Scale.NONE, Target.ofNumber("y", Scale.NONE))
            .withMapping(Map.of("age 1", months));
    TrainedModel twice =
        new TrainedModel(
            new SavedModel(
                Path.of("model.npy"),
                ModelDescription.of("1", "linear", schema),
                new float[] {2, 0}));

    assertThat(twice.predict(Map.of("months", 36)).number()).isEqualTo(6);
    assertThat(twice.predict(36).number()).isEqualTo(6);
    assertThatThrownBy(() -> twice.predict(Map.of("age 1", 3)))
        .hasMessage("no column age 1: the columns are months");
  }
}
