package dev.starling.data.libsvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.source.DataSource;
import dev.starling.data.source.DataSources;
import dev.starling.data.source.ReadSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibsvmSamplesTest {

  @Test
  void shouldFillAbsentFeaturesWithZero() {
    ReadSamples data =
        read("+1 1:0.5 3:2\n\n-1 # nothing but a label\n+1 2:1 # more\n-1 3:7\n", "");

    assertThat(data.features())
        .containsExactly(
            new double[] {0.5, 0, 2},
            new double[] {0, 0, 0},
            new double[] {0, 1, 0},
            new double[] {0, 0, 7});
    assertThat(data.decodedTargets()).containsExactly("1", "-1", "1", "-1");
  }

  @Test
  void shouldReadRealTargets() {
    assertThat(read("1.5 1:1\n2.5 1:2\n", "").decodedTargets()).containsExactly(1.5, 2.5);
  }

  @Test
  void shouldCountFromZeroWhereTheFileDoes() {
    assertThat(read("1 0:5 2:1\n0 1:2\n1 1:3\n0 0:2\n", "").names()).containsExactly("0", "1", "2");
    assertThat(read("1 1:5 2:1\n0 1:2\n1 1:3\n0 1:2\n", "").names()).containsExactly("1", "2");
  }

  @Test
  void shouldPassOverTheQueriesOfRankingSets() {
    assertThat(read("2 qid:1 1:5\n1 qid:1 1:2\n2 qid:2 1:3\n1 qid:2 1:2\n", "").names())
        .containsExactly("1");
  }

  @Test
  void shouldHaveAsManyFeaturesAsItIsTold() {
    assertThat(read("1.5 1:1\n2.5 1:2\n", "?features=4").names()).hasSize(4);
    assertThatThrownBy(() -> read("1.5 1:1\n2.5 7:2\n", "?features=4"))
        .hasMessage("data 'libsvm:f?features=4': features=4, but the file contains feature 7");
  }

  @Test
  void shouldReadOtherSamplesAsTheModelKnowsThem(@TempDir Path folder) throws IOException {
    Path first =
        Files.writeString(folder.resolve("a"), "1 1:1 2:3\n-1 1:3\n1 1:1\n-1 2:2\n".repeat(5));
    Path second = Files.writeString(folder.resolve("b"), "-1 1:1 9:5\n-1 1:3\n");
    DataSchema schema = DataSources.open(first.toString(), 7).schema();

    DataSet other = DataSources.readAll(DataSource.parse(second.toString()), schema, warning -> {});

    assertThat(other.features()).isEqualTo(2);
    assertThat(other.classes()).isEqualTo(2);
    assertThat(other.target(0)).isZero();
    assertThat(other.featureArray()[0]).isEqualTo(schema.scales().get(0).apply(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 2:1 1:3        |            | f: row 1 has the index 1 after 2; indices must be in ascending order
          1 x:1            |            | f: row 1 contains 'x:1'; expected index:value
          1 5              |            | f: row 1 contains '5'; expected index:value
          1 4:nan          |            | f: row 1, feature 4 contains 'nan'; expected a finite number
          1 1:1\\n9 1:1     | ?classes=3 | f: row 2 has the label 9; labels must be between 0 and 2
          '# nothing'      |            | f is empty; at least one sample is needed
          """)
  void shouldNameTheRowThatIsWrong(String text, String options, String message) {
    assertThatThrownBy(() -> read(text.replace("\\n", "\n"), options == null ? "" : options))
        .isInstanceOf(DataException.class)
        .hasMessage(message);
  }

  private static ReadSamples read(String text, String options) {
    return ReadSamples.ofLibsvm(text, options);
  }
}
