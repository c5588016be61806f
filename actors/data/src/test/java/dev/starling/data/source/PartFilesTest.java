package dev.starling.data.source;

import static dev.starling.data.source.ParquetTablesTest.FIELDS;
import static dev.starling.data.source.ParquetTablesTest.HEADER;
import static dev.starling.data.source.ParquetTablesTest.ROWS;
import static dev.starling.data.source.ParquetTablesTest.assertSameFeatures;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.ShareableText;
import dev.starling.data.parquet.ParquetFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PartFilesTest {
  @TempDir Path folder;
  @TempDir Path other;

  private static Path write(Path file, String header, List<String> rows) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.writeString(file, header + String.join("\n", rows) + "\n");
  }

  /** Writes three parts, of which the first has one row, and returns the same rows as one file. */
  private Path parts(String pattern, String header, List<String> rows) throws IOException {
    int[] cuts = {0, 1, 40, 60};
    for (int i = 0; i < 3; i++) {
      Path file = folder.resolve(pattern.replace("#", Integer.toString(i)));
      List<String> own = rows.subList(cuts[i], cuts[i + 1]);
      if (pattern.endsWith("parquet")) {
        ParquetFiles.write(file, FIELDS, "{}", own);
      } else {
        write(file, header, own);
      }
    }
    return write(other.resolve("whole"), header, rows);
  }

  private DataSplit open(String options) {
    return DataSources.open(folder + options, 1);
  }

  @ParameterizedTest
  @CsvSource({
    "part-0000#.csv,true",
    "part-0000#,false",
    "00000#_0,false",
    "a#.parquet,true",
    "no-extension#-parquet,true",
    "20240131_101500_00007_ab3de_bucket-0000#,false"
  })
  void shouldGiveTheFeaturesOfTheSameRowsInOneFile(String pattern, boolean hasHeader)
      throws IOException {
    Path whole = parts(pattern, hasHeader ? HEADER : "", ROWS);
    assertSameFeatures(folder, whole);
    assertThat(open("").notes()).contains("the folder is read as one table; part files: 3");
    assertThat(
            OwnData.read(folder, HeldOutData.open(DataSource.parse(whole.toString()), 1, null))
                .size())
        .isEqualTo(60);
    assertThat(open("?parts=clients").clients().names()).hasSize(3);
  }

  @Test
  void shouldJoinLibsvmPartsAndNameADamagedOne() throws IOException {
    assertSameFeatures(
        folder,
        parts(
            "a#.libsvm",
            "",
            IntStream.range(0, 60).mapToObj(i -> i % 2 + " " + (1 + i / 20) + ":" + i).toList()));
    Files.writeString(folder.resolve("a2.libsvm"), "1 1:2\n0 1:x\n");
    assertThatThrownBy(() -> open("")).hasMessageContaining(" 2 of a2.libsvm");
  }

  @Test
  void shouldJoinJsonLines() throws IOException {
    assertSameFeatures(
        folder,
        parts(
            "part-0000#.json",
            "",
            IntStream.range(0, 60)
                .mapToObj(i -> "{\"x\": %d, \"y\": %d}".formatted(i, i % 2))
                .toList()));
  }

  @Test
  void shouldMakeAFeatureButNoTargetOfKeyValueFolders() throws IOException {
    parts("day=#/data.csv", HEADER, ROWS);
    assertThat(open("").schema().columns())
        .extracting(FeatureColumn::name)
        .containsExactly("size", "colour", "day");
    assertThat(open("?parts=clients").clients().names()).containsExactly("day=0", "day=1", "day=2");
  }

  @Test
  void shouldKeepClientsWithoutAMarkerAndInStoredRuns() throws IOException {
    parts("clinic#.csv", HEADER, ROWS);
    assertThat(open("").clients().names()).hasSize(3);
    Files.createFile(folder.resolve("_SUCCESS"));
    assertThat(open("").clients().names()).isEmpty();
    assertThat(open("?reading=4").clients().names()).hasSize(3);
  }

  @Test
  void shouldMatchColumnsByNameAndNameEmptyParts() throws IOException {
    Path whole = parts("part-0000#", HEADER, ROWS);
    Files.writeString(folder.resolve("part-00000"), "kind,size,colour\nk0,0.5,c0\n");
    Files.createFile(folder.resolve("part-00003"));
    assertSameFeatures(folder, whole);
    assertThat(open("").notes()).contains("empty part files: part-00003");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "size,hue,kind/1,c0,k0/|part-00003 has a column 'hue'",
        "1,c0,k0/|part-00003 has a column '1'",
        "size,colour,kind/1,c0/|part-00003: row 2 is truncated",
        "size,colour,kind/1,c0,k|part-00003 seems truncated",
        "size,colour,kind/oops,c0,k0/|row 2 of part-00003"
      })
  void shouldNameABadPart(String text, String message) throws IOException {
    parts("part-0000#", HEADER, ROWS);
    Files.writeString(folder.resolve("part-00003"), text.replace('/', '\n'));
    assertThatThrownBy(() -> open("")).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({
    "part-0000#.csv,60",
    "part-0000#.csv,9",
    "part-0000#.parquet,60",
    "part-0000#.parquet,9"
  })
  void shouldLetPartsGainAColumnThatIsNotTheDefaultTarget(String pattern, int count)
      throws IOException {
    parts(pattern, HEADER, ROWS);
    Path later = folder.resolve(pattern.replace('#', '3'));
    List<String> rows = ROWS.stream().limit(count).map(row -> row + ",new").toList();
    if (pattern.endsWith("parquet")) {
      ParquetFiles.write(later, FIELDS + " optional binary z;", "{}", rows);
    } else {
      write(later, "size,colour,kind,z\n", rows);
    }
    DataSplit data = open("");
    assertThat(data.schema().target().name()).isEqualTo("kind");
    assertThat(data.schema().columns().get(2).categories()).containsExactly("new", "");
    assertThat(data.notes())
        .contains("warning: some parts lack columns, which are missing values there: z")
        .anyMatch(note -> note.contains("60 in column 'z'"));
  }

  @Test
  void shouldJoinCodesOfAPartThatStartsWithManyMissingValues() throws IOException {
    String header = "size,shop,kind\n";
    write(
        folder.resolve("part-00000.csv"),
        header,
        IntStream.range(0, 200).mapToObj(i -> i % 9 + "," + (7 + i % 2) + ",k" + i % 3).toList());
    write(
        folder.resolve("part-00001.csv"),
        header,
        IntStream.range(0, 200)
            .mapToObj(i -> i % 9 + "," + (i < 150 ? "" : "7.0") + ",k" + i % 3)
            .toList());
    assertThat(open("?categorical=shop").schema().columns().get(1).categories())
        .containsExactly("7", "8", "");
  }

  @Test
  void shouldOrderPartsByTheirNumbersUnlessARunIsStored() throws IOException {
    List<String> byName = new ArrayList<>();
    for (int i : new int[] {0, 1, 10, 11, 2, 3, 4, 5, 6, 7, 8, 9}) {
      ParquetFiles.write(
          folder.resolve("part." + i + ".parquet"), FIELDS, "{}", ROWS.subList(5 * i, 5 * i + 5));
      byName.addAll(ROWS.subList(5 * i, 5 * i + 5));
    }
    assertSameFeatures(folder, write(other.resolve("whole"), HEADER, ROWS));
    assertThat(open("?reading=5").test().featureArray())
        .isEqualTo(
            DataSources.open(write(other.resolve("stored"), HEADER, byName) + "?reading=5", 1)
                .test()
                .featureArray());
  }

  @Test
  void shouldKeepPyarrowsTextPartsAsClientsAndSaySo() throws IOException {
    parts("part-#.csv", HEADER, ROWS);
    assertThat(open("").clients().names()).hasSize(3);
    assertThat(open("").notes()).anyMatch(note -> note.contains("add an empty file _SUCCESS"));
  }

  @Test
  void shouldBlameTheLargestPartIfItAloneHasAnExtraColumnWithoutAName() throws IOException {
    parts("part-0000#", "", ROWS);
    Path odd =
        write(folder.resolve("part-00003"), "", ROWS.stream().map(row -> row + ",1").toList());

    assertThatThrownBy(() -> open(""))
        .hasMessageStartingWith(odd + " has a column '4'")
        .satisfies(
            error -> assertThat(ShareableText.of(error).orElseThrow()).startsWith("part 4 of 4"));
  }

  @Test
  void shouldTellOtherMachinesOnlyTheNumberOfADamagedPart() throws IOException {
    parts("name=secret#/a.parquet", HEADER, ROWS);
    Path part = Files.writeString(folder.resolve("name=secret1/a.parquet"), "");
    assertThatThrownBy(() -> open(""))
        .hasMessageStartingWith(part + " is damaged")
        .satisfies(error ->
            assertThat(ShareableText.of(error).orElseThrow())
                .startsWith("part 2 of 3")
                .doesNotContain("secret"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"'# a b y'|%d.5 2.5 %d", "a,b,y|r%1$d,%1$d.5,2.5,%2$d"})
  void shouldReadPartsWhoseHeaderHasAnotherWidthAsOneFile(String header, String row)
      throws IOException {
    List<String> rows = IntStream.range(0, 60).mapToObj(i -> row.formatted(i, i % 2)).toList();
    assertSameFeatures(folder, parts("part-0000#.csv", header + "\n", rows));
  }
}
