package dev.starling.data.schema;

import static dev.starling.data.schema.Clinics.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.Target;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.text.NumberText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaFileTest {
  private static final long SEED = 38;

  @TempDir Path folder;

  private String drafted(List<List<String>> table, String target) throws IOException {
    return SchemaJson.write(Clinics.draft(Clinics.site(folder, table), target).schema());
  }

  @Test
  void shouldWriteOneShortLinePerColumn() throws IOException {
    assertThat(drafted(table(0, 200), "disease"))
        .contains(
            "\n    {\"name\": \"smoker\", \"range\": [0, 1]},\n",
            "\n    {\"name\": \"pain\", \"words\": [\"dull\", \"none\", \"sharp\"]},\n",
            "\"target\": {\"name\": \"disease\", \"classes\": [\"no\", \"yes\"]}")
        .containsPattern("\"age\", \"range\": \\[\\d0, \\d0]");
  }

  @Test
  void shouldSayNothingOfExtremeValuesAndRareCategories() throws IOException {
    List<List<String>> one = table(0, 60);
    List<List<String>> other = table(0, 60);
    for (int row = 1; row < Clinics.MIN_ROWS; row++) {
      one.set(row, List.of("200", "0", "first", "-1", "maybe"));
      other.set(row, List.of("98765", "0", "second", "-4321.5", "unsure"));
    }

    assertThat(drafted(one, "disease")).isEqualTo(drafted(other, "disease"));
    assertThat(Clinics.draft(Clinics.site(folder, one), "disease").notes())
        .hasSize(2)
        .allMatch(note -> note.contains("rare values"));
  }

  @ParameterizedTest
  @CsvSource({"disease", "pulse"})
  void shouldReadWhatItWrites(String target) throws IOException {
    AgreedSchema schema = Clinics.draft(Clinics.site(folder, table(0, 200)), target).schema();

    assertThat(SchemaJson.read(SchemaJson.write(schema))).isEqualTo(schema);
  }

  @ParameterizedTest
  @CsvSource({"41, 68, 40, 70", "0, 1, 0, 1", "-0.013, 0.21, -0.05, 0.25", "237, 237, 200, 250"})
  void shouldRoundRangesOutwards(double low, double high, double from, double to) {
    assertThat(Range.around(low, high)).isEqualTo(new Range(from, to));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'name':'a'}|either 'range'",
        "{'name':'a','range':[1,1]}|the lower one first",
        "{'name':'a','range':[1]}|two numbers",
        "{'name':'a','rnage':[0,1]}|unknown key 'rnage'",
        "{'name':'a','range':[0,1],'words':['x']}|either 'range'",
        "{'name':'a','words':['x','x ']}|different texts",
        "{'name':'a','range':[0,1],'filling':'x'}|'filling' has a value of the wrong type",
        "{'name':'y','range':[0,1]}|occurs twice",
        "{'range':[0,1]}|need a 'name'",
        "{'name':'a',}|not valid JSON at line 1"
      })
  void shouldSayWhatIsWrongWithAnEntry(String entry, String reason) {
    String json = "{'features':[" + entry + "],'target':{'name':'y','classes':[0,1]}}";

    assertThatThrownBy(() -> SchemaJson.read(json.replace('\'', '"')))
        .isInstanceOf(DataException.class)
        .hasMessageContaining(reason);
  }

  @ParameterizedTest
  @CsvSource({"0", "3", "1000000000000"})
  void shouldRefuseAFormatThatItDoesNotKnow(String format) {
    assertThatThrownBy(() -> SchemaJson.read("{\"format\":" + format + "}"))
        .hasMessageContaining("format " + format + "; this version reads formats 1 to 2");
  }

  /** The name is what BigDecimal.valueOf gives for this label on JDK 17.0.15. */
  @Test
  void shouldFindALargeClassUnderTheNameThatJava17GaveIt() {
    String json =
        "{'features':[{'name':'a','range':[0,1]}],'target':{'name':'y','classes':['1','892195417222054530']}}";
    Target target = SchemaJson.read(json.replace('\'', '"')).data().target();
    Labels labels = Labels.known("f", "y", target, new NumberText(false));

    assertThat(labels.of("892195417222054531", 2)).isEqualTo(1);
    assertThatThrownBy(() -> labels.of("892195417222055531", 3)).isInstanceOf(DataException.class);
  }

  @Test
  void shouldReadOrRefuseDamagedSchemasAndStatistics() throws IOException {
    SiteTables site = Clinics.site(folder, table(0, 60));

    fuzz(drafted(table(0, 60), "pulse"), SchemaJson::read);
    fuzz(Clinics.statistics(site).toJson(), SiteStatistics::fromJson);
  }

  private static void fuzz(String valid, Consumer<String> reader) {
    List<String> values = List.of("null", "[]", "{}", "-1", "1e999", "\"\"", "[null]", "true");
    Matcher value =
        Pattern.compile("(?<=: ?)(\"[^\"]*\"|[-\\w.]+|\\[[^\\[]*?]|\\{[^{]*?})").matcher(valid);
    Random random = new Random(SEED);
    int refused = 0;
    for (int trial = 0; trial < 500; trial++) {
      String damaged =
          value.find(random.nextInt(valid.length()))
              ? valid.substring(0, value.start())
                  + values.get(random.nextInt(values.size()))
                  + valid.substring(value.end())
              : "null";
      try {
        reader.accept(damaged);
      } catch (DataException expected) {
        refused++;
      }
    }
    assertThat(refused).as("seed %d", SEED).isGreaterThan(250);
  }
}
