package dev.starling.data.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.ColumnMapping;
import dev.starling.data.parquet.ParquetFiles;
import dev.starling.data.table.RelatedRows;
import dev.starling.data.table.encoding.MappedCells;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The columns that a site keeps at home, and those by which its rows belong together. */
class SiteIdentifiersTest {
  private static final int ROWS = 600;
  private static final SiteColumns UNLISTED = SiteColumns.of(name -> true, 5);
  private static final SiteColumns LISTED = new SiteColumns(name -> true, name -> true, "", 5);

  @TempDir private Path folder;

  /** Writes a table with the columns x and ill after the given ones. */
  private Path table(String header, IntFunction<String> cellsOfRow) throws IOException {
    Stream<String> rows =
        IntStream.range(0, ROWS)
            .mapToObj(
                row -> cellsOfRow.apply(row) + "," + row % 7 + (row % 11 < 5 ? ",no" : ",yes"));
    return Files.write(
        Files.createTempFile(folder, "table", ".csv"),
        Stream.concat(Stream.of(header + ",x,ill"), rows).toList());
  }

  private SiteTables site(String header, IntFunction<String> cellsOfRow) throws IOException {
    return new SiteTables(table(header, cellsOfRow), Optional.empty(), SiteMapping.NONE);
  }

  private static SiteStatistics statistics(SiteTables site, SiteColumns columns) {
    return site.statistics("ill", columns, Set.of());
  }

  @ParameterizedTest
  @CsvSource({
    "town, t, 40, false, false",
    "town, t, 41, true, false",
    "weight, 1, 100, false, false",
    "ward_id, 1, 8, false, false",
    "device_id, 1, 100, true, false",
    "patient, p, 8, true, false",
    "patient, p, 20, true, true",
    "PatNr, 1, 20, true, true",
    "name, n, 7, true, false",
    "Last Name, n, 7, true, false",
    "patient_name, p, 20, true, true",
    "MRN, 1, 100, true, true",
    "subject, s, 20, true, false",
    "subject_name, s, 20, false, false",
    "patient_id, 1, 100, true, true"
  })
  void shouldWithholdAnIdentifierUnlessItIsAListedCategory(
      String name, String prefix, int values, boolean isWithheld, boolean isWithheldIfListed)
      throws IOException {
    SiteTables site = site(name, row -> prefix + row % values);
    SiteStatistics unlisted = statistics(site, UNLISTED);

    assertThat(unlisted.withheld().contains(name)).isEqualTo(isWithheld);
    assertThat(unlisted.features()).hasSize(isWithheld ? 1 : 2);
    assertThat(statistics(site, LISTED).withheld().contains(name)).isEqualTo(isWithheldIfListed);
    assertThat(Clinics.draft(site, "ill").schema().columnNames()).hasSize(isWithheld ? 1 : 2);
  }

  @Test
  void shouldCountPersonsBehindCategoriesAndMomentsAlsoIfTheirColumnIsNoFeature()
      throws IOException {
    SiteTables site =
        site("patient,job,dose", row -> row / 6 + (row < 24 ? ",pilot," + row : ",clerk,0"));

    List<ColumnStatistics> released =
        statistics(site, SiteColumns.of(Set.of("job", "dose")::contains, 5)).features();

    assertThat(released.get(0).categories()).containsOnlyKeys("clerk");
    assertThat(released.get(1).mean()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"p%d, false, 100", "p%d, true, 600", "%d.5, false, 600", "19%02d-01-01, false, 600"})
  void shouldCountAnUnlistedColumnOfRepeatingTextsAsPersons(
      String cell, boolean isListed, int persons) throws IOException {
    SiteTables site =
        site("reference,job", row -> cell.formatted(row / 6) + (row < 24 ? ",pilot" : ",clerk"));
    SiteColumns columns = isListed ? LISTED : UNLISTED;
    SiteStatistics released = statistics(site, columns);
    AgreedSchema schema = SchemaMerge.merge(Map.of("a", released, "b", released), "").schema();

    assertThat(released.toJson().contains("pilot")).isEqualTo(persons == ROWS);
    assertThat(Arrays.stream(site.read(schema, columns).groups().persons()).distinct())
        .hasSize(persons);
  }

  @ParameterizedTest
  @CsvSource({
    "patient_id, 2",
    "patient, 3",
    "patient_id, 7",
    "MRN, 9",
    "id, 7",
    "pseudonym, 7",
    "name, 7"
  })
  void shouldCountTheFewPersonsOfASmallSite(String name, int persons) throws IOException {
    SiteTables site = site(name + ",contact", row -> row % persons + ",Doe" + row % persons);

    assertThat(site.persons(UNLISTED)).isEqualTo(persons);
    assertThat(statistics(site, UNLISTED).toJson()).doesNotContain("Doe");
  }

