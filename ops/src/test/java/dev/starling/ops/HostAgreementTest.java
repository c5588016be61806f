package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.ops.process.ExitCode;
import dev.starling.rundir.RunDirectory;
import dev.starling.summary.Spread;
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

/**
 * Trains the same run in the simulator, in one JVM and in three, and compares every key of {@code
 * summary.json} and every column of {@code metrics.csv}. A name that no rule below matches must be
 * equal on all hosts, so a new key or column is covered without a change here.
 */
@Tag("system")
class HostAgreementTest {
  /** Fixed, low rates: the seed decides the pushes, and a loaded machine can keep up. */
  private static final String OPTIONS =
      "--learners 6 --data digits --model softmax --split iid --update-rate 25 --gossip-rate 50"
          + " --updates 300 --seed 7 --quiet --set output.report=false";

  /** Names of timing, memory and transport, which a host may lack. */
  private static final String OF_ONE_HOST =
      String.join(
          "|",
          "updates.lateMs.*|gossip.lateMs.*|lanes.*|checkpoints.*|lateMsP99|gossipLateMsP99",
          "laneBusy.*|(updates.slowest|staleness.stalest).(symptom|share)",
          "memory.*|heapMegabytes|residentMegabytes",
          "gossip.clamp.*|gossip.dropped.*");

  /** Columns of momentary values, compared by their median; the others by their last value. */
  private static final String MOMENTARY = ".*Rate|staleness.*|informationAgeMs|predictedStaleness";

  /** The first matching rule applies. Every host must have these names. */
  private static final List<Rule> RULES =
      List.of(
          // These identify the host.
          Rule.present("run.(id|host|nodes)"),
          // With equal learners, chance and the scheduler decide who is last, and why.
          Rule.present("(updates.slowest|staleness.stalest).(learner|cause)|s.*estLearner"),
          // Back-pressure, and the maximum over time, measure the longest stall of the machine.
          Rule.present("gossip.busy|pushesBusy|clampedShare|staleness.(max|se|age.max|age.p99)"),
          // Only the order of mixing differs. 0.03 is 11 of the 359 test samples.
          Rule.within(
              "accuracy.(min|median|max)|classes.balancedAccuracy|fit.(training|test)", 0.03),
          Rule.within("bounds.(centralised|isolated.*)", 0.03),
          // Stalls change the path of training: three JVMs ended 6 % higher at a load of 21 on two
          // cores.
          Rule.factor("loss.*", 1.25, 0),
          // The validation set has 180 samples, and a class has about 36 test samples.
          Rule.within("accuracy(Min|Median|Max)", 0.05),
          Rule.within("classes.rows.*(recall|precision)", 0.2),
          // The learning rate ends at 0, so the models converge; without gossip they are 0.02
          // apart.
          Rule.within("consensus.rms|consensusRms", 0.002),
          // No push is lost, except for those in flight at the end: 5 % of about 3,600.
          Rule.within("gossip.(lost|partial)|pushes(Lost|Partial)|framesDropped", 180),
          // A stalled node makes up for its updates, but skips gossip ticks and delays the end.
          Rule.factor("run.seconds|seconds|updates.rate|updateRate|gossip.rate|gossipRate", 3, 0),
          Rule.factor("gossip.(sent|mixed|bytes)|pushes(Sent|Mixed)|gossipBytes|carriedRate", 3, 0),
          Rule.factor("(updates.slowest|staleness.stalest).(updates|medianUpdates)", 3, 0),
          // Staleness grows with every stall: information was 4 times as old at a load of 13 on two
          // cores. A factor of 10 still finds a wrong unit; the value itself has tests of its own.
          Rule.factor("staleness.(mean|p50|p99|worstHolder|law|local|windowSeconds)", 10, 2),
          Rule.factor("staleness.age.(mean|atOrigin|travelled|law|p50)|informationAgeMs", 10, 100),
          Rule.factor(".*\\.staleness|staleness[A-Z].*|stalestMean|predictedStaleness", 10, 2),
          Rule.factor("accuracy.worstSecondsTo80", 10, 2));

  @TempDir private Path folder;

  @Test
  void shouldReportTheSameKeysAndColumnsInTheSimulatorInOneJvmAndInThree() throws IOException {
    Map<String, Object> simulated = figuresOf("simulate");
    SoftAssertions softly = new SoftAssertions();

    assertThat(simulated).containsKeys("gossip.lost", "staleness.mean", "pushesLost");
    for (String command : List.of("train", "local --jvms 3")) {
      Map<String, Object> real = figuresOf(command);
      Set<String> names = new TreeSet<>(simulated.keySet());
      names.addAll(real.keySet());
      names.removeIf(name -> name.matches(OF_ONE_HOST));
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
  private Map<String, Object> figuresOf(String command) throws IOException {
    Path out = folder.resolve(command.replace(" ", ""));
    List<String> words = new ArrayList<>(List.of((command + " " + OPTIONS).split(" ")));
    words.addAll(List.of("--out", out.toString()));
    Capture run = Capture.of(words.toArray(String[]::new));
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
    return figures;
  }

  private static void flatten(String key, JsonNode node, Map<String, Object> figures) {
    String prefix = key.isEmpty() ? "" : key + ".";
    if (node.isObject()) {
      node.fieldNames().forEachRemaining(name -> flatten(prefix + name, node.get(name), figures));
    } else if (node.isArray()) {
      for (int i = 0; i < node.size(); i++) {
        flatten(prefix + i, node.get(i), figures);
      }
    } else {
      figures.put(key, node.isNumber() ? (Object) node.asDouble() : node.asText());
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
