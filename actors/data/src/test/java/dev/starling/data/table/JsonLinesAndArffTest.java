package dev.starling.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.source.ReadSamples;
import dev.starling.random.RandomStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonLinesAndArffTest {
  private static final String JSON =
      """
      {"size": {"height": 6.5}, "rgb": [7, 2], "kind": "oak"}
      {"kind": "elm", "rgb": [3, 4], "size": {"height": null}}

      {"size": {"height": 1.5}, "rgb": [5, NaN], "kind": "oak", "age": 9}
      {"size": {"height": 2.5}, "rgb": [1, 8], "kind": "elm", "age": 4}
      """;

  private static final String ARFF =
      """
      % Trees, "measured", in 2024
      @RELATION 'some trees'
      @attribute 'height in m' REAL
      @attribute width numeric % at the base
      @attribute kind{elm, 'red oak'}
      @data
      6.5, 2, 'red oak'
      ?,3,elm
      {0 1.5, 2 "red oak"}
      {1 4}
      """;

  @Test
  void shouldReadJsonLinesByKeyInAnyOrder() {
    ReadSamples read = ReadSamples.ofTable(JSON, "");

    assertThat(read.names()).containsExactly("size.height", "rgb.0", "rgb.1", "age");
    assertThat(read.features().get(1)).containsExactly(Double.NaN, 3, 4, Double.NaN);
    assertThat(read.features().get(2)).containsExactly(1.5, 5, Double.NaN, 9);
    assertThat(read.decodedTargets()).containsExactly("oak", "elm", "oak", "elm");
  }

  @ParameterizedTest
  @CsvSource({"yyyyMMdd, 20240403", "dd/MM/yyyy, 03/04/2024", "MM/dd/yy HH, 04/03/24 00"})
  void shouldReadArffDatesInTheirDeclaredFormat(String format, String date) {
    String header =
        "@relation r\n@attribute day date '%s'\n@attribute y {a,b}\n@data\n".formatted(format);

    ReadSamples read = ReadSamples.ofTable(header + "'%s',a\n?,b\n".formatted(date), "");

    assertThat(read.features().get(0))
        .containsExactly((double) Instant.parse("2024-04-03T00:00:00Z").getEpochSecond());
    assertThatThrownBy(() -> ReadSamples.ofTable(header + "'%sx',a\n".formatted(date), ""))
        .hasMessageContainingAll("row 5", "@attribute does not allow");
  }

  @Test
  void shouldReadDenseAndSparseArff() {
    ReadSamples read = ReadSamples.ofTable(ARFF, "");

    assertThat(read.names()).containsExactly("height in m", "width");
    assertThat(read.features())
        .containsExactly(new double[][] {{6.5, 2}, {Double.NaN, 3}, {1.5, 0}, {0, 4}});
    assertThat(read.decodedTargets()).containsExactly("red oak", "elm", "red oak", "elm");
  }

  @Test
  void shouldClassifyWhenTheTargetOfArffIsNominal() {
    String arff = "@relation r\n@attribute x real\n@attribute y {1,2,3}\n@data\n.5,1\n.7,2\n.1,3";

    assertThat(ReadSamples.ofTable(arff, "").classes()).containsExactly("1", "2", "3");
  }

  @Test
  void shouldEncodeANominalAttributeOfDigitsOneHot() {
    String arff =
        "@relation r\n@attribute x {1,5,9}\n@attribute y real\n@data\n"
            + "9,.1\n1,.2\n5,.3\n".repeat(9);

    assertThat(ReadSamples.ofTable(arff, "").schema().columns().get(0).categories())
        .containsExactly("1", "5", "9");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"kind": secret}                  | row 6 is not valid JSON
          {"kind": "secret"                 | row 6 is not valid JSON
          {"secret": 1, "secret": 2}        | row 6 is not valid JSON
          ["secret"]                        | row 6 is not a JSON object
          {"secret.a":1, "secret":{"a":2}}  | row 6 has two values for one column
          1,2,secret                        | row 11 has a value that its @attribute does not allow
          secret,2,elm                      | row 11 has a value that its @attribute does not allow
          1,2                               | row 11 has fewer values
          1,2,elm,secret                    | row 11 has more values
          1,,elm                            | row 11 lacks a value
          1,2,'secret                       | row 11 opens a quote
          1,2,elm,{5}                       | row 11 has an instance weight
          {1 2, 0 3}                        | row 11 has an index that does not ascend
          """)
  void shouldRefuseABrokenRowWithoutSharingItsContent(String row, String cause) {
    String text = (cause.startsWith("row 6") ? JSON : ARFF) + row;

    assertThatThrownBy(() -> ReadSamples.ofTable(text, ""))
        .hasMessageStartingWith("f: " + cause)
        .satisfies(error ->
            assertThat(ShareableText.of(error).orElseThrow())
                .startsWith(cause)
                .doesNotContain("secret"));
  }

  @Test
  void shouldNameAJsonDocument() {
    assertThatThrownBy(() -> ReadSamples.ofTable("{\"x\": [[1], [2]],\n \"y\": [0, 1]}", ""))
        .hasMessageStartingWith("f is a JSON document without one object per sample");
  }

  @Test
  void shouldReadBackRandomLabelsThatArffHasToEscape() {
    String alphabet = "ab,{}%'\"\\ @";
    for (int seed = 0; seed < 300; seed++) {
      RandomStream random = RandomStream.named(seed, "labels", 0);
      List<String> labels = new ArrayList<>();
      List<String> quoted = new ArrayList<>();
      for (String first : List.of("x", "y")) {
        StringBuilder label = new StringBuilder(first);
        for (int i = random.nextInt(8); i > 0; i--) {
          label.append(alphabet.charAt(random.nextInt(alphabet.length())));
        }
        labels.add(label + "z");
        quoted.add("'" + label.toString().replace("\\", "\\\\").replace("'", "\\'") + "z'");
      }
      String arff =
          "@relation r\n@attribute x real\n@attribute y {%s}\n@data\n.5,%s\n{0 .7,1 %s}\n"
              .formatted(String.join(",", quoted), quoted.get(0), quoted.get(1));

      assertThat(ReadSamples.ofTable(arff, "").decodedTargets())
          .as("seed %d", seed)
          .isEqualTo(labels);
    }
  }

  @ParameterizedTest(name = "{index}")
  @ValueSource(
      strings = {JSON, ARFF, "a,b,c\n-,cm,kg\nx,1,2\ny,3,4\na,b,c\n\"x\",5,6\nTotal,9,12\n"})
  void shouldAnswerAnyMutationWithSamplesOrADataException(String valid) {
    String alphabet = "{}[],:'\"\\%@? \t\n\r019.-e\uFFFF";
    for (int seed = 0; seed < 500; seed++) {
      RandomStream random = RandomStream.named(seed, "mutations", 0);
      StringBuilder text = new StringBuilder(valid);
      for (int i = random.nextInt(4); i >= 0; i--) {
        int at = random.nextInt(text.length());
        char c = alphabet.charAt(random.nextInt(alphabet.length()));
        text.replace(at, at + random.nextInt(3), random.nextInt(3) == 0 ? "" : "" + c);
      }
      try {
        assertThat(ReadSamples.ofTable(text.toString(), "").targets())
            .as("seed %d", seed)
            .hasSizeLessThanOrEqualTo((int) text.toString().lines().count());
      } catch (DataException refused) {
        assertThat(refused.getMessage()).as("seed %d", seed).startsWith("f");
      } catch (RuntimeException bug) {
        throw new AssertionError("seed " + seed, bug);
      }
    }
  }
}
