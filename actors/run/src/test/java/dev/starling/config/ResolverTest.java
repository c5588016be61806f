package dev.starling.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import dev.starling.keys.Key;
import dev.starling.keys.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An option changes what it names, and nothing else. */
class ResolverTest {
  private static final long SEED = 46;
  private static final int RUNS_PER_DATA = 6;
  private static final int QUICK_RUNS_PER_DATA = 2;

  /** Each run draws at most one setting from each list. */
  private static final List<List<String>> SETTINGS =
      List.of(
          List.of("run.model=softmax", "run.model=mlp:8"),
          List.of(
              "algorithm.name=gossip",
              "algorithm.name=dmsgd",
              "algorithm.name=swift",
              "gossip.mixing=age",
              "gossip.protocol=exchange",
              "algorithm.compression=adaptive"),
          List.of(
              "steps.optimizer=adam",
              "steps.optimizer=momentum",
              "steps.size=0.05",
              "steps.momentum=0.5"),
          List.of("run.learners=1", "run.learners=3", "run.learners=8"),
          List.of(
              "clock.kind=paced",
              "gossip.capacity=fixed",
              "gossip.staleness-target=4",
              "gossip.control=off"),
          List.of("run.updates=50", "steps.batch=8", "steps.tau=3"));

  @TempDir private static Path folder;

  @BeforeAll
  static void writeData() throws IOException {
    Random random = new Random(SEED);
    write(
        "classes.csv",
        "a,site,y\n",
        i -> random.nextGaussian() + ",s" + i % 3 + "," + (i % 2 == 0 ? "oak" : "elm"));
    write("numbers.csv", "a,y\n", i -> i + "," + (i + random.nextGaussian()));
    write("words.svm", "", i -> i % 2 + " " + (i + 1) + ":0.6 200:0.8");
    Files.createDirectory(folder.resolve("sites"));
    write("sites/north.csv", "a,y\n", i -> random.nextGaussian() + "," + i % 2);
    write("sites/south.csv", "a,y\n", i -> random.nextGaussian() + "," + i % 2);
    Files.writeString(
        folder.resolve("schema.json"),
        """
        {"format": 1, "features": [{"name": "a", "range": [-3, 3]}], "target": {"name": "y", "classes": ["elm", "oak"]}}
        """);
  }

  static Stream<String> sources() {
    return Stream.of(
        "data.source=fashion-mini",
        "data.source=digits data.split=iid",
        "data.source=synthetic:linear",
        "data.source=@/classes.csv",
        "data.source=@/classes.csv data.split=dirichlet:0.5",
        "data.source=@/classes.csv data.split=by:site",
        "data.source=@/classes.csv data.placement=local",
        "data.source=@/classes.csv data.schema=@/schema.json privacy.epsilon=2",
        "data.source=@/numbers.csv run.model=linear",
        "data.source=@/words.svm run.model=logistic",
        "data.source=@/sites");
  }

  @ParameterizedTest
  @MethodSource("sources")
  @Tag("compute")
  void shouldChangeNothingWhenAKeyIsStatedAtItsResolvedValue(String data) throws IOException {
    assertStatingChangesNothing(data, 0, QUICK_RUNS_PER_DATA);
  }

  @ParameterizedTest
  @MethodSource("sources")
  @Tag("long")
  void shouldChangeNothingInFurtherRandomRuns(String data) throws IOException {
    assertStatingChangesNothing(data, QUICK_RUNS_PER_DATA, RUNS_PER_DATA);
  }

