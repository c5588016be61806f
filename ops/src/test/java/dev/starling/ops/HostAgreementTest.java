package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.Spread;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.process.ExitCode;
import dev.starling.rundir.RunDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Trains the same run in the simulator, in one JVM and in three, and compares every key of {@code
 * summary.json} and every column of {@code metrics.csv}. A name that no rule matches must be equal
 * on all hosts, so a new key or column is covered without a change here.
 *
 * <p>The seed decides the times and peers of all hosts, so they differ only by scheduling delays.
 * Low rates keep those delays small against the time between events. No count, rate or mean of a
 * paced run has a tolerance that would hide a factor of 2, except counts below 36. The delay of a
 * stage depends on the step time, and only has to be present.
 *
 * <p>Three JVMs with two learners each send both within a node and between nodes. So for the paced
 * runs, the comparison with one JVM is in the long tier.
 */
@Tag("system")
class HostAgreementTest {
  private static final String COMMON =
      " --learners 6 --data digits --split iid --seed 7 --quiet --set output.report=false";

  /** With an automatic interval, real hosts write too few rows for a stable median. */
  private static final String PACED =
      " --model softmax --update-rate 10 --updates 150 --set measuring.evaluation=250ms";

  private static final String ONE_JVM = "train";
  private static final String THREE_JVMS = "local --jvms 3";

  /** Names of timing, memory and transport, which a host may lack. */
  private static final String OF_ONE_HOST =
      String.join(
          "|",
          "updates.lateMs.*|gossip.lateMs.*|lanes.*|checkpoints.*|lateMsP99|gossipLateMsP99",
          "laneBusy.*|(updates.slowest|staleness.stalest).(symptom|share)",
          "memory.*|heapMegabytes|residentMegabytes",
          "transport.*|gossip.clamp.*|gossip.dropped.*");

  /**
   * Names that depend on the duration of a step. Stages need the natural clock, on which a real
   * step takes as long as the machine needs and a simulated one takes a configured time.
   */
  private static final String OF_STEP_TIME =
      String.join(
          "|",
          "run.seconds|seconds|updates.rate|updateRate|accuracy.worstSecondsTo80|updates.slowest.*",
          "staleness[A-Z].*|stalest.*|pairsNeverHeard|informationAgeMs");

  /** Columns of momentary values, compared by their median; the others by their last value. */
  private static final String MOMENTARY =
      ".*Rate|staleness.*|informationAgeMs|predictedStaleness|clampedShare|trainingLoss";

  /** The first matching rule applies. Every host must have these names. */
  private static final List<Rule> RULES =
      List.of(
          // These identify the host.
          Rule.present("run.(id|host|nodes)"),
          // Among equal learners, timing decides which one is last, and why.
          Rule.present("(updates.slowest|staleness.stalest).(learner|cause)|s.*estLearner"),
          // Only the order of mixing differs. 0.02 is 7 of the 359 test samples.
          Rule.within(
              "accuracy.(min|median|mean|max)|classes.balancedAccuracy|fit.(training|test)(D2)?",
              0.02),
          Rule.within("bounds.(centralised|isolated.*)", 0.02),
          Rule.within("metrics.(rocAuc|prAuc|f1)", 0.02),
          Rule.factor("loss.*|metrics.logLoss", 1.1, 0),
          // The median over the rows of a falling curve depends on when each host writes its rows.
          Rule.factor("trainingLoss", 1.5, 0),
          // The validation set has 180 samples, and a class has about 36 test samples.
          Rule.within("accuracy(Min|Median|Max)|bounds.validation.*", 0.04),
          Rule.within("classes.rows.*(recall|precision)", 0.2),
          // The learning rate ends at 0, so gossiping models agree up to a remainder below 1e-4.
          Rule.factor("consensus.rms|consensusRms", 1.2, 1e-4),
          // Both hosts count the same events: nearly every push is mixed. A real frame is padded,
          // which adds 3 to 6 % to the bytes of this model.
          Rule.within(".*[mM]ixedPerSent", 0.03),
          Rule.factor(".*[bB]ytesPerSent", 1.08, 0),
          Rule.factor("gossip.(sent|mixed)|pushes(Sent|Mixed)", 1.15, 0),
          Rule.factor("gossip.bytes|gossipBytes", 1.25, 0),
          Rule.factor("anchor.*", 1.3, 0),
          // Pushes in flight at the end, and those skipped or repeated after a stall: 4 % of 900.
          Rule.within("gossip.(lost|partial|busy)|pushes(Lost|Partial|Busy)|framesDropped", 36),
          Rule.within("clampedShare", 0.2),
          Rule.factor("run.seconds|seconds|(updates|gossip).rate", 1.15, 0),
          // A row covers only some 15 updates, so its rates move in coarse steps.
          Rule.factor(".*Rate", 1.35, 0),
          // Each node stops comparing its learners when its own first one finishes: with three
          // nodes, anywhere from the run's first finish, at about 120 updates, to the limit of 150.
          Rule.factor("(updates.slowest|staleness.stalest).(updates|medianUpdates)", 1.3, 0),
          // A node samples the start and the end of the steady state once per report.
          Rule.factor("staleness.windowSeconds", 1.25, 0),
          Rule.factor("accuracy.worstSecondsTo80", 1.5, 1),
          // Tails and quantiles are small integers, or are set by the longest stall.
          Rule.factor("staleness.(p50|p99|max)|staleness(P99|Max)", 1.5, 1),
          Rule.factor("staleness.(se|age.max|age.p99|age.p50)", 1.9, 0),
          // The hosts may name different learners as the slowest, and those differ in staleness.
          Rule.factor("updates.slowest.staleness", 1.7, 0),
          Rule.factor("staleness.(mean|steps|worstHolder|law|local)|.*[.]staleness", 1.3, 0),
          Rule.factor("staleness.age.(mean|atOrigin|travelled|law)|informationAgeMs", 1.3, 0),
          Rule.factor("staleness[A-Z].*|stalestMean|predictedStaleness", 1.3, 0),
          // The share of time for which the pipeline is full depends on the step time.
          Rule.present("stages.delay.0"));

