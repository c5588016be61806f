package dev.starling.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataSchema;
import dev.starling.data.DateOrder;
import dev.starling.data.FeatureColumn;
import dev.starling.data.source.ReadSamples;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which columns are read as numbers, as categories and as times. */
class ColumnTypesTest {
  private static final LocalDate NEW_YEAR = LocalDate.of(2024, 1, 1);

  /** From {@code date -u -d 2024-01-01 +%s}. */
  private static final double NEW_YEAR_SECONDS = 1_704_067_200;

  private static final double DAY = 86_400;

  @Test
  void shouldReadAYearOfDatesAsTimeWithAWeeklyCycle() {
    ReadSamples data = read(366, row -> row == 5 ? "NA" : NEW_YEAR.plusDays(row), "");

    assertThat(column(data).time().periodsSeconds())
        .containsExactly(7 * DAY, 7 * DAY / 2, 7 * DAY / 3);
    assertThat(data.features().get(9)[0]).isEqualTo(NEW_YEAR_SECONDS + 9 * DAY);
    // 2024-01-04 is a Thursday, like 1970-01-01, so its weekly phase is 0.
    assertThat(data.features().get(3)[1]).isCloseTo(0, within(1e-9));
    assertThat(data.features().get(3)[2]).isCloseTo(1, within(1e-9));
    assertThat(data.features().get(5)).containsExactly(Double.NaN, 0, 0, 0, 0, 0, 0, 5.5);
    assertThat(data.notes())
        .contains("column 'x' holds dates and is encoded as time features: trend, day of week");
  }

  @Test
  void shouldAddOnlyTheCyclesThatTheTimesCoverAndResolve() {
    assertThat(column(read(10, NEW_YEAR::plusDays, "")).features()).isEqualTo(1);
    assertThat(read(24, NEW_YEAR::plusMonths, "").notes())
        .anyMatch(note -> note.endsWith("features: trend, time of year"));
    assertThat(read(100, row -> NEW_YEAR.atStartOfDay().plusHours(row), "").notes())
        .anyMatch(note -> note.endsWith("features: trend, time of day"));
  }

  @ParameterizedTest
  @CsvSource({"dd/MM/yyyy, DAY_FIRST", "M/d/yyyy, MONTH_FIRST", "dd.MM.yyyy, AUTO"})
  void shouldInferWhetherTheDayOrTheMonthComesFirst(String pattern, DateOrder order) {
    DateTimeFormatter format = DateTimeFormatter.ofPattern(pattern);

    ReadSamples data = read(13, row -> format.format(NEW_YEAR.plusDays(row)), "");

    assertThat(column(data).time().order()).isEqualTo(order);
    assertThat(data.features().get(1)[0]).isEqualTo(NEW_YEAR_SECONDS + DAY);
  }

  @Test
  void shouldAskForTheOrderWhereBothFit() {
    IntFunction<Object> cells = row -> (row + 1) + "/1/2024";

    assertThatThrownBy(() -> read(12, cells, ""))
        .hasMessageContainingAll("column 'x'", "'1/1/2024'", "dates=day-first");
    assertThat(read(12, cells, "?dates=month-first").features().get(1)[0])
        .isEqualTo(NEW_YEAR_SECONDS + 31 * DAY);
  }

  @Test
  void shouldNameAnInvalidDate() {
    assertThatThrownBy(() -> read(50, row -> row == 7 ? "2024-02-30" : NEW_YEAR.plusDays(row), ""))
        .hasMessageStartingWith("f: row 9, column 'x' contains '2024-02-30' where nearly all");
  }

  @Test
  void shouldReadCodesAsCategoriesOnRequest() {
    IntFunction<Object> codes = row -> "%05d".formatted(9990 + row % 40);

    assertThat(read(200, codes, "").notes()).anyMatch(note -> note.endsWith("--categorical 'x'"));
    FeatureColumn column = column(read(200, codes, "?categorical=x"));
    assertThat(column.categories()).hasSize(40).startsWith("09990");
    assertThat(column.isPooled()).isFalse();
  }

  @Test
  void shouldPoolTheRareAmongManyCategories() {
    IntFunction<Object> towns = row -> row < 520 ? "town" + row % 130 : "hamlet" + row;

    ReadSamples data = read(530, towns, "?categorical=1");

    assertThat(column(data).categories()).hasSize(130).allMatch(name -> name.startsWith("town"));
    assertThat(data.features().get(0)[130]).isZero();
    assertThat(data.features().get(525)[130]).isEqualTo(1);
    assertThat(ReadSamples.encode(data.schema(), Map.of("x", "never seen"))[130]).isEqualTo(1);
  }

  @Test
  void shouldKeepTheMostFrequentCategoriesUpToTheLimit() {
    ReadSamples data = read(60, row -> "abbccc".charAt(row % 6), "?categorical=x&max-categories=2");

    assertThat(column(data).categories()).containsExactly("b", "c");
    assertThat(data.features().get(0)).startsWith(0, 0, 1);
  }

