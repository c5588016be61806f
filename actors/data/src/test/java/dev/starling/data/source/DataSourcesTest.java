package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataSourcesTest {
  private static final long SEED = 7;

  @ParameterizedTest
  @CsvSource({
    "t.csv?embed=yes, t.csv",
    "t.csv?embed=yes&by=a, t.csv?by=a",
    "t.csv?target=y&embed=yes, t.csv?target=y",
    "t.csv?target=y&embed=yes&by=a, t.csv?target=y&by=a",
    "t.csv?embed=no, t.csv?embed=no",
    "parts/embed=yes, parts/embed=yes"
  })
  void shouldLeaveTheOptionOfTabularOutOfADisplayName(String spec, String shown) {
    assertThat(SourceSpec.displayName(spec)).isEqualTo(shown);
  }

  @Test
  void shouldOpenFashionMiniWithItsOwnTestSet() {
    DataSplit split = DataSources.open("fashion-mini", SEED);

    requireParts(split, 5_400, 600, 1_000, 196, 10);
    requireSpan(split.train(), 0, 1);
  }

  @Test
  void shouldNormalizePixelsAndTrainOnAllImages() {
    DataSplit split = DataSources.open("fashion-mini?mean=0.5&std=0.5&validation=none", SEED);

    requireParts(split, 6_000, 1_000, 1_000, 196, 10);
    requireSpan(split.train(), -1, 1);
    requireSpan(split.test(), -1, 1);
    assertThat(split.schema().scales().get(0).apply(255)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"digits", "synthetic:sine", "t.csv", "t.svm"})
  void shouldScoreTrainingRowsAndKeepTheTestSetWithoutAValidationSet(
      String name, @TempDir Path folder) throws IOException {
    Files.write(
        folder.resolve("t.csv"),
        IntStream.range(0, 100).mapToObj(row -> row * 37 % 101 + ".5," + row % 2).toList());
    Files.write(
        folder.resolve("t.svm"),
        IntStream.range(0, 100)
            .mapToObj(row -> row % 2 + " " + (1 + row % 30) + ":" + (row + 1))
            .toList());
    String source = name.startsWith("t.") ? folder.resolve(name).toString() : name;
    DataSplit usual = DataSources.open(source, SEED);

    DataSplit all = DataSources.open(source + "?validation=none", SEED);

    int freed = name.startsWith("synthetic") ? 0 : usual.validation().size();
    assertThat(all.train().size()).isEqualTo(usual.train().size() + freed);
    assertThat(all.test().size()).isEqualTo(usual.test().size());
    assertThat(all.validation().size()).isEqualTo(Math.min(1_000, all.train().size()));
    assertThat(all.notes()).last().asString().startsWith("no validation set");
  }

  @Test
  void shouldOpenDigitsCutInThreeParts() {
    DataSplit split = DataSources.open("digits", SEED);

    requireParts(split, 1_258, 180, 359, 64, 10);
    requireSpan(split.train(), 0, 1);
  }

  // The class distribution of the test set of UCI's "Optical Recognition of Handwritten Digits",
  // as
  // its description lists it.
  @Test
  void shouldHoldEveryDigitOfTheOriginal() {
    DataSplit split = DataSources.open("digits", SEED);
    int[] counts = new int[10];
    for (DataSet part : new DataSet[] {split.train(), split.validation(), split.test()}) {
      for (int row = 0; row < part.size(); row++) {
        counts[(int) part.target(row)]++;
      }
    }

    assertThat(counts).containsExactly(178, 182, 177, 183, 181, 182, 181, 179, 174, 180);
  }

  @ParameterizedTest
  @ValueSource(strings = {"digits", "fashion-mini", "synthetic:linear", "synthetic:sine"})
  void shouldFollowTheSeed(String spec) {
    float[] first = DataSources.open(spec, SEED).train().featureArray();

    assertThat(DataSources.open(spec, SEED).train().featureArray()).isEqualTo(first);
    assertThat(DataSources.open(spec, SEED + 1).train().featureArray()).isNotEqualTo(first);
  }

  @Test
  void shouldKeepTheTestSetOfStandardDataWhateverTheSeed() {
    assertThat(DataSources.open("fashion-mini", SEED).test().featureArray())
        .isEqualTo(DataSources.open("fashion-mini", SEED + 1).test().featureArray());
  }

  @ParameterizedTest
  @CsvSource({
    "fashon-mini, unknown data 'fashon-mini' (did you mean fashion-mini?): no such file or "
        + "built-in data set; known: fashion-mini",
    "digit, unknown data 'digit' (did you mean digits?): no such file or built-in data set;"
        + " known: fashion-mini",
    "cvs:a.csv, unknown data 'cvs:a.csv' (did you mean csv?): no such file or built-in data"
        + " set; known: fashion-mini",
    "dir/prices.csv, unknown data 'dir/prices.csv': no such file or built-in data set; known: ",
    "cifar-10, unknown data 'cifar-10': no such file or built-in data set; known: ",
    "synthetic:sin, unknown synthetic data 'sin' (did you mean sine?); known: linear",
    "digits:2, data 'digits:2': a bundled data set takes no argument",
    "digits?x=1, 'data ''digits?x=1'': unknown option ''x''; known: mean, std'",
    "csv:, data 'csv:' names no file or folder after 'csv:'",
    "csv:f?tagret=y, data 'csv:f?tagret=y': unknown option 'tagret' (did you mean target?)",
    "csv:f?target=y&&x=1, data 'csv:f?target=y&&x=1': '' is not an option",
    "csv:no/such.csv, no/such.csv does not exist",
    "libsvm:no/such.svm, no/such.svm does not exist",
    "idx:no/such, no/such is not a folder",
  })
  void shouldSayWhatIsWrongWithAName(String spec, String message) {
    // The reader of a file checks its options before it opens the file.
    assertThatThrownBy(() -> DataSources.open(spec, SEED))
        .isInstanceOf(DataException.class)
        .hasMessageStartingWith(message.strip())
        .message()
        .doesNotContain("\n");
  }

  @Test
  void shouldDetectFileTypesByTheirContent(@TempDir Path folder) throws IOException {
    Path table = Files.writeString(folder.resolve("a"), "1.5,x\n2.5,y\n".repeat(5));
    Path sparse = Files.writeString(folder.resolve("b"), "1 1:2\n-1 3:1\n".repeat(5));
    Path workbook = Files.writeString(folder.resolve("c.csv"), "PK\003\004 and so on");

    assertThat(DataSources.open(table.toString(), SEED).schema().target().classes())
        .containsExactly("x", "y");
    assertThat(DataSources.open(sparse.toString(), SEED).train().features()).isEqualTo(3);
    assertThatThrownBy(() -> DataSources.open(workbook.toString(), SEED))
        .hasMessage(workbook + " is a workbook or an archive: export the sheet as CSV");
    Path empty = Files.createDirectory(folder.resolve("empty"));
    assertThatThrownBy(() -> DataSources.open("csv:" + empty, SEED))
        .hasMessage(empty + " is a folder; expected a file");
    assertThatThrownBy(() -> DataSources.open(empty.toString(), SEED))
        .hasMessageStartingWith(empty + " lacks train-images-idx3-ubyte");
  }

  @Test
  void shouldListEveryNameThatItKnows() {
    assertThat(DataSources.describe()).startsWith("fashion-mini", "digits", "fashion-mnist");
    for (String name : DataSources.describe()) {
      String spec = name.replace("DIR", "/no").replace("FILE", "/no");
      if (spec.equals("/no")) {
        continue; // looked for among the names, too
      }
      if (spec.startsWith("fashion-mnist")) {
        continue; // may or may not be installed
      }
      try {
        DataSources.open(spec, SEED);
      } catch (DataException e) {
        assertThat(e).message().startsWith("/no");
      }
    }
  }

  private static void requireParts(
      DataSplit split, int train, int validation, int test, int features, int classes) {
    assertThat(split.train().size()).isEqualTo(train);
    assertThat(split.validation().size()).isEqualTo(validation);
    assertThat(split.test().size()).isEqualTo(test);
    assertThat(split.train().features()).isEqualTo(features);
    assertThat(split.train().classes()).isEqualTo(classes);
  }

  private static void requireSpan(DataSet data, float min, float max) {
    float[] sorted = data.featureArray().clone();
    Arrays.sort(sorted);
    assertThat(sorted[0]).isEqualTo(min);
    assertThat(sorted[sorted.length - 1]).isEqualTo(max);
  }
}