  @TempDir private Path folder;

  @Test
  void shouldAgreeOnGossip() throws IOException {
    assertAgreementOnGossip(THREE_JVMS);
  }

  @Test
  @Tag("long")
  void shouldAgreeOnGossipInOneJvm() throws IOException {
    assertAgreementOnGossip(ONE_JVM);
  }

  private void assertAgreementOnGossip(String command) throws IOException {
    assertAgreement(
        List.of(command),
        "--algorithm gossip --gossip-rate 10" + PACED,
        OF_ONE_HOST,
        "gossip.bytesPerSent",
        "pushesMixedPerSent",
        "staleness.mean",
        "bounds.centralised");
  }

  @Test
  void shouldAgreeOnAnchoredGossip() throws IOException {
    assertAgreementOnAnchoredGossip(THREE_JVMS);
  }

  @Test
  @Tag("long")
  void shouldAgreeOnAnchoredGossipInOneJvm() throws IOException {
    assertAgreementOnAnchoredGossip(ONE_JVM);
  }

  private void assertAgreementOnAnchoredGossip(String command) throws IOException {
    assertAgreement(
        List.of(command),
        "--algorithm anchored-gossip --gossip-rate 10 --lr 0.3 --no-bounds" + PACED,
        OF_ONE_HOST,
        "anchor.lagUpdates",
        "anchor.pendingSteps",
        "staleness.mean");
  }

  @Test
  void shouldCountTheSameShareOfLostPushes() throws IOException {
    assertShareOfLostPushes(THREE_JVMS);
  }

  @Test
  @Tag("long")
  void shouldCountTheSameShareOfLostPushesInOneJvm() throws IOException {
    assertShareOfLostPushes(ONE_JVM);
  }

  private void assertShareOfLostPushes(String command) throws IOException {
    String run = "--algorithm gossip --gossip-rate 10 --no-bounds" + PACED;
    String faults = " --set faults.enabled=true --set faults.loss=0.2";
    for (Map<String, Object> figures :
        List.of(
            figuresOf("simulate", run + " --set network.loss=0.2"),
            figuresOf(command, run + faults))) {
      // The hosts draw their losses differently; the standard error over 900 pushes is 0.013.
      assertThat((Double) figures.get("gossip.lost") / (Double) figures.get("gossip.sent"))
          .as("seed 7 on %s", figures.get("run.host"))
          .isBetween(0.15, 0.25);
    }
  }

  @Test
  @Tag("long")
  void shouldAgreeOnASynchronousAlgorithm() throws IOException {
    assertAgreementOnASynchronousAlgorithm(THREE_JVMS);
  }

  @Test
  @Tag("long")
  void shouldAgreeOnASynchronousAlgorithmInOneJvm() throws IOException {
    assertAgreementOnASynchronousAlgorithm(ONE_JVM);
  }

  private void assertAgreementOnASynchronousAlgorithm(String command) throws IOException {
    // With measured timeouts, a stall of the machine would cause retransmissions.
    assertAgreement(
        List.of(command),
        "--algorithm dsgd --topology ring --no-bounds --set gossip.timeout=1s" + PACED,
        OF_ONE_HOST,
        "gossip.bytesPerSent",
        "pushesMixedPerSent",
        "staleness.mean");
  }

  @Test
  void shouldAgreeOnARunWithStages() throws IOException {
    // Without gossip the three replicas stay apart, so their consensus distance is not just 0.
    // After 500 updates they differ by 8 validation samples or more, so all hosts save the same
    // replica as the median. After 600, one sample decides.
    assertAgreement(
        List.of(ONE_JVM, THREE_JVMS),
        "--algorithm gossip --gossip-rate 0 --stages 2 --model mlp:16,16 --step-size 0.02 --updates 500 --no-bounds",
        OF_ONE_HOST + "|" + OF_STEP_TIME,
        "consensus.rms",
        "consensusRms",
        "accuracyMedian",
        "stages.delay.0");
  }

