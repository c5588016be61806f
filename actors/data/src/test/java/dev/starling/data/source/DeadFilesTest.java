package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.starling.data.DataSplit;
import dev.starling.data.parquet.ParquetFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadFilesTest {
  @TempDir Path root;

  /** Writes two parts, and a log in which $A and $B are their names. */
  private void write(String data, String log, String text) throws IOException {
    List<String> names = List.of("part-00000-tid-1-a.parquet", "part-00000-tid-2-b.parquet");
    for (String name : names) {
      ParquetFiles.write(
          root.resolve(data).resolve(name), ParquetTablesTest.FIELDS, "{}", ParquetTablesTest.ROWS);
    }
    Files.createDirectories(root.resolve(log).getParent());
    Files.writeString(
        root.resolve(log),
        text.replace('\'', '"')
            .replace(' ', '\n')
            .replace("$A", names.get(0))
            .replace("$B", names.get(1)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "dead|k=1|_delta_log/0.json|{'remove':{'path':'k=1/$A'}} {'add':{'path':'k=1/$B'}}",
        "dead|k=1|_delta_log/0.json|{'add':{'path':'k=1/$A','deletionVector':{}}}",
        "alive|k=a b|_delta_log/0.json|{'add':{'path':'k=a%20b/$A'}} {'add':{'path':'k=a%20b/$B'}}",
        "unknown|k=1|_delta_log/0.json|{'add':",
        "dead|k=1|_delta_log/0.json|{'remove':{'path':'k=1/$A'}} {'add':",
        "unknown|k=1|.hoodie/hoodie.properties|x",
        "dead|data|metadata/v2.metadata.json|{'current-snapshot-id':5,'snapshots':[{'snapshot-id':5,'summary':{'total-data-files':'1'}}]}",
        "unknown|data/k=1|metadata/00001-a.metadata.json|{'current-snapshot-id':5,'snapshots':[{'snapshot-id':5,'summary':{'total-data-files':'2'}}]}",
        "dead|t|t/_spark_metadata/0|v1 {'path':'s3://b/$A'}",
        "alive|k=1|_spark_metadata/9.compact|v1 {'path':'s3://b/k=1/$A'} {'path':'s3://b/k=1/$B'}",
        "alive|export|_spark_metadata/0|v1 {'path':'s3://b/other'}",
        "dead|t|t/_committed_2|{'added':['$B'],'removed':['$A']}",
        "dead|t|t/_started_2|x",
        "unknown|t|t/_committed_2|{'added':['$B'],'removed':[]}",
        "alive|t|t/_committed_2|{'added':['$A','$B'],'removed':[]}"
      })
  void shouldRefuseDeadFilesAndWarnOfDoubtfulOnes(
      String verdict, String data, String log, String text) throws IOException {
    write(data, log, text);
    for (String source :
        List.of(root.resolve(data).toString(), root.resolve(data) + "?parts=clients")) {
      if (verdict.equals("dead")) {
        assertThatThrownBy(() -> DataSources.open(source, 1))
            .hasMessageContainingAll("that hold deleted", "export it");
      }
      String read =
          verdict.equals("dead")
              ? DataSource.parse(source).withOptions(Map.of("reading", "5")).text()
              : source;
      DataSplit split = DataSources.open(read, 1);
      for (DataSplit each :
          List.of(split, DataSources.open(DataSource.parse(read), 1, split.schema()))) {
        assertThat(each.notes())
            .filteredOn(note -> note.matches("warning: .*hold deleted.*"))
            .hasSize(verdict.equals("alive") ? 0 : 1);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "metadata/v1.metadata.json,an Iceberg",
    "_delta_log/0.json,a Delta Lake",
    ".hoodie/x,a Hudi"
  })
  void shouldRefuseTheRootOfATableFormatByName(String log, String format) throws IOException {
    write("data", log, "{}");
    assertThatThrownBy(() -> DataSources.open(root.toString(), 1))
        .hasMessageStartingWith(root + " is " + format + " table");
  }

  @Test
  void shouldWarnOfDuckLakesFilesAndRefuseThemBesideADeleteFile() throws IOException {
    String name = "k=1/ducklake-01900000-0000-7000-8000-00000000000";
    for (String end : List.of("a.parquet", "b.parquet")) {
      ParquetFiles.write(
          root.resolve(name + end), ParquetTablesTest.FIELDS, "{}", ParquetTablesTest.ROWS);
    }
    assertThat(DataSources.open(root.toString(), 1).notes())
        .anyMatch(note -> note.matches("warning: .*a DuckLake table that may hold deleted.*"));

    ParquetFiles.write(
        root.resolve(name + "c-delete.parquet"),
        "required binary file_path; required int64 pos;",
        "{}",
        List.of("a,0"));
    String glob = root + "/k=1/*[ab].parquet";
    for (String source : List.of(root.toString(), glob)) {
      assertThatThrownBy(() -> DataSources.open(source, 1))
          .hasMessageContaining("a DuckLake table that hold deleted");
    }
    assertThat(DataSources.open(glob + "?reading=6", 1).notes())
        .anyMatch(note -> note.contains("may hold deleted"));
  }

  @Test
  void shouldRefuseTwoVersionsOfAHudiFile() throws IOException {
    write("k=1", ".hoodie/x", "");
    for (String name : List.of("k=1/f-0_0-1-2_2024.parquet", "k=1/f-0_0-3-4_2025.parquet")) {
      ParquetFiles.write(
          root.resolve(name), ParquetTablesTest.FIELDS, "{}", ParquetTablesTest.ROWS);
    }
    assertThatThrownBy(() -> DataSources.open(root.resolve("k=1").toString(), 1))
        .hasMessageContaining("a Hudi table that hold");
  }
}
