package dev.starling.sim.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.AsynchronousAlgorithm;
import dev.starling.algorithm.custom.CustomAlgorithm;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.algorithm.custom.Metric;
import dev.starling.algorithm.custom.SynchronousAlgorithm;
import dev.starling.params.ParameterVector;
import dev.starling.sim.trial.VirtualTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a user's class sees through its context, as the metrics that it records. */
class CustomMetricsTest {
  /** The learning rate is so small that the loss stays that of the initial model. */
  private static final String FILE =
      """
      claim = c, refuted-by = r, engine = learners, seeds = 1
      measure = [%s]
      sweep {
        run { learners = 8, model = "mlp:3", updates = 0, seconds = 20 }
        data { source = digits, split = iid }
        steps { size = 1e-9, batch = 4 }
        clock { kind = paced, update-rate = 20 }
        trial.burn-in = 10
      }
      arms = [{ label = custom, algorithm.name = "class:%s" }, { label = gossip }]
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(classes = {Gossiping.class, Pushing.class, InRounds.class})
  void shouldShowTheTimeTheLossAndTheLayers(Class<?> type) throws IOException {
    Map<String, Double> seen = run(open(type, "time, loss, last-layer, mean-loss"), 0);

    // Steps are spread evenly between the burn-in and the end.
    assertThat(seen.get("time")).isCloseTo(15, within(0.3));
    assertThat(seen.get("loss")).isCloseTo(seen.get("mean-loss"), withinPercentage(5));
    // Three hidden units and a bias for each of ten digits.
    assertThat(seen.get("last-layer")).isEqualTo(40);
  }

  @ParameterizedTest
  @ValueSource(classes = {Gossiping.class, Pushing.class})
  void shouldGiveAMessageTheAgeOfItsLatency(Class<?> type) throws IOException {
    // Learners make 20 updates while a message travels.
    assertThat(run(open(type, "age", "sweep.network.latency=fixed:1"), 0).get("age"))
        .isCloseTo(20, withinPercentage(10));
    assertThat(run(open(type, "age"), 0).get("age")).isBetween(0.0, 1.0);
  }

  @Test
  void shouldKeepTheMeaningOfTheStalenessArgument() throws IOException {
    // With equal latencies, no news of a sender overtakes its message.
    assertThat(run(open(Pushing.class, "known", "sweep.network.latency=fixed:1"), 0))
        .containsEntry("known", 0.0);
  }

  @Test
  void shouldAverageRepeatsAndLeaveOtherArmsWithoutAValue() throws IOException {
    Experiment experiment = open(Gossiping.class, "last-layer", "sweep.trial.repeats=2");

    assertThat(run(experiment, 0).get("last-layer")).isEqualTo(40);
    assertThat(run(experiment, 1).get("last-layer")).isNaN();
  }

  @Test
  void shouldListTheDeclaredMetricsForAMisspeltOne() {
    assertThatThrownBy(() -> open(Gossiping.class, "last-layers"))
        .hasMessageContaining("age, known, last-layer, loss, time");
  }

  @Test
  void shouldRefuseAMetricWhoseNameIsTaken() {
    assertThatThrownBy(() -> open(Shadowing.class, "staleness"))
        .hasMessageContainingAll("e.conf:10", "declares the metric staleness", "rename");
  }

  @Test
  void shouldRefuseToRecordAnUndeclaredMetric() throws IOException {
    Experiment experiment = open(Undeclared.class, "staleness");

    assertThatThrownBy(() -> run(experiment, 0))
        .hasStackTraceContaining("the metric hidden must be a public static final field");
  }

  private Experiment open(Class<?> type, String metrics, String... sets) throws IOException {
    Path file =
        Files.writeString(folder.resolve("e.conf"), FILE.formatted(metrics, type.getName()));
    return ExperimentCatalogue.open(
        file.toString(), List.of(sets), OptionalInt.empty(), new VirtualTrials());
  }

  private static Map<String, Double> run(Experiment experiment, int point) {
    TrialResult result = experiment.points().get(point).trial().run(1);
    List<SweptFigure> columns = experiment.engine().figures();
    assertThat(result.measured()).hasSameSizeAs(columns).hasSameSizeAs(result.theory());
    Map<String, Double> values = new HashMap<>();
    for (SweptFigure figure : experiment.figures()) {
      values.put(figure.key(), result.measured().get(columns.indexOf(figure)));
    }
    return values;
  }

  /** Records what the context shows in each step. */
  public interface Observing extends CustomAlgorithm {
    Metric TIME = Metric.mean("time", "time of a step (s)");
    Metric LOSS = Metric.mean("loss", "loss of a mini-batch");
    Metric LAST_LAYER = Metric.mean("last-layer", "parameters of the last layer");
    Metric AGE = Metric.mean("age", "age of a message");
    Metric KNOWN = Metric.mean("known", "updates known since a message");

    AlgorithmContext context();

    @Override
    default void step(
        ParameterVector model, ParameterVector gradient, double learningRate, Optimizer optimizer) {
      context().record(TIME, context().seconds());
      context().record(LOSS, context().loss());
      context().record(LAST_LAYER, context().layers().get(1).of(gradient).length());
      // NaN outside onMessage, and so skipped.
      context().record(AGE, context().messageAge());
    }
  }

  public record Gossiping(AlgorithmContext context) implements Observing, GossipAlgorithm {
    @Override
    public void onMessage(ParameterVector model, ParameterVector message, int sender, double age) {
      context.record(AGE, age);
    }
  }

  public record Pushing(AlgorithmContext context) implements Observing, AsynchronousAlgorithm {
    @Override
    public int[] selectPeers(long update) {
      return context.randomNeighbours(1, update);
    }

    @Override
    public void onMessage(
        ParameterVector model, ParameterVector message, int sender, long staleness) {
      context.record(AGE, context.messageAge());
      context.record(KNOWN, (double) staleness);
    }
  }

  public record InRounds(AlgorithmContext context) implements Observing, SynchronousAlgorithm {}

  public record Shadowing(AlgorithmContext context) implements SynchronousAlgorithm {
    public static final Metric STALENESS = Metric.mean("staleness", "another staleness");
  }

  public record Undeclared(AlgorithmContext context) implements GossipAlgorithm {
    @Override
    public void onMessage(ParameterVector model, ParameterVector message, int sender, double age) {
      context.record(Metric.mean("hidden", "not declared"), age);
    }
  }
}