  private static void assertStatingChangesNothing(String data, int firstRun, int endRun)
      throws IOException {
    Random random = new Random(SEED + data.hashCode());
    for (int run = 0; run < endRun; run++) {
      List<String> given = new ArrayList<>(split(data));
      for (List<String> choices : SETTINGS) {
        if (run > 0 && random.nextBoolean()) {
          given.add(choices.get(random.nextInt(choices.size())));
        }
      }
      if (run < firstRun) {
        continue;
      }
      RunConfig config = RunConfig.load(Optional.empty(), given);
      Map<String, String> resolved = values(config);
      boolean isPrivate = config.describe().privacy().isEnabled();
      for (Key<?> key : Keys.all()) {
        String setting = key + "=" + resolved.get(key.name());
        RunConfig bySet =
            RunConfig.load(
                Optional.empty(), Stream.concat(given.stream(), Stream.of(setting)).toList());
        String what = "seed %d: %s and %s".formatted(SEED, given, setting);
        if (Resolver.RULES.containsKey(key) || RunRules.PLAIN_GOSSIP_KEYS.contains(key)) {
          Path file = Files.writeString(folder.resolve("my.conf"), setting);
          List<String> others = given.stream().filter(each -> !each.startsWith(key + "=")).toList();
          assertThat(RunConfig.load(Optional.of(file), others).render())
              .as(what)
              .isEqualTo(bySet.render());
        }
        // Under DP-SGD no batch size is derived, and a stated one replaces the sampling rate.
        // A stated gossip rate of 0 turns gossip off.
        if (!(isPrivate && key.equals(Keys.BATCH)) && !key.equals(Keys.GOSSIP_RATE)) {
          assertThat(values(bySet)).as(what).isEqualTo(resolved);
        }
      }
      Path stored = Files.writeString(folder.resolve("all.conf"), config.render());
      assertThat(values(RunConfig.load(Optional.of(stored), List.of())))
          .as("seed %d: %s", SEED, given)
          .isEqualTo(resolved);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "gossip.staleness-target=0.5, gossip.staleness-target=1",
    "gossip.staleness-target=1, gossip.staleness-target=3",
    // A larger target also raises the default staleness bound, as ControlRulesTest checks.
    "gossip.max-staleness=0 gossip.staleness-target=1, gossip.max-staleness=0 gossip.staleness-target=4",
    "run.updates=500, run.updates=2000",
    // So does the length of a short run.
    "gossip.max-staleness=0 run.updates=50, gossip.max-staleness=0 run.updates=2000",
    "gossip.capacity=fixed gossip.rate=0, gossip.capacity=fixed gossip.rate=80"
  })
  void shouldDifferInOneLineAlone(String one, String other) {
    for (String data : List.of("fashion-mini", "@/classes.csv", "@/words.svm run.model=logistic")) {
      List<String> first = load("data.source=" + data + " " + one).render().lines().toList();
      List<String> second = load("data.source=" + data + " " + other).render().lines().toList();

      assertThat(second).hasSameSizeAs(first);
      assertThat(
              IntStream.range(0, first.size())
                  .filter(line -> !first.get(line).equals(second.get(line))))
          .as(data)
          .hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"fashion-mini", "@/classes.csv", "@/words.svm run.model=logistic"})
  void shouldChangeNoDefaultButTheStalenessBoundForALargeTarget(String data) {
    String target = "data.source=" + data + " gossip.staleness-target=";
    String expected =
        load(target + 1)
            .render()
            .replace("staleness-target = 1", "staleness-target = 4")
            .replace("# auto: 7; so that machines", "# auto: 8; so that machines");

    assertThat(load(target + 4).render()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "run.updates=auto, 2000, true",
    "run.seconds=5, 2000, true",
    "run.seconds=5 run.updates=0, 0, false",
    "run.updates=2000, 2000, false",
    "steps.tau=4, 2000, true",
    "gossip.between-machines=push, 2000, true",
    "run.learners=1, 2000, false",
    "algorithm.name=gossip, 2000, false",
    "algorithm.name=local-sgd, 2000, false",
    "clock.kind=paced, 2000, false",
    "gossip.capacity=fixed, 2000, false",
    "run.stages=2, 2000, false",
    "data.source=@/classes.csv data.schema=@/schema.json privacy.epsilon=1 privacy.delta=1e-4, 200, false"
  })
  void shouldShareTheUpdatesOnlyWhereLearnersMayRunAtTheirOwnSpeeds(
      String given, long updates, boolean areShared) throws IOException {
    Path stored = Files.writeString(folder.resolve("limit.conf"), load(given).render());

    for (RunConfig config : List.of(load(given), RunConfig.load(Optional.of(stored), List.of()))) {
      assertThat(config.describe().limits().updates()).isEqualTo(updates);
      assertThat(config.describe().limits().areUpdatesShared()).isEqualTo(areShared);
    }
  }

  @Test
  void shouldLeaveTheBatchSizeToTheModelInTheTemplate() throws IOException {
    write("batch.csv", "x,y\n", row -> row % 7 + "," + row % 2);
    Path template = Files.writeString(folder.resolve("batch.conf"), ConfigReference.hocon());
    String tabular = "data.source=@/batch.csv run.model=tabular";

    assertThat(ConfigReference.hocon().lines().filter(line -> line.matches("  # [a-z-]+ = \\S+")))
        .containsExactly("  # batch = 32");
    assertThat(values(RunConfig.load(Optional.of(template), split(tabular))))
        .containsEntry("steps.batch", "256");
    assertThat(values(RunConfig.load(Optional.of(template), split(tabular + " steps.batch=32"))))
        .containsEntry("steps.batch", "32");
  }

