package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RelatedRowsTest {
  private static final long SEED = 3;
  private static final int ROWS = 1200;
  private static final int PERSONS = 200;

  @TempDir Path folder;

  @BeforeAll
  static void printSeed() {
    System.out.println("seed " + SEED);
  }

  @ParameterizedTest
  @CsvSource({"patient_id,P,''", "patient_id,'',''", "who,P,''", "patient,P,?without=patient"})
  void shouldHoldOutWholePersons(String column, String prefix, String options) throws IOException {
    DataSplit data = open(visits("v.csv", column, prefix, 0) + options);

    assertThat(keepsTogether(data, PERSONS)).isTrue();
    assertThat(columns(data)).containsExactly("x");
    assertThat(data.notes()).anyMatch(note -> note.contains("'" + column + "' are held out"));
  }

  @Test
  void shouldSplitAtRandomOnRequestAsStoredRunsDid() throws IOException {
    Path file = visits("v.csv", "patient", "P", 0);
    DataSplit random = open(file + "?holdout-by=none");

    assertThat(keepsTogether(random, PERSONS)).isFalse();
    assertThat(columns(random)).contains("patient");
    assertThat(open(file + "?reading=7").setOfRow()).isEqualTo(random.setOfRow());
  }

  @ParameterizedTest
  @CsvSource({"airline,200", "airline_id,20"})
  void shouldKeepAnOrdinaryCategory(String column, int values) throws IOException {
    Path file =
        write(
            "f.csv",
            column + ",x,y",
            i -> "A" + i % values + "," + noise(i) + "," + (noise(-1 - i) + noise(i % values)));

    assertThat(open(file.toString()).setOfRow())
        .isEqualTo(open(file + "?holdout-by=none").setOfRow());
  }

  @Test
  void shouldTakeASubjectForAPersonOnlyIfItsValuesAreCodes() throws IOException {
    List<String> subjects =
        List.of(
            "Art Biology Chemistry Drama English French German History Latin Maths Music Physics"
                .split(" "));
    Path school =
        write(
            "s.csv",
            "Subject,x,y",
            i -> subjects.get(i % 12) + "," + noise(i) + "," + noise(-1 - i));

    assertThat(columns(open(school.toString()))).contains("Subject");
    assertThat(columns(open(visits("v.csv", "subject", "S", 0).toString()))).containsExactly("x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"categorical=patient", "keep=patient", "categorical=1"})
  void shouldKeepAnIdentifierThatTheUserAsksFor(String option) throws IOException {
    DataSplit data = open(visits("v.csv", "patient", "P", 0) + "?" + option);

    assertThat(columns(data)).contains("patient");
    assertThat(keepsTogether(data, PERSONS)).isTrue();
  }

  @Test
  void shouldValidateOnNewPersonsOnlyIfTheTestFileHasThem() throws IOException {
    Path file = visits("v.csv", "patient", "P", 0);

    assertThat(
            keepsTogether(
                open(file + "?test=" + visits("new.csv", "patient", "P", PERSONS)), PERSONS))
        .isTrue();
    assertThat(columns(open(file + "?test=" + visits("same.csv", "patient", "P", 0))))
        .contains("patient");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void shouldHoldOutTheLatestDaysOfRandomWalks(int series) throws IOException {
    double[] prices = IntStream.range(0, series).mapToDouble(i -> 100.0 * i).toArray();
    Path file =
        write(
            "p.csv",
            "date,share,price",
            i -> day(i / series) + ",s" + i % series + "," + (prices[i % series] += noise(i)));

    assertThat(open(file.toString()).setOfRow()).isSorted();
  }

  @Test
  void shouldSplitByADateThatTellsNothingOnlyIfTheTestFileIsLater() throws IOException {
    Path file = write("d.csv", "date,y", i -> day(i) + "," + noise(i));
    Path later = write("later.csv", "date,y", i -> day(ROWS + i) + "," + noise(i));

    for (String options : List.of("?scale=standard", "?test=" + file)) {
      assertThat(open(file + options).setOfRow())
          .isEqualTo(open(file + options + "&holdout-by=none").setOfRow());
    }
    assertThat(open(file + "?test=" + later).setOfRow()).isSorted();
  }

  @ParameterizedTest
  @ValueSource(doubles = {-0.5, 0.5})
  void shouldNotSplitByADateThatOnlyOneClassHas(double limit) throws IOException {
    Path file =
        write("c.csv", "left,x,y", i -> noise(i) > limit ? day(i) + ",1,yes" : "," + i % 2 + ",no");

    assertThat(open(file.toString()).setOfRow())
        .isEqualTo(open(file + "?holdout-by=none").setOfRow());
  }

  @Test
  void shouldHoldOutWholePersonsIfRowsWithoutOneAreDropped() throws IOException {
    Path file =
        write(
            "m.csv",
            "patient,x,y",
            i -> (i % PERSONS == 0 ? "" : "P" + i % PERSONS) + "," + noise(i) + "," + noise(-i));
    DataSplit data = open(file + "?missing=drop");

    assertThat(data.train().size() + data.validation().size() + data.test().size())
        .isEqualTo(data.setOfRow().length);
    assertThat(keepsTogether(data, PERSONS - 1)).isTrue();
  }

  @Test
  void shouldTrainOnTheNewVisitsOfPersonsThatAStartModelKnows() throws IOException {
    Path file = visits("v.csv", "who", "P", 0);
    DataSplit first = open(file.toString());
    byte[] given = first.setOfRow().clone();
    Arrays.fill(given, ROWS / 2, ROWS, StratifiedHoldOut.OPEN);

    assertThat(
            DataSources.open(DataSource.parse(file.toString()), SEED + 1, first.schema(), given)
                .setOfRow())
        .isEqualTo(first.setOfRow());
  }

  private static boolean keepsTogether(DataSplit data, int period) {
    byte[] sets = data.setOfRow();
    return IntStream.range(period, sets.length).allMatch(row -> sets[row] == sets[row - period]);
  }

  private static List<String> columns(DataSplit data) {
    return data.schema().columns().stream().map(FeatureColumn::name).toList();
  }

  private static DataSplit open(String source) {
    return DataSources.open(source, SEED);
  }

  private static double noise(int index) {
    return RandomStream.named(SEED, "noise", index).nextGaussian();
  }

  private static LocalDate day(int number) {
    return LocalDate.ofEpochDay(15_000 + number);
  }

  private Path visits(String name, String column, String prefix, int first) throws IOException {
    return write(
        name,
        column + ",x,ill",
        i ->
            prefix
                + (first + i % PERSONS)
                + ","
                + noise(i)
                + (noise(-1 - i % PERSONS) > 0 ? ",yes" : ",no"));
  }

  private Path write(String name, String header, IntFunction<String> row) throws IOException {
    return Files.writeString(
        folder.resolve(name),
        IntStream.range(0, ROWS)
            .mapToObj(row)
            .collect(Collectors.joining("\n", header + "\n", "\n")));
  }
}
