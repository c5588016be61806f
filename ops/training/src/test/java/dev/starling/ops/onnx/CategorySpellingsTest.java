package dev.starling.ops.onnx;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CategorySpellingsTest {
  @ParameterizedTest
  @ValueSource(strings = {"new york", "NEW YORK ", " New York", "New york"})
  void shouldListOtherCasesOnlyIfTheColumnIgnoresCase(String text) {
    assertThat(CategorySpellings.of(column(true))).containsEntry(text, 1L);
    assertThat(CategorySpellings.of(column(false))).doesNotContainKey(text);
  }

  private static FeatureColumn column(boolean ignoresCase) {
    return new FeatureColumn(
        "city",
        List.of("Bern", "new York"),
        0,
        List.of(Scale.NONE, Scale.NONE),
        false,
        null,
        ignoresCase);
  }
}