  @Test
  void shouldKeepGossipAndTheLengthOfTheRunFromTheRulesOfTheOptimizer() {
    Set<Key<?>> inputs = new HashSet<>();
    Stream.of(Keys.OPTIMIZER, Keys.STEP_SIZE, Keys.MOMENTUM, Keys.WEIGHT_DECAY)
        .forEach(key -> addWithInputs(key, inputs));

    assertThat(inputs)
        .contains(Keys.SOURCE, Keys.MODEL, Keys.ALGORITHM)
        .doesNotContain(Keys.STALENESS_TARGET, Keys.GOSSIP_RATE, Keys.UPDATES, Keys.SECONDS);
  }

  @Test
  void shouldHaveARuleForEveryAutoKeyThatIsNotLeftToANodeOrTheReader() {
    assertThat(
            Keys.all().stream()
                .filter(
                    key -> key.defaultText().equals(Key.AUTO) && !Resolver.RULES.containsKey(key)))
        .containsExactlyInAnyOrder(
            Keys.CHECKPOINT_DIR,
            Keys.HEADER,
            Keys.EVALUATION_SETS,
            Keys.SHARDED,
            Keys.DATA_SEED,
            Keys.LANES,
            Keys.AERON_DIRECTORY,
            Keys.OUTPUT_DIRECTORY);
  }

  @Test
  void shouldFitTheWeightDecayToTheRowsAndNotToTheSizeOfTheFile() throws IOException {
    write("short.csv", "a,y\n", i -> i + "," + i % 2);
    write("padded.csv", "a,y\n", i -> i + "," + i % 2 + "\n".repeat(30_000));

    assertThat(Files.size(folder.resolve("padded.csv"))).isGreaterThan(2_000_000);
    assertThat(values(load("data.source=@/padded.csv")).get("steps.weight-decay"))
        .isEqualTo(values(load("data.source=@/short.csv")).get("steps.weight-decay"))
        .isEqualTo("1");
  }

  @ParameterizedTest
  @CsvSource({
    "run.seed=1, ''",
    "steps.size=0.1, ''",
    "gossip.weight=0.5 gossip.mixing=uniform gossip.protocol=push, ''",
    "data.source=@/classes.csv steps.size=0.01 steps.optimizer=adam, ''",
    "data.source=@/classes.csv steps.size=0.01 steps.momentum=0.5, ''",
    "steps.momentum=0.9, steps.optimizer = momentum: selected by steps.momentum",
    "data.source=@/classes.csv data.schema=@/schema.json privacy.epsilon=1 steps.size=0.01, ''",
    "data.source=@/classes.csv data.schema=@/schema.json privacy.epsilon=1 steps.momentum=0.9, steps.optimizer = momentum: selected by steps.momentum in place of sgd",
    "steps.tau=1, gossip.between-machines = push: selected by steps.tau",
    "steps.atomic=true, gossip.between-machines = push: selected by steps.atomic",
    "clock.lead=2, gossip.between-machines = push: selected by clock.lead",
    "clock.lead=2 algorithm.name=primal-gossip, gossip.between-machines = push: selected by clock.lead",
    "clock.lead=0, ''",
    "steps.tau=4 algorithm.name=gossip, ''",
    "steps.tau=4 clock.lead=2 gossip.between-machines=exchange, ''",
    "gossip.mixing=age, algorithm.name = gossip: selected by gossip.mixing",
    "run.learners=1, algorithm.name = gossip: selected by run.learners",
    "clock.kind=paced, gossip.control = off: the controller between machines is on only with clock.kind",
    "gossip.control=off, gossip.control = off: no controller"
  })
  void shouldAnnounceASelectedValueAndAControllerThatIsOff(String given, String line) {
    List<DerivedValue> announced = load(given).announced();

    assertThat(announced)
        .hasSize(line.isEmpty() ? 0 : 1)
        .allMatch(value -> value.toString().startsWith(line));
  }

