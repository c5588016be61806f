package dev.starling.data.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PooledColumnTest {
  private static ColumnStatistics numbers(String name, long count, Double mean, Double squares) {
    return new ColumnStatistics(
        name, ColumnStatistics.ColumnType.NUMERIC, count, 1, mean, squares, Map.of(), false, null);
  }

  private static ColumnStatistics categories(String name, Map<String, Long> counts) {
    return new ColumnStatistics(
        name, ColumnStatistics.ColumnType.CATEGORICAL, 20, 0, null, null, counts, true, null);
  }

  private static SiteStatistics site(ColumnStatistics feature) {
    return new SiteStatistics(
        1, List.of(feature), categories("ill", Map.of("no", 12L, "yes", 5L)), List.of());
  }

  @Test
  void shouldPoolTheMomentsOfTheSitesThatReleaseThem() {
    // The values 1, 3 and 5, 7, 9 have the mean 5 and the variance 8.
    List<PooledColumn> columns =
        PooledColumn.of(
            List.of(
                site(numbers("age", 2, 2.0, 2.0)),
                site(numbers("age", 3, 7.0, 8.0)),
                site(numbers("age", 4, null, null))));

    PooledColumn age = columns.get(0);
    assertThat(age.sites()).isEqualTo(3);
    assertThat(age.count()).isEqualTo(9);
    assertThat(age.missing()).isEqualTo(3);
    assertThat(age.mean()).isCloseTo(5, within(1e-12));
    assertThat(age.deviation()).isCloseTo(Math.sqrt(8), within(1e-12));
    assertThat(columns.get(1).isTarget()).isTrue();
    assertThat(columns.get(1).categories()).isEqualTo(Map.of("no", 36L, "yes", 15L));
  }

  @Test
  void shouldKeepColumnsOfOneNameAndDifferentTypesApart() {
    List<PooledColumn> columns =
        PooledColumn.of(
            List.of(
                site(numbers("age", 4, null, null)), site(categories("age", Map.of("old", 9L)))));

    assertThat(columns).extracting(PooledColumn::name).containsExactly("age", "age", "ill");
    assertThat(columns.get(0).mean()).isNaN();
    assertThat(PooledColumn.of(List.of())).isEmpty();
  }
}
