package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.AlgorithmSettings.Value;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.ops.text.AlgorithmsText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class AlgorithmKeysTest {
  private static final AtomicBoolean IS_INITIALIZED = new AtomicBoolean();

  @TempDir Path folder;

  static List<String> algorithms() {
    return AlgorithmRegistry.names();
  }

  /** The defaults are those of the release that had one shared set of keys. */
  @ParameterizedTest
  @CsvSource({
    "sparta, fragments, 20", "noloco, sync-period, 10", "divshare, fragments, 10",
    "age-aware, age-scale, 4", "draco, broadcast-period, 3", "stardust, pipeline-depth, 2",
    "teleportation-search, search-rounds, 50", "diloco, sync-period, 50", "diloco, outer-lr, 0.7",
    "local-sgd, sync-period, 6", "choco, consensus-lr, 1", "adagossip, consensus-lr, 0.1"
  })
  void shouldKeepTheDefaults(String algorithm, String key, double expected) {
    assertThat(of(set("algorithm.name=" + algorithm)).values()).contains(new Value(key, expected));
  }

  @ParameterizedTest
  @MethodSource("algorithms")
  void shouldPrintTheDefaultsThatARunUses(String algorithm) {
    String all = AlgorithmsText.configComments();
    String section =
        all.replaceFirst("(?s)^.*?name = " + algorithm + "[: ][^\n]*\n(.*?)(\n\n.*|$)", "$1");
    Config printed =
        ConfigFactory.parseString(section.equals(all) ? "" : section.replaceAll("(?m)^#", ""));
    AlgorithmSettings used = of(set("algorithm.name=" + algorithm, "run.learners=2"));

    for (Value value : used.values()) {
      assertThat(printed.getDouble("algorithm." + value.name())).isEqualTo(value.number());
    }
    assertThat(
            printed.hasPath("algorithm.compression")
                ? printed.getString("algorithm.compression")
                : "none")
        .isEqualTo(used.compression());
  }

  @Test
  void shouldMarkOurOwnRules() {
    for (String name : List.of("draco", "fresh-gradient", "stardust", "buffered")) {
      assertThat(AlgorithmsText.list())
          .containsPattern("(?m)^" + name + " .*\n.*\n +Starling's own variant");
    }
  }

  @Test
  void shouldMixLessOftenWithARobustRule() {
    assertThat(of(set("algorithm.name=swift", "algorithm.mixing=trimmed")).values())
        .contains(new Value("sync-period", 20));
  }

  @Test
  void shouldAcceptAliasesOfAlgorithms() {
    assertThat(of(set("algorithm.name=fedavg", "algorithm.sync-period=9")))
        .isEqualTo(of(set("algorithm.name=local-sgd", "algorithm.sync-period=9")));
  }

  @Test
  void shouldReadTheConfigurationOfAnEarlierReleaseWithoutWarnings() throws IOException {
    RunConfig config =
        load(
            """
            run.learners = 4, virtual.step-time = 1ms, output.directory = auto
            algorithm { name = "push-sum", every = "1", outer-size = "1.0", outer-momentum = "0.0"
              share = "0.5", least-share = "auto", overlap = 0, own-share = 0 }
            """);
    assertThat(of(config).values()).containsExactly(new Value("fanout-fraction", 0.5));
    assertThat(config.warnings(RunCommand.TRAIN)).isEmpty();
  }

  @Test
  void shouldRepeatAStoredRunWithTheSameOrAnotherAlgorithm() throws IOException {
    RunConfig first = set("algorithm.name=diloco", "algorithm.outer-lr=0.3");
    assertThat(of(load(first.render()))).isEqualTo(of(first));

    RunConfig other = load(first.render(), "algorithm.name=savic");
    assertThat(of(other).values()).containsExactly(new Value("sync-period", 50));
    assertThat(other.warnings(RunCommand.TRAIN))
        .anyMatch(line -> line.contains("outer-lr = 0.3 has no effect"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '§',
      value = {
        "savic § sync-perod = 4 § savic has no such setting; it has algorithm.sync-period",
        "gossip § outer-lr = 1 § gossip has no settings of its own",
        "savic § sync-period = 1.5 § must be an integer in [1, inf)",
        "savic § every = 4 § savic has no such setting; it has algorithm.sync-period",
        "diloco § outer-momentum = 1 § must be a number in [0, 1)",
        "diloco § outer-lr = [1] § must be text, such as auto"
      })
  void shouldNameTheLineOfAWrongSetting(String algorithm, String line, String reason) {
    assertThatThrownBy(() -> load("algorithm.name = " + algorithm + "\nalgorithm." + line))
        .hasMessage(folder.resolve("my.conf") + ":2: algorithm." + line + ": " + reason);
  }

  @Test
  void shouldRefuseAnotherTypeWithoutInitializingIt() {
    assertThatThrownBy(() -> set("algorithm.name=class:" + NoAlgorithm.class.getName()))
        .hasMessageContaining("must implement exactly one of");
    assertThat(IS_INITIALIZED).isFalse();
  }

  @Test
  void shouldSayWhereAMissingClassBelongs() {
    assertThatThrownBy(() -> set("algorithm.name=class:com.example.Missing"))
        .hasMessageContainingAll("com.example.Missing", "STARLING_CLASSPATH");
  }

  private static AlgorithmSettings of(RunConfig config) {
    return config.describe().gossip().algorithm();
  }

  private static RunConfig set(String... overrides) {
    return RunConfig.load(Optional.empty(), List.of(overrides));
  }

  private RunConfig load(String text, String... overrides) throws IOException {
    return RunConfig.load(
        Optional.of(Files.writeString(folder.resolve("my.conf"), text)), List.of(overrides));
  }

  /** Records its initialization. */
  public static final class NoAlgorithm {
    static {
      IS_INITIALIZED.set(true);
    }
  }
}
