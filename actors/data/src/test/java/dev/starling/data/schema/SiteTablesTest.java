package dev.starling.data.schema;

import static dev.starling.data.schema.Clinics.change;
import static dev.starling.data.schema.Clinics.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.data.ShareableText;
import dev.starling.data.source.DataSources;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteTablesTest {
  @TempDir Path folder;

  private AgreedSchema schema;

  @BeforeEach
  void declareSchema() throws IOException {
    schema = Clinics.draft(Clinics.site(folder, table(1, 200)), "disease").schema();
  }

  private static SiteTables mapped(SiteTables site, Map<String, ?> section) {
    return SiteTables.in(site.trainFile().getParent(), SiteMapping.of(section));
  }

  @Test
  void shouldLetTheOwnersMappingChooseTheCodePageButNotASchema() throws IOException {
    List<List<String>> polish = table(1, 200);
    change(polish, "pain", cell -> cell.equals("dull") ? "tępy" : cell);
    SiteTables site = Clinics.site(folder, polish);
    AgreedSchema agreed = Clinics.draft(site, "disease").schema();
    DataSet expected = site.read(agreed).train();
    Files.writeString(
        site.trainFile(), Files.readString(site.trainFile()), Charset.forName("windows-1250"));

    SiteTables withMapping = mapped(site, Map.of("pain", Map.of("values", Map.of("tępy", "tępy"))));

    assertThat(withMapping.read(agreed).train().featureArray()).isEqualTo(expected.featureArray());
    assertThat(site.read(agreed).train().featureArray()).isNotEqualTo(expected.featureArray());
  }

  @Test
  void shouldReadAMappedTableAsTheOriginal() throws IOException {
    List<List<String>> original = table(0, 50);
    original.get(7).set(3, "");
    DataSet expected = Clinics.site(folder, original).read(schema).train();
    List<List<String>> own = table(0, 50);
    change(own, "age", Clinics::months);
    change(own, "pain", cell -> cell.equals("dull") ? "dumpf" : Clinics.capitalised(cell));
    change(own, "smoker", cell -> cell.equals("1") ? "ja" : "nein");
    change(own, "pulse", cell -> cell.replace('.', ','));
    change(own, "disease", Clinics::capitalised);
    own.get(7).set(3, "-9,0");
    own.get(0).set(0, "Alter");
    own.add(20, own.get(0));
    Path directory = Files.createDirectory(folder.resolve("own"));
    Files.write(
        directory.resolve("train.csv"), own.stream().map(row -> String.join(";", row)).toList());
    Files.copy(directory.resolve("train.csv"), directory.resolve("test.csv"));
    SiteMapping mapping =
        SiteMapping.of(
            Map.of(
                "age", Map.of("from", "Alter", "divide", 12),
                "pain", Map.of("lowercase", true, "values", Map.of("dumpf", "dull")),
                "smoker", Map.of("values", Map.of("ja", 1, "nein", 0)),
                "pulse", Map.of("missing", List.of(-9), "multiply", 2, "divide", 2),
                "disease", Map.of("lowercase", true)));

    SiteData data = SiteTables.in(directory, mapping).read(schema);

    assertThat(data.warnings()).isEmpty();
    assertThat(data.train().featureArray()).isEqualTo(expected.featureArray());
    assertThat(data.test().orElseThrow().featureArray()).isEqualTo(expected.featureArray());
    for (int row = 0; row < expected.size(); row++) {
      assertThat(data.train().target(row)).isEqualTo(expected.target(row));
    }
  }

  @Test
  void shouldTreatAColumnThatOnlyTheHeaderHasAsEmpty() throws IOException {
    Path file = Files.writeString(folder.resolve("wide.csv"), "x,y,z\n0,1\n1,2\n2,3\n3,0\n");
    SiteTables site = new SiteTables(file, Optional.empty(), SiteMapping.NONE);

    assertThat(site.statistics("y", SiteColumns.of(name -> true, 1), Set.of()).features())
        .extracting(ColumnStatistics::name)
        .containsExactly("x");
    assertThat(site.statistics("z", SiteColumns.of(name -> true, 1), Set.of()).rows()).isZero();
  }

  @Test
  void shouldImputeAnAbsentColumnAndSayWhichTableLacksIt() throws IOException {
    List<List<String>> test = table(2, 10);
    test.forEach(row -> row.remove(0));
    SiteTables site = Clinics.site(folder, table(0, 50));
    Clinics.write(site.trainFile().resolveSibling("test.csv"), test);

    SiteData data = mapped(site, Map.of()).read(schema);

    assertThat(data.warnings())
        .containsExactly("column 'age' is absent from test.csv, and imputed");
    assertThat(data.test().orElseThrow().feature(3, 0)).isZero();
  }

  @Test
  void shouldEncodeARowWhateverTheOtherRowsHold() throws IOException {
    List<List<String>> table = table(0, 50);
    table.get(5).set(0, "");
    float[] before = Clinics.site(folder, table).read(schema).train().featureArray();
    table.set(50, List.of("1e9", "", "other", "-7", "no"));

    float[] after = Clinics.site(folder, table).read(schema).train().featureArray();

    int others = 49 * schema.data().features();
    assertThat(Arrays.copyOf(after, others)).isEqualTo(Arrays.copyOf(before, others));
  }

  @Test
  void shouldEncodeSharedDataByADeclaredSchema() throws IOException {
    Path file = Files.writeString(folder.resolve("schema.json"), SchemaJson.write(schema));
    String source = Clinics.site(folder, table(0, 50)).trainFile() + "?schema=" + file;

    assertThat(DataSources.open(source, 1).schema()).isEqualTo(schema.data());
    assertThatThrownBy(() -> DataSources.open(source + "&without=age", 1))
        .hasMessageContaining("without has no effect with a schema");
  }

  @Test
  void shouldWithholdMomentsThatWouldGiveAwayAFewRows() throws IOException {
    List<List<String>> table = change(table(0, 50), "pulse", cell -> "0");
    table.get(9).set(3, "77.5");
    int[] row = {0};
    change(table, "age", cell -> row[0]++ < 4 ? cell : "");

    List<ColumnStatistics> columns = Clinics.statistics(Clinics.site(folder, table)).features();

    assertThat(columns.get(0).mean()).isNull();
    assertThat(columns.get(0).missing()).isEqualTo(46);
    assertThat(columns.get(1).mean()).isNotNull();
    assertThat(columns.get(3).mean()).isNull();
  }

  @Test
  void shouldReleaseOnlyTheSelectedColumns() throws IOException {
    SiteTables site = Clinics.site(folder, table(0, 50));

    assertThat(site.statistics("disease", SiteColumns.of("age"::equals, 5), Set.of()).toJson())
        .contains("age")
        .doesNotContain("pulse", "pain");
  }

  @Test
  void shouldLetNoPlantedMarkerTravel() throws IOException {
    int errors = 0;
    for (String marker : List.of("MARKER", "\"MARKER", "1,MARKER", "7MARKER", "MAR\"KER\"MARKER")) {
      for (int row : new int[] {1, 2, 60, 120}) {
        for (int column = 0; column < Clinics.HEADER.size(); column++) {
          List<List<String>> table = table(0, 120);
          table.get(row).set(column, marker);
          SiteTables site = Clinics.site(folder, table);
          SiteTables asTest =
              new SiteTables(
                  Clinics.site(folder, table(0, 20)).trainFile(),
                  Optional.of(site.trainFile()),
                  SiteMapping.NONE);
          for (Supplier<Object> release :
              List.<Supplier<Object>>of(
                  () -> Clinics.statistics(site).toJson(),
                  () -> site.read(schema).warnings(),
                  () -> asTest.read(schema).warnings())) {
            String sent;
            try {
              sent = release.get().toString();
            } catch (DataException error) {
              sent = ShareableText.of(error).orElseThrow();
              errors++;
            }
            assertThat(sent).doesNotContain("MARKER", folder.toString());
          }
        }
      }
    }
    assertThat(errors).isGreaterThan(200);
  }

  @Test
  void shouldNameNoColumnOfTheSiteInAnError() throws IOException {
    List<List<String>> table = table(0, 50);
    table.get(0).set(4, "diseaseMARKER");
    SiteTables site = Clinics.site(folder, table);

    for (SiteTables each : List.of(site, mapped(site, Map.of("age", Map.of("from", "MARKER"))))) {
      assertThatThrownBy(() -> each.read(schema))
          .hasMessageContaining("MARKER")
          .satisfies(error ->
              assertThat(ShareableText.of(error).orElseThrow())
                  .startsWith("train.csv: ")
                  .doesNotContain("MARKER"));
    }
  }

  @Test
  void shouldNotTakeAFirstSampleForTheHeader() throws IOException {
    List<List<String>> table = table(0, 50);
    table.remove(0);
    SiteTables site = Clinics.site(folder, table);

    assertThatThrownBy(
            () -> site.statistics(table.get(0).get(4), SiteColumns.of(name -> true, 5), Set.of()))
        .hasMessageContaining("has no header");
    assertThatThrownBy(() -> site.read(schema)).hasMessageContaining("none of the schema's");
  }

  @Test
  void shouldRefuseCapitalisedLabelsAndEmptyTables() throws IOException {
    SiteTables site = Clinics.site(folder, change(table(0, 50), "disease", Clinics::capitalised));
    SiteTables empty = Clinics.site(folder, table(0, 0));

    assertThatThrownBy(() -> site.read(schema)).hasMessageContaining("upper and lower case");
    assertThatThrownBy(() -> empty.read(schema)).hasMessageContaining("no sample");
    assertThat(Clinics.site(folder, table(0, 1)).read(schema).train().size()).isEqualTo(1);
  }

  @Test
  void shouldNameTheWrongKeyOfAMapping() {
    Map.<Map<String, ?>, String>of(
            Map.of("age", "Alter"), "mapping.age must be a section",
            Map.of("age", Map.of("divid", 12)), "unknown key 'divid'",
            Map.of("age", Map.of("divide", 0)), "mapping.age.divide must not be 0",
            Map.of("age", Map.of("add", "x")), "mapping.age.add must be a number",
            Map.of("a", Map.of("from", "b"), "b", Map.of()), "maps 'b' a second time")
        .forEach((section, text) ->
            assertThatThrownBy(() -> SiteMapping.of(section)).hasMessageContaining(text));
  }
}
