package dev.starling.data.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataSourceTest {
  private static final String ROWS = "x,y\n1,a\n2,b\n";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "digits, DIGITS, ''",
    "digits.csv, PATH, digits.csv",
    "synthetic:sine?noise=0, SYNTHETIC, sine",
    "csv:digits, TABLE, digits",
    "csv, PATH, csv",
    "t.csv:?target=y, PATH, t.csv",
    "a:b:, PATH, a:b:",
    "csv:t.csv:, TABLE, t.csv:",
    "libsvm:a:b?features=3, LIBSVM, a:b",
    "idx:mnist, IMAGES, mnist",
    "C:/data/why?.csv, PATH, C:/data/why?.csv"
  })
  void shouldTakeTheKindFromTheNameAndKeepItsText(String text, SourceKind kind, String argument) {
    SourceSpec spec = SourceSpec.parse(text);

    assertThat(spec.kind()).isEqualTo(kind);
    assertThat(spec.argument()).isEqualTo(argument);
    assertThat(spec).hasToString(text);
  }

  @Test
  void shouldWriteAddedOptionsAndNewPathsIntoTheText() {
    SourceSpec spec =
        DataSource.parse("csv:a.csv?target=y&test=b.csv")
            .withOptions(new TreeMap<>(Map.of("target", "z", "by", "", "without", "R&D")));

    assertThat(spec.option("without")).isEqualTo("R&D");
    assertThat(spec.movedTo(Path.of("c.csv")))
        .isEqualTo(SourceSpec.parse("csv:c.csv?target=y&test=b.csv&without=R%26D"));
  }

  @ParameterizedTest
  @CsvSource({
    "t.csv, t.csv, false, false",
    "d, d/a.csv d/b.csv, false, true",
    "d/*.csv, d/a.csv d/b.csv, false, true",
    "d, d/part-00000.csv d/part-00001.csv, true, false",
    "d?parts=clients, d/part-00000.csv d/part-00001.csv, true, true",
    "d?reading=3, d/part-00000.csv d/part-00001.csv, true, true"
  })
  void shouldTellPartsFromClients(String name, String files, boolean hasParts, boolean hasClients)
      throws IOException {
    Files.createDirectory(folder.resolve("d"));
    List<Path> paths = Stream.of(files.split(" ", -1)).map(folder::resolve).toList();
    for (Path path : paths) {
      Files.writeString(path, ROWS);
    }

    DataSource source = DataSource.parse(folder + "/" + name);

    assertThat(source.kind()).isEqualTo(SourceKind.TABLE);
    assertThat(source.hasParts()).isEqualTo(hasParts);
    assertThat(source.hasClients()).isEqualTo(hasClients);
    assertThat(source.files()).isEqualTo(paths);
  }

  @Test
  void shouldDetectTheFormatOnlyOnce() throws IOException {
    Path file = folder.resolve("t");
    DataSource source = DataSource.parse(file.toString());
    assertThat(source.isTable()).isTrue();
    assertThat(source.missingFiles()).containsExactly(file);

    Files.writeString(file, "1 1:2\n-1 3:1\n");
    assertThat(source.kind()).isEqualTo(SourceKind.LIBSVM);

    Files.delete(file);
    assertThat(source.kind()).isEqualTo(SourceKind.LIBSVM);
  }

  @Test
  void shouldListTheFilesOfAFolderThatIsWronglyCalledLibsvm() throws IOException {
    Path first = Files.writeString(folder.resolve("part1.csv"), ROWS);
    Path second = Files.writeString(folder.resolve("part2.csv"), ROWS);
    DataSource source = DataSource.parse("libsvm:" + folder);

    assertThat(source.files()).containsExactly(first, second);
    assertThat(source.hasClients()).isFalse();
    assertThat(ShardedTable.open(source, 1, null).cells()).isPositive();
  }
}
