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
  @CsvSource({"part-0000#.csv,true", "part-0000#,false", "00000#_0,false", "a#.parquet,true"})
  void shouldGiveTheFeaturesOfTheSameRowsInOneFile(String pattern, boolean hasHeader)
      throws IOException {
    Path whole = parts(pattern, hasHeader ? HEADER : "", ROWS);
    assertSameFeatures(folder, whole);
    assertThat(open("").notes()).contains("the folder is read as one table; part files: 3");
    assertThat(OwnData.read(folder, HeldOutData.open(whole.toString(), 1, null)).size())
        .isEqualTo(60);
    assertThat(open("?parts=clients").sites().names()).hasSize(3);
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
    assertThat(open("?parts=clients").sites().names()).containsExactly("day=0", "day=1", "day=2");
  }

  @Test
  void shouldKeepClientsWithoutAMarkerAndInStoredRuns() throws IOException {
    parts("clinic#.csv", HEADER, ROWS);
    assertThat(open("").sites().names()).hasSize(3);
    Files.createFile(folder.resolve("_SUCCESS"));
    assertThat(open("").sites().names()).isEmpty();
    assertThat(open("?reading=4").sites().names()).hasSize(3);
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
        "size,kind/1,k0/|part-00003 lacks the column 'colour'",
        "size,colour,kind,z/|part-00003 has a column 'z'",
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
  @CsvSource({"part-0000#.csv,true,z", "part-0000#,false,4", "part-0000#.parquet,true,z"})
  void shouldBlameTheLargestPartIfItAloneHasAnExtraColumn(
      String pattern, boolean hasHeader, String column) throws IOException {
    parts(pattern, hasHeader ? HEADER : "", ROWS);
    Path odd = folder.resolve(pattern.replace('#', '3'));
    List<String> rows = ROWS.stream().map(row -> row + ",1").toList();
    if (pattern.endsWith("parquet")) {
      ParquetFiles.write(odd, FIELDS + " optional double z;", "{}", rows);
    } else {
      write(odd, hasHeader ? "size,colour,kind,z\n" : "", rows);
    }

    assertThatThrownBy(() -> open(""))
        .hasMessageStartingWith(odd + " has a column '" + column + "'")
        .satisfies(
            error -> assertThat(ShareableText.of(error).orElseThrow()).startsWith("part 4 of 4"));
  }

  @Test
  void shouldTellOtherMachinesOnlyTheNumberOfADamagedPart() throws IOException {
    parts("name=secret#/a.parquet", HEADER, ROWS);
    Path part = Files.writeString(folder.resolve("name=secret1/a.parquet"), "");
    assertThatThrownBy(() -> open(""))
        .hasMessageStartingWith(part + " is damaged")
        .satisfies(
            error ->
                assertThat(ShareableText.of(error).orElseThrow())
                    .startsWith("part 2 of 3")
                    .doesNotContain("secret"));
  }
}