  @ParameterizedTest
  @CsvSource({
    "privacy.epsilon=0, ''",
    "privacy.epsilon=1, none",
    "privacy.epsilon=1 data.holdout-by=site, site"
  })
  void shouldChooseNoSplitFromTheRowsUnderDifferentialPrivacy(String given, String column) {
    RunConfig config = load("data.source=@/classes.csv data.schema=@/schema.json " + given);

    assertThat(config.describe().data().source().option("holdout-by")).isEqualTo(column);
  }

  @Test
  void shouldKeepEachReasonAsAComment() {
    assertThat(load("data.source=@/classes.csv").render())
        .contains("  # auto: a table with IID partitions\n  optimizer = \"adam\"\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run.model=logistic",
        "run.model=linear",
        "run.model=mlp:8",
        "run.model=logistic algorithm.name=anchored-gossip",
        "run.model=logistic privacy.epsilon=1"
      })
  void shouldChangeNothingAmongSitesWhenADerivedValueIsStated(String given) {
    Map<String, String> keys =
        split(given).stream()
            .map(each -> each.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    RunConfig config = SiteConfig.load(keys, 3, 30_000, 5, false);

    for (DerivedValue value : config.derived()) {
      Map<String, String> more = new TreeMap<>(keys);
      more.put(value.key(), value.value());
      assertThat(values(SiteConfig.load(more, 3, 30_000, 5, false)))
          .as("%s", value)
          .isEqualTo(values(config));
    }
  }

  @Test
  void shouldSendTheSameKeysToTheSitesFromAFileAsFromOverrides() throws IOException {
    Path file = Files.writeString(folder.resolve("sites.conf"), "run.updates = 2000");
    Path template = Files.writeString(folder.resolve("template.conf"), ConfigReference.hocon());

    assertThat(new SiteConfig(Optional.of(file), List.of()).forSites())
        .isEqualTo(new SiteConfig(Optional.empty(), List.of("run.updates=2000")).forSites())
        .isEqualTo(Map.of("run.updates", "2000"));
    assertThat(new SiteConfig(Optional.of(template), List.of()).forSites())
        .doesNotContainKeys("run.updates", "run.model", "privacy.epsilon");
  }

  @ParameterizedTest
  @CsvSource({"auto, true", "250ms, false"})
  void shouldLimitEvaluationOnlyWithoutAStatedInterval(String interval, boolean isLimited)
      throws IOException {
    RunConfig given = load("measuring.evaluation=" + interval);
    Path stored = Files.writeString(folder.resolve("evaluation.conf"), given.render());

    for (RunConfig config : List.of(given, RunConfig.load(Optional.of(stored), List.of()))) {
      assertThat(config.describe().measuring().evaluationSeconds()).isEqualTo(0.25);
      assertThat(config.describe().measuring().limitsEvaluation()).isEqualTo(isLimited);
    }
  }

  @Test
  void shouldSendSitesAnEvaluationIntervalThatEveryReleaseReads() {
    Map<String, String> sent =
        new SiteConfig(Optional.empty(), List.of("measuring.evaluation=auto")).forSites();

    assertThat(sent).isEmpty();
    assertThat(SiteConfig.load(sent, 3, 30_000, 5, false).text("measuring.evaluation"))
        .isEqualTo("250ms");
  }

  private static void addWithInputs(Key<?> key, Set<Key<?>> found) {
    if (found.add(key) && Resolver.RULES.containsKey(key)) {
      Resolver.RULES.get(key).inputs().forEach(input -> addWithInputs(input, found));
    }
  }

  /** Returns every value of config.conf in HOCON syntax, with the algorithm's own settings. */
  private static Map<String, String> values(RunConfig config) {
    Config stored = ConfigFactory.parseString(config.render());
    Map<String, String> values = new TreeMap<>();
    stored
        .entrySet()
        .forEach(entry ->
            values.put(entry.getKey(), entry.getValue().render(ConfigRenderOptions.concise())));
    return values;
  }

  private static RunConfig load(String given) {
    return RunConfig.load(Optional.empty(), split(given));
  }

  private static List<String> split(String settings) {
    return Stream.of(settings.split(" ", -1))
        .map(each -> each.replace("@", folder.toString()))
        .toList();
  }

  private static void write(String name, String header, IntFunction<String> row)
      throws IOException {
    Files.writeString(
        folder.resolve(name),
        IntStream.range(0, 100).mapToObj(row).collect(Collectors.joining("\n", header, "\n")));
  }
}