  private void assertAgreement(
      List<String> commands, String options, String exempt, String... expected) throws IOException {
    Map<String, Object> simulated = figuresOf("simulate", options);
    SoftAssertions softly = new SoftAssertions();
    assertThat(simulated).containsKeys(expected);
    for (String command : commands) {
      Map<String, Object> real = figuresOf(command, options);
      Set<String> names = new TreeSet<>(simulated.keySet());
      names.addAll(real.keySet());
      names.removeIf(name -> name.matches(exempt));
      for (String name : names) {
        softly
            .assertThat(agree(name, simulated.get(name), real.get(name)))
            .as(
                "%s, seed 7: %s simulated, %s by %s",
                name, simulated.get(name), real.get(name), command)
            .isTrue();
      }
    }
    softly.assertAll();
  }

  @Test
  void shouldNoticeAFigureThatIsCountedTwice() throws IOException {
    Map<String, Object> figures =
        figuresOf("simulate", "--algorithm gossip --gossip-rate 10 --no-bounds" + PACED);
    figures.keySet().removeIf(name -> !name.matches("(gossip|pushes|update|staleness).*"));
    // Learner ids are not quantities, and a small median may be off by one.
    figures.keySet().removeIf(name -> name.matches(OF_ONE_HOST + "|.*learner"));
    figures.values().removeIf(value -> !(value instanceof Double number && number > 0));
    figures
        .entrySet()
        .removeIf(figure -> figure.getKey().endsWith("p50") && (Double) figure.getValue() <= 2);

    assertThat(figures)
        .hasSizeGreaterThan(30)
        .allSatisfy(
            (name, value) -> assertThat(agree(name, value, 2 * (Double) value)).as(name).isFalse());
  }

  private static boolean agree(String name, Object simulated, Object real) {
    return simulated != null
        && real != null
        && RULES.stream()
            .filter(rule -> name.matches(rule.names()))
            .findFirst()
            .map(rule -> rule.agreement().test(simulated, real))
            .orElse(simulated.equals(real));
  }

  /** Returns the summary's values by dotted key, and one value for each non-empty column. */
  private Map<String, Object> figuresOf(String command, String options) throws IOException {
    Path out = folder.resolve(command.replace(" ", ""));
    List<String> words = new ArrayList<>(List.of((command + " " + options + COMMON).split(" ")));
    words.addAll(List.of("--out", out.toString()));
    String[] args = words.toArray(String[]::new);
    Capture run = command.equals(THREE_JVMS) ? Capture.ofChildJvm(folder, args) : Capture.of(args);
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);

    Map<String, Object> figures = new TreeMap<>();
    flatten(
        "", new ObjectMapper().readTree(Files.readString(out.resolve("summary.json"))), figures);
    List<MetricsRow> rows = RunDirectory.open(out).readMetrics();
    for (MetricsColumn column : MetricsColumn.values()) {
      double[] cells =
          rows.stream()
              .map(row -> row.number(column))
              .filter(Objects::nonNull)
              .mapToDouble(cell -> cell)
              .toArray();
      if (cells.length > 0) {
        boolean isMomentary = column.title().matches(MOMENTARY);
        figures.put(
            column.title(), isMomentary ? Spread.of(cells).median() : cells[cells.length - 1]);
      }
    }
    putRatio(figures, "gossip.mixed", "gossip.sent");
    putRatio(figures, "gossip.bytes", "gossip.sent");
    putRatio(figures, "pushesMixed", "pushesSent");
    putRatio(figures, "gossipBytes", "pushesSent");
    return figures;
  }

  /** Adds a count per push sent, which does not depend on how long the run took. */
  private static void putRatio(Map<String, Object> figures, String count, String sent) {
    if (figures.containsKey(sent)) {
      figures.put(count + "PerSent", (Double) figures.get(count) / (Double) figures.get(sent));
    }
  }

  private static void flatten(String key, JsonNode node, Map<String, Object> figures) {
    String prefix = key.isEmpty() ? "" : key + ".";
    if (node.isObject()) {
      node.propertyNames().forEach(name -> flatten(prefix + name, node.get(name), figures));
    } else if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        flatten(prefix + i, node.get(i), figures);
      }
    } else if (!node.isNull()) {
      figures.put(key, node.isNumber() ? (Object) node.asDouble() : node.asString());
    }
  }

  /** The tolerance of the keys and columns that match the regular expression {@code names}. */
  private record Rule(String names, BiPredicate<Object, Object> agreement) {
    static Rule present(String names) {
      return new Rule(names, (a, b) -> true);
    }

    static Rule within(String names, double difference) {
      return factor(names, 1, difference);
    }

    /** The larger value may be up to {@code factor} times the smaller one, plus {@code offset}. */
    static Rule factor(String names, double factor, double offset) {
      return new Rule(
          names,
          (a, b) ->
              Math.max((Double) a, (Double) b)
                  <= factor * Math.min((Double) a, (Double) b) + offset);
    }
  }
}