  @ParameterizedTest
  @CsvSource({"diagnosis, 60", "id, 30", "visit_id, 70", "user_id, 12"})
  void shouldCountFewPersonsBesideAColumnWithMoreValues(String other, int values)
      throws IOException {
    for (String name : List.of("patient_id", other.equals("user_id") ? "patient" : "name")) {
      SiteTables site =
          site(
              other + "," + name + ",contact",
              row -> "v" + row % values + "," + row % 7 + ",Doe" + row % 7);

      assertThat(site.persons(UNLISTED)).isEqualTo(7);
      assertThat(statistics(site, UNLISTED).toJson()).doesNotContain("Doe");
    }
  }

  @Test
  void shouldCountTheFewPersonsOfAParquetTableAlsoIfTheirColumnIsNoFeature() throws IOException {
    ParquetFiles.write(
        folder.resolve("train.parquet"),
        "optional binary name (STRING); optional binary contact (STRING); optional int64 ill;",
        "{}",
        IntStream.range(0, ROWS)
            .mapToObj(row -> "p" + row % 7 + ",Doe" + row % 7 + "," + row % 2)
            .toList());
    SiteTables site = SiteTables.in(folder, SiteMapping.NONE);
    SiteColumns withoutName = SiteColumns.of("contact"::equals, 5);

    assertThat(site.persons(withoutName)).isEqualTo(7);
    assertThat(statistics(site, withoutName).toJson()).doesNotContain("Doe");
  }

  @ParameterizedTest
  @CsvSource({"1, M", "1.0, M", "2.00, F", "1.5, 1.5", "01, 01"})
  void shouldMapACodeHoweverItsNumberIsStored(String cell, String mapped) {
    ColumnMapping sex =
        new ColumnMapping("sex", List.of(), false, Map.of("1", "M", "2", "F"), 1, 1, 0);

    assertThat(MappedCells.of(sex, cell)).isEqualTo(mapped);
  }

  @Test
  void shouldTakeNeitherAFlagNorAFewClerksForThePersons() throws IOException {
    assertThat(site("customer", row -> row % 2 == 0 ? "yes" : "no").persons(UNLISTED))
        .isEqualTo(ROWS);
    assertThat(site("user,patient_id", row -> row % 3 + "," + row % 7).persons(UNLISTED))
        .isEqualTo(7);
  }

  @Test
  void shouldNameManyClassesOnlyOfAListedTarget() throws IOException {
    SiteTables site = site("town,code", row -> "t" + row % 41 + "," + row % 41);

    assertThatThrownBy(() -> site.statistics("town", UNLISTED, Set.of()))
        .hasMessageContaining("list it by name");
    assertThat(site.statistics("code", UNLISTED, Set.of()).target().categories()).isEmpty();
    for (String target : List.of("town", "code")) {
      assertThat(site.statistics(target, LISTED, Set.of()).target().categories()).hasSize(41);
    }
  }

  @Test
  void shouldLeaveOutAColumnThatOneSiteWithholds() throws IOException {
    SiteTables site = site("town", row -> "t" + row % 41);
    SiteStatistics listed = statistics(site, LISTED);

    SchemaMerge.Result merged =
        SchemaMerge.merge(Map.of("a", listed, "b", listed, "c", statistics(site, UNLISTED)), "");

    assertThat(merged.schema().columnNames()).containsExactly("x");
  }

  @ParameterizedTest
  @CsvSource({"m, f, male, female", "0, 1, 1, 2"})
  void shouldNameAColumnThatOneSiteCodesDifferently(
      String one, String other, String ownOne, String ownOther) throws IOException {
    SiteStatistics usual = statistics(site("sex", row -> row % 3 == 0 ? one : other), UNLISTED);
    SiteStatistics odd = statistics(site("sex", row -> row % 3 == 0 ? ownOne : ownOther), UNLISTED);

    Map<String, List<String>> warnings =
        SchemaMerge.merge(Map.of("a", usual, "b", usual, "c", odd), "").warnings();

    assertThat(warnings).containsOnlyKeys("c");
    assertThat(warnings.get("c")).singleElement().asString().contains("column 'sex'");
  }

  @ParameterizedTest
  @CsvSource({"0, 0, ''", "600, 0, patient", "0, 600, day"})
  void shouldHoldOutByTheColumnInWhichTheTestRowsAreNew(int patients, int days, String column)
      throws IOException {
    LocalDate first = LocalDate.of(2020, 1, 1);
    SiteTables site =
        new SiteTables(
            table("patient,day", row -> row / 6 + "," + first.plusDays(row)),
            Optional.of(
                table(
                    "patient,day", row -> (patients + row / 6) + "," + first.plusDays(days + row))),
            SiteMapping.NONE);
    AgreedSchema schema = SchemaMerge.merge(Map.of("a", statistics(site, UNLISTED)), "").schema();

    RowGroups groups = site.read(schema, UNLISTED).groups();

    assertThat(groups.key().map(RelatedRows.Key::column).map(each -> each.name()).orElse(""))
        .isEqualTo(column);
    assertThat(groups.groups()[ROWS] == groups.groups()[0]).isEqualTo(patients == 0);
  }
}
