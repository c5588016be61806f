package dev.starling.data.drift;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriftCheckTest {
  private static final long SEED = 11;
  private static final int AGE = 0;
  private static final int HOURS = 1;
  private static final int GAIN = 2;
  private static final int BALANCE = 3;
  private static final int SHOP = 4;
  private static final int DAY = 5;
  private static final int PRICE = 6;

  @TempDir static Path folder;
  private static DataSchema schema;
  private static List<ColumnProfile> profile;

  private final Random random = new Random(SEED + 1);

  @BeforeAll
  static void train() throws IOException {
    System.out.println("seed " + SEED);
    DataSplit data = DataSources.open(table(new Random(SEED), 3000, row -> {}).toString(), SEED);
    schema = data.schema();
    profile = ColumnProfile.of(schema, data.train());
  }

  @Test
  void shouldNotWarnOfCleanRowsHoweverFewOrMany() throws IOException {
    for (int rows : new int[] {1, 2, 10, 12, 20, 30, 100, 300, 15_000}) {
      assertThat(warnings(profile, rows, row -> {})).isEmpty();
      assertThat(warnings(List.of(), rows, row -> {})).isEmpty();
    }
  }

  @Test
  void shouldNotWarnOfAPartOfThePopulationOrOfLaterDates() throws IOException {
    Consumer<Object[]> part =
        row -> {
          row[AGE] = 65.0;
          row[GAIN] = 0.0;
          row[SHOP] = "north";
          row[DAY] = LocalDate.of(2031, 5, 1);
        };

    assertThat(warnings(profile, 500, part)).isEmpty();
    assertThat(warnings(List.of(), 500, part)).isEmpty();
  }

  @Test
  void shouldNameAChangedUnitInEitherDirection() throws IOException {
    assertThat(only(times(AGE, 12))).startsWith("column 'age': 100 % of the values are unlike");
    assertThat(only(times(GAIN, 100))).startsWith("column 'gain':").contains("non-zero values");
    assertThat(only(times(GAIN, 0.01))).startsWith("column 'gain':");
    assertThat(only(times(BALANCE, 0.001))).startsWith("column 'balance':");
    assertThat(only(times(PRICE, 100))).startsWith("column 'price':");
  }

  @Test
  void shouldNameAColumnThatIsNowMissingOrZero() throws IOException {
    assertThat(only(row -> row[AGE] = ""))
        .isEqualTo("column 'age': 100 % of the values are missing, against 0 % in training");
    assertThat(only(row -> row[DAY] = "")).startsWith("column 'day': 100 %");
    assertThat(only(row -> row[SHOP] = "")).startsWith("column 'shop': 100 %");
    assertThat(only(times(BALANCE, 0))).startsWith("column 'balance': 100 % of the values are 0");
  }

  @Test
  void shouldNotWarnOfAColumnThatWasAlwaysMostlyMissing() {
    ColumnSample sparse =
        new ColumnSample(schema.columns().get(AGE), 1000, 930, 0, 0, new float[0]);

    assertThat(ColumnDrift.of(sparse, new ColumnProfile(1000, 900, 0, 0, null, null, 0))).isEmpty();
  }

  @Test
  void shouldGiveUnknownCategoriesOneLine() throws IOException {
    assertThat(only(row -> row[SHOP] = "nord"))
        .startsWith("column 'shop': 400 rows contain 'nord'")
        .endsWith("100 % of the values are new or missing, against 0 % in training");
  }

  @Test
  void shouldNameSwappedColumnsAlthoughTheirRangesOverlap() throws IOException {
    List<String> lines =
        warnings(
            profile,
            1000,
            row -> {
              Object age = row[AGE];
              row[AGE] = row[HOURS];
              row[HOURS] = age;
            });

    assertThat(lines).hasSize(2).allMatch(line -> line.endsWith("swapped"));
    assertThat(lines.get(0)).startsWith("column 'age': the values are like those of 'hours'");
  }

  @Test
  void shouldSeeAChangeThatBeginsLateInALongFile() throws IOException {
    int[] written = {0};

    assertThat(warnings(profile, 15_000, row -> row[AGE] = ++written[0] > 11_000 ? "" : row[AGE]))
        .hasSize(1);
  }

  @Test
  void shouldJudgeAModelWithoutAProfileByItsScalesAlone() throws IOException {
    assertThat(warnings(List.of(), 400, times(AGE, 12)))
        .singleElement()
        .asString()
        .contains("'age'");
    assertThat(warnings(List.of(), 400, times(AGE, 0.01)))
        .singleElement()
        .asString()
        .contains("the median in training");
    assertThat(warnings(List.of(), 400, row -> row[AGE] = "")).isEmpty();
  }

  @Test
  void shouldNotTakeAnUnscaledColumnOrAWideDeclaredRangeForAMeasurement() throws IOException {
    DataSchema declared =
        new DataSchema(
            List.of(
                FeatureColumn.ofNumbers("age", 0, Scale.NONE),
                FeatureColumn.ofNumbers("hours", 5000, new Scale(5000, 5000)),
                FeatureColumn.ofNumbers("gain", 0, new Scale(0, 0))),
            Target.ofNumber("price", Scale.NONE));

    assertThat(warnings(declared, List.of(), table(random, 400, row -> {}))).isEmpty();
  }

  private static Consumer<Object[]> times(int column, double factor) {
    return row -> row[column] = factor * (Double) row[column];
  }

  private String only(Consumer<Object[]> change) throws IOException {
    List<String> lines = warnings(profile, 400, change);
    assertThat(lines).hasSize(1);
    return lines.get(0);
  }

  private List<String> warnings(List<ColumnProfile> known, int rows, Consumer<Object[]> change)
      throws IOException {
    return warnings(schema, known, table(random, rows, change));
  }

  private static List<String> warnings(DataSchema model, List<ColumnProfile> known, Path file) {
    DataSource source = DataSource.parse(file.toString());
    List<String> lines = new ArrayList<>();
    return new DriftCheck(model, known, true)
        .add(DataSources.readAll(source, model, lines::add))
        .warnings(lines);
  }

  @Test
  void shouldSortFloatsAsTheLibraryDoes() {
    for (int count : new int[] {0, 1, 2, 1000}) {
      float[] cells = new float[count + 3];
      for (int i = 0; i < count; i++) {
        float any = Float.intBitsToFloat(random.nextInt());
        cells[i] = Float.isNaN(any) || i % 9 == 8 ? Math.copySign(0f, any) : any;
      }
      float[] expected = Arrays.copyOf(cells, count);
      Arrays.sort(expected);

      assertThat(ColumnSample.sorted(cells, count)).as("seed %d", SEED).isEqualTo(expected);
    }
  }

  private static Path table(Random random, int rows, Consumer<Object[]> change) throws IOException {
    StringBuilder text = new StringBuilder("age,hours,gain,balance,shop,day,price\n");
    for (int i = 0; i < rows; i++) {
      Object[] row = {
        18.0 + random.nextInt(60),
        Math.rint(40 + 6 * random.nextGaussian()),
        random.nextInt(5) > 0 ? 0 : StrictMath.exp(7 + random.nextGaussian()),
        500 * random.nextGaussian(),
        random.nextBoolean() ? "north" : "south",
        LocalDate.of(2024, 1, 1).plusDays(random.nextInt(700)),
        100 + 20 * random.nextGaussian()
      };
      change.accept(row);
      text.append(Stream.of(row).map(String::valueOf).collect(Collectors.joining(",")))
          .append('\n');
    }
    return Files.writeString(Files.createTempFile(folder, "rows", ".csv"), text);
  }
}
