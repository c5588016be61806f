package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.schema.SchemaJson;
import dev.starling.ops.process.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchemaCommandTest {
  @TempDir private Path folder;

  private String table;
  private Path schema;

  @BeforeEach
  void writeSchema() throws IOException {
    table = site("first", "age", 1, "dull").resolve("train.csv").toString();
    schema = folder.resolve("schema.json");
    Capture written = Capture.of("schema", table, "--out", schema.toString());
    assertThat(written.exit()).as(written.err()).isEqualTo(ExitCode.OK);
  }

  private Path site(String name, String age, int perYear, String pain) throws IOException {
    StringBuilder text = new StringBuilder(age + ",pain,ill\n");
    for (int row = 0; row < 60; row++) {
      text.append((31 + row * 7 % 38) * perYear).append(',').append(row % 3 == 0 ? pain : "none");
      text.append(row % 2 == 0 ? ",yes\n" : ",no\n");
    }
    Path directory = Files.createDirectory(folder.resolve(name));
    Files.writeString(directory.resolve("train.csv"), text);
    return directory;
  }

  @Test
  void shouldPrintOnlyTheSchemaOnStandardOutput() {
    Capture printed = Capture.of("schema", table);

    assertThat(schema).hasContent(printed.out());
    assertThat(printed.out()).contains("{\"name\": \"age\", \"range\": [30, 70]}");
    assertThat(printed.err()).contains("column 'ill' is the target");
  }

  @Test
  void shouldWarnUntilTheSiteMapsItsUnitsAndSpellings() throws IOException {
    Path site = site("second", "age", 12, "Dull");

    assertThat(Capture.of("schema", site.toString(), "--check", schema.toString()).out())
        .contains("column 'age' is mostly outside", "column 'pain' has categories", "2 warnings");
    Files.writeString(
        site.resolve("site.conf"), "mapping { age.divide = 12, pain.lowercase = true }");
    assertThat(Capture.of("schema", site.toString(), "--check", schema.toString()).out())
        .contains("60 training rows, 0 test rows, no warning");
  }

  @Test
  void shouldLeaveOutColumnsThatTheSiteDoesNotOffer() throws IOException {
    Path site = site("second", "secret", 1, "dull");
    Files.writeString(site.resolve("site.conf"), "columns = [pain]");

    assertThat(Capture.of("schema", site.toString()).out())
        .contains("pain")
        .doesNotContain("secret");
  }

  @Test
  void shouldTrainByTheSchemaAndSaveItWithTheModel() {
    Path out = folder.resolve("run");

    Capture run =
        Capture.of(
            "simulate",
            "--data",
            table,
            "--schema",
            schema.toString(),
            "--updates",
            "5",
            "--no-bounds",
            "--set",
            "output.report=false",
            "--out",
            out.toString());

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(SchemaJson.read(out.resolve("model.json")).data())
        .isEqualTo(SchemaJson.read(schema).data());
    assertThat(Capture.of("evaluate", out.toString()).err()).isEmpty();
  }

  @Test
  void shouldRefuseBadInputInOneLine() {
    assertRefused(
        ExitCode.USAGE, "may hold edits", table, "--target", "ill", "--out", schema.toString());
    assertRefused(
        ExitCode.USAGE, "remove the other", table, "--check", schema.toString(), "--target", "ill");
    assertRefused(ExitCode.USAGE, "at least 1", table, "--min-rows", "0");
    assertRefused(ExitCode.DATA, "did you mean", table, "--without", "pains");
    assertRefused(ExitCode.DATA, "lacks the target column 'sick'", table, "--target", "sick");
    assertRefused(
        ExitCode.DATA, "fewer than two classes", table, "--target", "ill", "--min-rows", "31");
    assertRefused(ExitCode.DATA, "not valid JSON", table, "--check", table);
    assertRefused(ExitCode.DATA, "train.csv", folder.toString());
  }

  private static void assertRefused(ExitCode code, String reason, String... arguments) {
    String[] words = new String[arguments.length + 1];
    words[0] = "schema";
    System.arraycopy(arguments, 0, words, 1, arguments.length);

    Capture refused = Capture.of(words);

    assertThat(refused.exit()).as(refused.err()).isEqualTo(code);
    assertThat(refused.err()).contains(reason).hasLineCount(1);
  }
}
