package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigUtil;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.SourceSpec;
import dev.starling.data.source.DataSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Any text may name a column or a file. */
class ColumnNamesInKeysTest {
  @TempDir Path folder;

  static List<String> names() {
    return List.of("Churn?", "Weight, kg", "a&b=c", "why?x=1", "50 %26 more", "[kg]", "auto");
  }

  @ParameterizedTest
  @MethodSource("names")
  void shouldTakeAnyNameAsTheTarget(String name) throws IOException {
    DataSplit data = read(table("t.csv", name), "data.target", name);

    assertThat(data.schema().target().name()).isEqualTo(name);
    assertThat(features(data)).containsExactly("x", "z", "y");
  }

  @ParameterizedTest
  @MethodSource("names")
  void shouldLeaveOutAColumnOfAnyName(String name) throws IOException {
    Path table = table("t.csv", name);

    assertThat(features(read(table, "data.without", name + ",z"))).containsExactly("x");
    assertThat(features(read(table, "data.holdout-by", name))).containsExactly("x", "z");
    assertThat(features(read(table, "data.sample-weights", name))).containsExactly("x", "z");
    assertThat(read(table, "data.split", "by:" + name).clients().names()).hasSize(10);
  }

  @ParameterizedTest
  @MethodSource("names")
  void shouldMakeAColumnOfAnyNameCategorical(String name) throws IOException {
    DataSplit data = read(table("t.csv", name), "data.categorical", name);

    assertThat(data.schema().categoricalColumns())
        .extracting(FeatureColumn::name)
        .containsExactly(name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"why?.csv", "R&D.csv", "data.csv?raw=true", "a?b=c&d=e.csv"})
  void shouldReadAFileOfAnyName(String file) throws IOException {
    Path table = table(file, "Churn?");

    assertThat(read(table, "data.target", "Churn?").schema().target().name()).isEqualTo("Churn?");
    assertThat(read(table("t.csv", "Churn?"), "data.test", table.toString()).test().size())
        .isEqualTo(100);
    assertThat(DataSources.open(table + "?target=Churn?&without=z", 1).schema().columns())
        .extracting(FeatureColumn::name)
        .containsExactly("x", "y");
  }

  @Test
  void shouldReadAListInAFile() throws IOException {
    Path file = Files.writeString(folder.resolve("a.conf"), "data.without = [z, \"x,z\"]");
    List<String> source = List.of("data.source=" + table("t.csv", "x,z"));

    assertThat(features(open(RunConfig.load(Optional.of(file), source)))).containsExactly("x");
  }

  @ParameterizedTest
  @ValueSource(strings = {"y&test=other.csv", "{ include file(\"other.conf\") }", "[${HOME}]"})
  void shouldTakeATargetLiterallyAtASite(String name) {
    RunConfig config = SiteConfig.load(Map.of("data.target", name), 3, 0, 0, false);

    assertThat(config.describe("r").data().source().options())
        .containsExactly(new SourceSpec.Option("target", List.of(name)));
  }

  /** Writes 100 rows, in which the column of the given name has the values 1 to 10. */
  private Path table(String file, String name) throws IOException {
    StringBuilder text = new StringBuilder("x,\"" + name + "\",z,y\n");
    for (int row = 0; row < 100; row++) {
      text.append("%d.5,%d,%d.25,%d\n".formatted(row * 37 % 101, 1 + row % 10, row % 7, row % 3));
    }
    return Files.writeString(folder.resolve(file), text);
  }

  /** Reads a table by the configuration that a run with one key would store. */
  private DataSplit read(Path table, String key, String value) throws IOException {
    List<String> keys = List.of("data.source=" + table, key + "=" + ConfigUtil.quoteString(value));
    Path stored = folder.resolve("stored.conf");
    Files.writeString(stored, RunConfig.load(Optional.empty(), keys).render());
    return open(RunConfig.load(Optional.of(stored), List.of()));
  }

  private static DataSplit open(RunConfig config) {
    return DataSources.open(config.describe("r").data().here(), 1, null);
  }

  private static Stream<String> features(DataSplit data) {
    return data.schema().columns().stream().map(FeatureColumn::name);
  }
}
