package dev.starling.data.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.within;

import dev.starling.data.ShareableText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a submitter who varies its questions can learn about a single row. */
class SiteDisclosureTest {
  private static final AgreedSchema SCHEMA =
      SchemaJson.read(
          """
          {"format": 2, "features": [{"name": "age", "range": [30, 60]}, {"name": "name", "words": ["Ann", "Bob", "sMITH"]}],
           "target": {"name": "ill", "classes": ["no", "yes"]}}
          """);

  @TempDir private Path folder;

  private SiteTables tables(String lastRow) throws IOException {
    StringBuilder table = new StringBuilder("age,chol,name,ill\n");
    for (int row = 0; row < 20; row++) {
      table.append(
          (35 + row * 7 % 20)
              + ","
              + (200 + row * 3 % 17)
              + (row % 2 == 0 ? ",Ann,no\n" : ",Bob,yes\n"));
    }
    Files.writeString(folder.resolve("train.csv"), table + lastRow + "\n");
    return SiteTables.in(folder, SiteMapping.NONE);
  }

  @Test
  void shouldGiveTheSameStatisticsOfAFeatureWhateverTheTarget() throws IOException {
    SiteTables tables = tables("99,,Ann,no");

    assertThat(tables.statistics("chol", SiteColumns.of("age"::equals, 5), Set.of()).features())
        .isEqualTo(tables.statistics("ill", SiteColumns.of("age"::equals, 5), Set.of()).features());
  }

  @Test
  void shouldGiveTheSameStatisticsOfAnIntegerTargetWhateverItsOneRareValue() throws IOException {
    List<ColumnStatistics> released = new ArrayList<>();
    for (int rare : new int[] {7, 93}) {
      Files.writeString(
          folder.resolve("train.csv"),
          "age,visits\n" + "40,1\n50,2\n".repeat(10) + "45," + rare + "\n");
      released.add(
          SiteTables.in(folder, SiteMapping.NONE)
              .statistics("visits", SiteColumns.of("age"::equals, 5), Set.of())
              .target());
    }

    assertThat(released.get(0)).isEqualTo(released.get(1));
    assertThat(released.get(0).mean()).isCloseTo(1.5, within(1e-12));
  }

  @Test
  void shouldKeepTheNumberOfAnOffendingRowInTheLog() throws IOException {
    for (String row : new String[] {"50,200,Ann,maybe", "old,200,Ann,no"}) {
      SiteTables tables = tables(row);
      Throwable error = catchThrowable(() -> tables.read(SCHEMA, SiteColumns.of(name -> false, 5)));

      assertThat(error).hasMessageContaining("row 22");
      assertThat(ShareableText.of(error).orElseThrow()).doesNotContain("22");
    }
  }

  @Test
  void shouldNotRevealASingleCellByAWarningAboutItsCase() throws IOException {
    SiteTables tables = tables("50,200,Smith,no");

    assertThat(tables.read(SCHEMA, SiteColumns.of(name -> false, 5)).warnings()).isEmpty();
    assertThat(tables.read(SCHEMA).warnings()).singleElement().asString().contains("lower case");
  }
}
