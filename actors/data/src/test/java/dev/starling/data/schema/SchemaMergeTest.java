package dev.starling.data.schema;

import static dev.starling.data.schema.Clinics.change;
import static dev.starling.data.schema.Clinics.table;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.Scale;
import dev.starling.data.ShareableText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaMergeTest {
  @TempDir Path folder;

  private final List<List<List<String>>> tables =
      new ArrayList<>(List.of(table(0, 200), table(1, 170), table(2, 30), table(3, 85)));

  private SchemaMerge.Result merge() throws IOException {
    Map<String, SiteStatistics> statistics = new TreeMap<>();
    for (int site = 0; site < tables.size(); site++) {
      statistics.put("s" + site, Clinics.statistics(Clinics.site(folder, tables.get(site))));
    }
    return SchemaMerge.merge(statistics, "auto");
  }

  /** Returns the warnings of the merge and of each site, each after the site's name. */
  private List<String> warnings(boolean isDeclared) throws IOException {
    List<String> all = new ArrayList<>();
    AgreedSchema schema;
    if (isDeclared) {
      schema = Clinics.draft(Clinics.site(folder, table(1, 170)), "disease").schema();
    } else {
      SchemaMerge.Result merged = merge();
      merged.warnings().forEach((site, own) -> own.forEach(line -> all.add(site + " " + line)));
      schema = merged.schema();
    }
    for (int site = 0; site < tables.size(); site++) {
      SiteData data =
          Clinics.site(folder, tables.get(site)).read(SchemaJson.read(SchemaJson.write(schema)));
      for (String line : data.warnings()) {
        all.add("s" + site + " " + line);
      }
    }
    return all;
  }

  @Test
  void shouldNameAClassThatOnlyOneSiteHas() throws IOException {
    tables.set(
        1,
        tables.get(1).stream()
            .map(row -> row.stream().map(cell -> cell.equals("yes") ? "ill" : cell).toList())
            .toList());

    assertThat(warnings(false))
        .singleElement()
        .asString()
        .startsWith("s1 no other site has released the class 'ill'");
  }

  @Test
  void shouldScaleAsIfTheRowsWerePooled() throws IOException {
    double[] ages =
        tables.stream()
            .flatMap(table -> table.stream().skip(1))
            .mapToDouble(row -> Double.parseDouble(row.get(0)))
            .toArray();
    double mean = Arrays.stream(ages).average().orElseThrow();
    double variance = Arrays.stream(ages).map(x -> (x - mean) * (x - mean)).average().orElseThrow();

    DataSchema schema = merge().schema().data();

    Scale scale = schema.scales().get(0);
    assertThat(scale.mean()).isCloseTo(mean, within(1e-10));
    assertThat(scale.deviation()).isCloseTo(Math.sqrt(variance), within(1e-10));
    assertThat(schema.columns().get(2).categories()).containsExactly("dull", "none", "sharp");
    assertThat(schema.target().classes()).containsExactly("no", "yes");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotWarnOfSitesWhosePatientsDiffer(boolean isDeclared) throws IOException {
    assertThat(warnings(isDeclared)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
  void shouldReportOnlyTheSiteWithAgesInMonths(int variant) throws IOException {
    change(tables.get(variant % 4), "age", Clinics::months);

    assertThat(warnings(variant >= 4))
        .isNotEmpty()
        .allMatch(line -> line.matches("s" + variant % 4 + " column 'age' \\D*unit\\D*"));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
  void shouldReportOnlyTheSiteWithCapitalisedCategories(int variant) throws IOException {
    change(tables.get(variant % 4), "pain", Clinics::capitalised);

    assertThat(warnings(variant >= 4))
        .singleElement()
        .asString()
        .startsWith("s" + variant % 4 + " column 'pain'")
        .contains("upper and lower case")
        .doesNotContainIgnoringCase("sharp");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReportColumnsThatAreConstantAbsentUnknownOrMissing(boolean isDeclared)
      throws IOException {
    change(tables.get(0), "pulse", cell -> "0");
    tables.get(1).forEach(row -> row.remove(1));
    int[] row = {0};
    change(tables.get(2), "pain", cell -> "kind " + row[0]++ % 10);
    change(tables.get(3), "age", cell -> row[0]++ % 4 == 0 ? cell : "");

    assertThat(warnings(isDeclared))
        .containsExactly(
            "s0 column 'pulse' is constant",
            "s1 column 'smoker' is absent, and imputed",
            "s2 column 'pain' has mostly unknown categories; map other spellings in site.conf",
            "s3 column 'age' has mostly missing values");
  }

  @Test
  void shouldNotBlameOtherSitesForACategoryThatOnlyTheCapitalisingSiteReleases()
      throws IOException {
    for (int row = 1; row <= Clinics.MIN_ROWS; row++) {
      tables.get(0).get(row).set(2, "burning");
    }
    tables.get(1).get(1).set(2, "burning");
    change(tables.get(0), "pain", Clinics::capitalised);

    assertThat(warnings(false)).singleElement().asString().startsWith("s0 column 'pain'");
  }

  @Test
  void shouldReportBothOfTwoSitesThatAreFarApart() throws IOException {
    tables.subList(2, 4).clear();
    change(tables.get(1), "age", Clinics::months);

    assertThat(merge().warnings()).containsOnlyKeys("s0", "s1");
  }

  @Test
  void shouldNotNameAColumnThatOnlyOneSiteHas() throws IOException {
    tables.get(0).get(0).set(3, "MARKER");

    SchemaMerge.Result merged = merge();

    assertThat(merged.warnings()).containsOnlyKeys("s0");
    assertThat(merged.toString()).doesNotContain("MARKER");
  }

  @Test
  void shouldTakeTheTypeOfMostSitesAndWarnTheOthers() throws IOException {
    change(tables.get(0), "smoker", cell -> cell.equals("1") ? "often" : "never");

    SchemaMerge.Result merged = merge();

    assertThat(merged.schema().data().columns().get(1).isCategorical()).isFalse();
    assertThat(merged.warnings().get("s0"))
        .singleElement()
        .asString()
        .contains("'smoker' is categorical here, but numeric");
  }

  @Test
  void shouldLetASiteWithOneClassTakePart() throws IOException {
    change(tables.get(2), "disease", cell -> "yes");

    assertThat(warnings(false)).containsExactly("s2 column 'disease' has only one class");
  }

  @Test
  void shouldOrderIntegerClassesByValueUnlessRegressionIsWanted() throws IOException {
    SiteStatistics site =
        Clinics.statistics(
            Clinics.site(
                folder, change(table(0, 60), "disease", cell -> cell.equals("no") ? "9.0" : "10")));

    assertThat(SchemaMerge.merge(Map.of("a", site), "").schema().data().target().classes())
        .containsExactly("9", "10");
    assertThat(
            SchemaMerge.merge(Map.of("a", site), "regression")
                .schema()
                .data()
                .target()
                .scale()
                .mean())
        .isBetween(9.0, 10.0);
  }

  @Test
  void shouldMergeDatesAndBooleanLabels() throws IOException {
    for (List<List<String>> table : tables) {
      change(
          table,
          "pulse",
          cell -> LocalDate.ofEpochDay(18_000 + (long) (9 * Double.parseDouble(cell))).toString());
      change(table, "disease", cell -> Boolean.toString(cell.equals("yes")));
    }

    assertThat(merge().schema().data().columns().get(3).isTime()).isTrue();
    assertThat(warnings(false)).isEmpty();
  }

  @Test
  void shouldRefuseSitesWithoutACommonColumn() throws IOException {
    SiteTables site = Clinics.site(folder, table(0, 50));
    Map<String, SiteStatistics> statistics =
        Map.of(
            "a", site.statistics("disease", SiteColumns.of("age"::equals, 5), Set.of()),
            "b", site.statistics("disease", SiteColumns.of("pulse"::equals, 5), Set.of()));

    assertThatThrownBy(() -> SchemaMerge.merge(statistics, ""))
        .isInstanceOfSatisfying(
            DataException.class,
            error -> assertThat(ShareableText.of(error).orElseThrow()).contains("same names"));
  }
}
