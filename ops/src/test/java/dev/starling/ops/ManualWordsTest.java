package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.keys.Keys;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.terminal.Console;
import dev.starling.policy.PolicyRule;
import dev.starling.policy.SitePolicy;
import dev.starling.stored.RunMigration;
import dev.starling.summary.RunSummary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/** Looks up the options and keys that the manual names in its sentences and tables. */
class ManualWordsTest {
  private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z][a-z-]+");
  private static final Pattern KEY = Pattern.compile("(?<=^|--set )[a-z]+(\\.[a-z][A-Za-z0-9-]*)+");

  private static final Pattern CLASS =
      Pattern.compile("(([a-z]+\\.)*[A-Z]\\w*[a-z]\\w*)(\\.\\w+)?");
  private static final Pattern PACKAGES =
      Pattern.compile("\\|(?: `[a-z/]+`)? \\|([^|]*)\\|[^|]*\\|");
  private static final Pattern FILE =
      Pattern.compile(".*\\.(csv|txt|json|conf|npy|html|lock|sha256)");

  private static final List<String> SOURCES = sources();

  static List<ManualPage> pages() {
    return ManualPage.all();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void shouldNameOptionsThatExist(ManualPage page) throws IOException {
    Set<String> options = new HashSet<>(options());
    // starling-run is a Python program.
    OPTION
        .matcher(Files.readString(Path.of("python/starling/_run.py")))
        .results()
        .forEach(option -> options.add(option.group()));
    page.spans().stream()
        .filter(span -> Stream.of("mvn ", "java ", ".ci/run ").noneMatch(span::startsWith))
        .flatMap(span -> OPTION.matcher(span).results())
        .forEach(option -> assertThat(options).contains(option.group()));
  }

  @ParameterizedTest
  @MethodSource("pages")
  void shouldNameKeysThatExist(ManualPage page) {
    Set<String> known = new HashSet<>(Keys.names());
    known.addAll(RunMigration.keysOfStoredRuns().keySet());
    Set<String> blocks = known.stream().map(ManualWordsTest::block).collect(Collectors.toSet());
    known.addAll(summaryKeys());
    known.addAll(SitePolicy.keys());
    Stream.of(PolicyRule.values()).map(PolicyRule::key).forEach(known::add);
    AlgorithmRegistry.all().stream()
        .flatMap(spec -> spec.settings().stream())
        .forEach(setting -> known.add("algorithm." + setting.name()));
    List<String> unknown =
        page.spans().stream()
            .flatMap(span -> KEY.matcher(span).results())
            .map(MatchResult::group)
            .filter(key -> blocks.contains(block(key)) && !FILE.matcher(key).matches())
            .filter(key -> !isOurs(key))
            .filter(key -> known.stream().noneMatch(each -> (each + ".").startsWith(key + ".")))
            .toList();
    assertThat(unknown).as("neither keys of the configuration nor of summary.json").isEmpty();
  }

  @Test
  void shouldNamePackagesAndClassesThatExist() {
    List<String> unknown =
        Stream.of("design", "contributing")
            .flatMap(page -> ManualPage.named(page).spans().stream())
            .map(CLASS::matcher)
            .filter(Matcher::matches)
            .map(name -> name.group(1))
            .filter(name -> !isOurs(name) && !isOfJava(name))
            .toList();
    assertThat(unknown).as("no package and no class").isEmpty();
  }

  /** The table of packages has them in the second of three columns. */
  @Test
  void shouldNamePackagesThatExist() {
    List<String> packages =
        ManualPage.named("design")
            .text()
            .lines()
            .map(PACKAGES::matcher)
            .filter(Matcher::matches)
            .flatMap(row -> new ManualPage(null, row.group(1)).spans().stream())
            .toList();
    assertThat(packages).hasSizeGreaterThan(10);
    assertThat(packages.stream().filter(name -> !isOurs(name))).as("not there").isEmpty();
  }

  /** Whether a package or class has this name, or one that ends so. */
  private static boolean isOurs(String name) {
    return SOURCES.stream().anyMatch(each -> each.endsWith("/" + name.replace('.', '/')));
  }

  /** A row begins with the first of its keys in full; of the others it has the last word. */
  @Test
  void shouldTellOfEveryKeyOfTheSummary() {
    List<String> rows = ManualPage.named("formats").text().lines().toList();
    List<String> missing =
        summaryKeys().stream()
            .filter(key -> rows.stream().noneMatch(row -> tells(row, key)))
            .toList();
    assertThat(missing).as("keys of summary.json that formats.md does not tell of").isEmpty();
  }

  private static boolean tells(String row, String key) {
    String word = key.substring(key.lastIndexOf('.') + 1);
    return row.startsWith("| `" + block(key)) && row.matches(".*[`.]" + word + "`.*");
  }

  private static List<String> sources() {
    return Modules.directories().stream()
        .flatMap(module -> filesOf(module.resolve("src")))
        .map(file -> file.toString().replaceFirst("\\.java$", ""))
        .toList();
  }

  private static Stream<Path> filesOf(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.toList().stream();
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
  }

  private static boolean isOfJava(String name) {
    try {
      Class.forName("java.lang." + name);
      return true;
    } catch (ClassNotFoundException none) {
      return false;
    }
  }

  private static String block(String key) {
    return key.replaceFirst("\\..*", "");
  }

  private static Set<String> options() {
    Set<String> commands = commandLine(Set.of()).getSubcommands().keySet();
    return commandLine(commands).getSubcommands().values().stream()
        .flatMap(command ->
            Stream.concat(Stream.of(command), command.getSubcommands().values().stream()))
        .flatMap(command -> command.getCommandSpec().options().stream())
        .flatMap(option -> Stream.of(option.names()))
        .collect(Collectors.toSet());
  }

  private static CommandLine commandLine(Set<String> words) {
    Console nobody = new Console(System.out, System.err, 0);
    return Starling.commandLine(nobody, Interruption.none(), words);
  }

  private static Set<String> summaryKeys() {
    Set<String> keys = new HashSet<>();
    addKeys(RunSummary.class, "", keys);
    return keys;
  }

  private static void addKeys(Class<?> type, String prefix, Set<String> keys) {
    for (RecordComponent each : type.getRecordComponents()) {
      JsonProperty json = each.getAccessor().getAnnotation(JsonProperty.class);
      if (json != null && json.access() == JsonProperty.Access.WRITE_ONLY) {
        // Jackson never serializes such a component, so it is no key of summary.json.
        continue;
      }
      Type inside = each.getGenericType();
      if (inside instanceof ParameterizedType list) {
        inside = list.getActualTypeArguments()[0];
      }
      if (inside instanceof Class<?> nested && nested.isRecord()) {
        addKeys(nested, prefix + each.getName() + ".", keys);
      } else {
        keys.add(prefix + each.getName());
      }
    }
  }
}