  @Test
  void shouldRefuseIdentifiersAndTheTargetAsCategoricalFeatures() {
    assertThatThrownBy(() -> read(150, row -> "id" + row, "?categorical=x"))
        .hasMessageContaining("no value of column 'x' occurs in 3 rows or more");
    assertThatThrownBy(() -> read(20, row -> row, "?categorical=y"))
        .hasMessageContaining("use --task classification");
  }

  @Test
  void shouldTakeUnknownAmongNumbersForAMissingValue() {
    ReadSamples data = read(500, row -> row == 77 ? "unknown" : row % 53, "");

    assertThat(data.schema().features()).isEqualTo(2);
    assertThat(data.features().get(77)[0]).isNaN();
    assertThat(data.notes()).anyMatch(note -> note.contains("1 in column 'x'"));
    assertThat(column(read(90, row -> row % 3 == 0 ? "unknown" : row % 3, "")).categories())
        .containsExactly("1", "2", "unknown");
  }

  @ParameterizedTest
  @CsvSource({"3", "53"})
  void shouldNameOneStrayWordAmongRepeatingIntegers(int distinct) {
    assertThatThrownBy(() -> read(500, row -> row == 77 ? "two" : row % distinct, ""))
        .hasMessageStartingWith("f: row 79, column 'x' contains 'two' where nearly all");
  }

  @ParameterizedTest
  @CsvSource({"\u22121", "\u20131", "(1)", "1-", "-$1", "($1.00)", "\u221210e\u22121"})
  void shouldReadAMinusSignInOtherNotations(String minusOne) {
    ReadSamples data = read(100, row -> row % 10 == 3 ? minusOne : row % 10, "");

    assertThat(data.features().get(3)).containsExactly(-1, 3.5);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"1.002,5|2.000", "1,002.5|2,000"})
  void shouldTakeTheNotationFromNumbersWithBothSeparators(String decimal, String whole) {
    String table = "price;kind\n" + (decimal + ";a\n" + whole + ";b\n").repeat(5);

    ReadSamples data = ReadSamples.ofTable(table, "");

    assertThat(data.features().get(0)).containsExactly(1002.5);
    assertThat(data.features().get(1)).containsExactly(2000);
  }

  @Test
  void shouldKeepTheCategoriesOfReadingVersion2() {
    assertThat(column(read(90, NEW_YEAR::plusDays, "?reading=2")).categories()).hasSize(90);
    for (String stray : new String[] {"unknown", "two", "\u22121"}) {
      assertThat(column(read(500, row -> row == 77 ? stray : row % 53, "?reading=2")).categories())
          .hasSize(54);
    }
  }

  @Test
  void shouldEncodeTheObjectsOfAProgramLikeCells() {
    DataSchema codes = read(40, row -> row % 4 == 0 ? "" : row % 4, "?categorical=x").schema();
    DataSchema times = read(40, NEW_YEAR::plusDays, "").schema();

    assertThat(ReadSamples.encode(codes, Map.of("x", 2.0f))).startsWith(0, 1, 0, 0);
    assertThat(ReadSamples.encode(codes, Map.of("x", " 2\t"))).startsWith(0, 1, 0, 0);
    assertThat(ReadSamples.encode(codes, Map.of("x", "N/A"))).startsWith(0, 0, 0, 1);
    assertThat(ReadSamples.encode(codes, Map.of("x", Double.NaN))).startsWith(0, 0, 0, 1);
    assertThat(ReadSamples.encode(times, Map.of("x", LocalDateTime.of(2024, 1, 1, 0, 0))))
        .containsExactly(ReadSamples.encode(times, Map.of("x", NEW_YEAR_SECONDS)));
    assertThatThrownBy(() -> ReadSamples.encode(times, Map.of("x", "soon")))
        .hasMessage("column x holds dates, but was given 'soon'");
  }

  @Test
  void shouldMatchANumberWithTheCategoryOfEqualValue() {
    String[] names = {"7.0", "01067", "0.10", "9007199254740993.0", "08", "8.0"};
    DataSchema codes = read(60, row -> names[row % 6], "?categorical=x").schema();

    Map.<Number, String>of(7, "7.0", 1067.0, "01067", 0.1f, "0.10", 9007199254740993L, names[3])
        .forEach((number, name) ->
            assertThat(ReadSamples.encode(codes, Map.of("x", number)))
                .as(name)
                .contains(1)
                .containsExactly(ReadSamples.encode(codes, Map.of("x", name))));
    assertThat(ReadSamples.encode(codes, Map.of("x", 9))).startsWith(0, 0, 0, 0, 0, 0);
    assertThatThrownBy(() -> ReadSamples.encode(codes, Map.of("x", 8)))
        .hasMessage("column x has several categories that equal 8: pass one of 08, 8.0 as text");
  }

  private static FeatureColumn column(ReadSamples data) {
    return data.schema().columns().get(0);
  }

  /** Reads a table whose first column, x, has the given cells. */
  private static ReadSamples read(int rows, IntFunction<Object> cells, String options) {
    StringBuilder text = new StringBuilder("x,other,y\n");
    for (int row = 0; row < rows; row++) {
      text.append(cells.apply(row)).append(',').append(row % 7 + 0.5);
      text.append(',').append(row % 2).append('\n');
    }
    return ReadSamples.ofTable(text.toString(), options);
  }
}
