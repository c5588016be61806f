package dev.starling.data.table.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.table.block.Column;
import dev.starling.data.text.NumberText;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ColumnSummaryTest {
  @Test
  void shouldMergeTheMomentsAndMissingValuesOfParts() {
    ColumnSummary all =
        ColumnSummary.merged(
            Stream.of(ofNumbers(1, Double.NaN, 2), ofNumbers(), ofNumbers(Double.NaN, 6)));

    assertThat(all.count()).isEqualTo(3);
    assertThat(all.missing()).isEqualTo(2);
    // The mean of 1, 2 and 6 is 3, and 4 + 1 + 9 = 14.
    assertThat(all.moments().mean()).isCloseTo(3, within(1e-12));
    assertThat(all.moments().squaredDeviations()).isCloseTo(14, within(1e-12));
  }

  @Test
  void shouldRankMergedCategoriesByTheirRowsAndThenByName() {
    ColumnSummary all =
        ColumnSummary.merged(
            Stream.of(
                ofCategory("c", 2),
                ofCategory("b", 3),
                ofCategory("", 4),
                ofCategory("a", 3),
                ofCategory("c", 2)));

    assertThat(all.missing()).isEqualTo(4);
    assertThat(all.categories().counts()).isEqualTo(Map.of("a", 3L, "b", 3L, "c", 4L));
    assertThat(all.categories().mostFrequent(1, 2)).containsExactly("a", "c");
    assertThat(all.categories().mostFrequent(4, 2)).containsExactly("c");
  }

  private static ColumnSummary ofNumbers(double... values) {
    char[] codes = new char[values.length];
    for (char row = 0; row < codes.length; row++) {
      codes[row] = row;
    }
    ColumnSummary summary = new ColumnSummary();
    summary.addNumbers(new SampleBlock.Values(codes, values));
    return summary;
  }

  private static ColumnSummary ofCategory(String category, int rows) {
    ColumnSummary summary = new ColumnSummary();
    summary.addCategories(
        Column.repeating(category, rows, new NumberText(false)), entry -> entry == Column.EMPTY);
    return summary;
  }
}
