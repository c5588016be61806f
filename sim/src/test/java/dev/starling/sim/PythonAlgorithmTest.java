package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.starling.algorithm.Optimizer;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.custom.AlgorithmContext;
import dev.starling.algorithm.custom.AsynchronousAlgorithm;
import dev.starling.algorithm.custom.CustomAlgorithm;
import dev.starling.algorithm.custom.GossipAlgorithm;
import dev.starling.algorithm.custom.SynchronousAlgorithm;
import dev.starling.algorithm.registry.AlgorithmRegistry;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.python.PythonWorker;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates the algorithms in the resource rules.py. */
class PythonAlgorithmTest {
  private static final String RUN =
      "run.seed=1 run.learners=5 run.model=mlp:3 data.source=synthetic:sine?samples=200"
          + " data.split=iid steps.batch=2 steps.optimizer=adam steps.size=0.01 clock.kind=paced"
          + " clock.update-rate=20 run.updates=0 run.seconds=4 ";

  private static final String CHURN =
      " churn.mean-up=1s churn.mean-down=100ms churn.checkpoint=200ms";

  @TempDir private static Path folder;

  @BeforeAll
  static void copyRules() throws IOException, InterruptedException {
    System.setProperty(
        PythonWorker.PROPERTY,
        System.getenv().getOrDefault(PythonWorker.VARIABLE, "/usr/bin/python3"));
    assumeTrue(
        new ProcessBuilder("env", PythonWorker.interpreter(), "-c", "import numpy")
                .start()
                .waitFor()
            == 0,
        "no Python with NumPy");
    try (InputStream rules = PythonAlgorithmTest.class.getResourceAsStream("rules.py")) {
      Files.copy(rules, folder.resolve("rules.py"));
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Gossiping.class, Pushing.class, InRounds.class})
  void shouldGiveTheTraceAndTheModelsOfTheSameRuleInJava(Class<?> twin) {
    String keys =
        RUN
            + "algorithm.beta=0.25 algorithm.period=3 run.topology=ring network.loss=0.1"
            + " network.latency=exponential:0.05";

    // A learner that returns from a checkpoint goes on with the state that it has saved.
    for (String run : new String[] {keys, keys + CHURN}) {
      VirtualOutcome java = Configured.run(run, "algorithm.name=class:" + twin.getName());
      VirtualOutcome python = Configured.run(run, rule(twin.getSimpleName()));

      assertThat(python.traceHash()).isEqualTo(java.traceHash());
      assertThat(python.parameterHash()).isEqualTo(java.parameterHash());
    }
  }

  @Test
  void shouldGoOnCountingUpdatesAfterACheckpoint() {
    assertThat(Configured.run(RUN + CHURN, rule("Counts")).learners()).isNotEmpty();
  }

  @Test
  void shouldRepeatARuleThatDrawsFromTheGlobalGenerators() {
    assertThat(Configured.run(RUN, rule("Draws")).parameterHash())
        .isEqualTo(Configured.run(RUN, rule("Draws")).parameterHash());
  }

  @Test
  void shouldBeDecentralizedSgdWithoutAnyMethod() {
    assertThat(Configured.run(RUN, rule("Plain")).parameterHash())
        .isEqualTo(Configured.run(RUN, "algorithm.name=dsgd").parameterHash());
  }

  @Test
  void shouldRunTheConstructorAgainAfterADivergence() {
    assertThat(Configured.run(RUN, rule("Diverges")).counters().get(LearnerCounter.QUARANTINES))
        .isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Raises            | rules.py", line       | ZeroDivisionError
          RaisesAtOnce      | in __init__           | no such thing
          Keeps             | Keeps.on_message      | message.copy()
          Returns           | Returns.on_message    | in place
          SelectsItself     | SelectsItself         | no neighbour
          SelectsNothing    | select_peers          | not None
          HoldsAFunction    | <lambda>              | override save()
          Exits             | the Python worker     | exit code 7
          Incomplete        | Incomplete must       | on_message and select_peers
          OutOfRange        | the default of weight | [0, 1]
          Momentum          | Momentum must         | starling.GossipAlgorithm
          Missing           | does not define       | Missing
          """)
  void shouldSayWhatIsWrongWithAClass(String name, String where, String what) {
    assertThatThrownBy(() -> Configured.run(RUN + CHURN, rule(name)))
        .hasMessageContainingAll(where, what);
  }

  @Test
  void shouldNoticeThatAnImportedFileHasChanged() throws IOException {
    String name =
        "python:"
            + Files.writeString(folder.resolve("main.py"), "from edited import Rule")
            + ":Rule";
    for (int value = 1; value <= 2; value++) {
      String source =
          "from starling import *\nclass Rule(SynchronousAlgorithm): own_weight = Setting(%d)";
      Path file = Files.writeString(folder.resolve("edited.py"), source.formatted(value));
      Files.setLastModifiedTime(file, FileTime.fromMillis(1000L * value));

      Setting setting = AlgorithmRegistry.get(name).setting("own-weight").orElseThrow();
      assertThat(setting.defaultValue()).isEqualTo(value);
    }
  }

  private static String rule(String name) {
    return "algorithm.name=python:" + folder.resolve("rules.py") + ":" + name;
  }

  /** The twin of the class of this name in rules.py, as are the classes below. */
  public abstract static class Momentum implements CustomAlgorithm {
    public static final Setting BETA = Setting.ofDouble("beta", 0.5, "[0, 1)", "Momentum.");
    public static final Setting PERIOD = Setting.ofInt("period", 1, "[1, inf)", "");

    final AlgorithmContext context;
    private final ParameterVector velocity;
    private long steps;

    Momentum(AlgorithmContext context) {
      this.context = context;
      velocity = context.newVector();
    }

    @Override
    public void step(
        ParameterVector model, ParameterVector gradient, double rate, Optimizer optimizer) {
      steps++;
      float beta = (float) context.getDouble(BETA);
      LayerRange last = context.layers().get(context.layers().size() - 1);
      for (int i = 0; i < model.length(); i++) {
        velocity.set(i, velocity.get(i) * beta * (i < last.offset() ? 1 : beta) + gradient.get(i));
      }
      optimizer.step(
          model,
          steps % 3 == 0 ? gradient : velocity,
          steps % 3 == 1 ? rate / (1 + context.seconds() + context.loss()) : rate);
    }

    @Override
    public void save(StateWriter out) {
      out.putLong(steps);
    }

    @Override
    public void restore(StateReader in) {
      steps = in.getLong();
    }

    @Override
    public void reset() {
      steps = 0;
    }

    static void scale(ParameterVector vector, int index, float factor) {
      vector.set(index, vector.get(index) * factor);
    }

    static void mix(ParameterVector model, ParameterVector other, double weight) {
      for (int i = 0; i < model.length(); i++) {
        model.set(i, model.get(i) + (float) weight * (other.get(i) - model.get(i)));
      }
    }
  }

  public abstract static class Messages extends Momentum {
    Messages(AlgorithmContext context) {
      super(context);
    }

    public void writeMessage(ParameterVector model, ParameterVector message, int peer) {
      message.copyFrom(model);
      scale(message, peer, 0.5f);
      scale(model, context.learner(), 0.75f);
    }

    public void afterUpdate(ParameterVector model, long update) {
      scale(model, (int) (update % model.length()), 0.875f);
    }
  }

  public static final class Gossiping extends Messages implements GossipAlgorithm {
    public Gossiping(AlgorithmContext context) {
      super(context);
    }

    @Override
    public void onMessage(ParameterVector model, ParameterVector message, int sender, double age) {
      mix(model, message, 1 / (2 + sender + age));
    }
  }

  public static final class Pushing extends Messages implements AsynchronousAlgorithm {
    public Pushing(AlgorithmContext context) {
      super(context);
    }

    @Override
    public int[] selectPeers(long update) {
      return update % context.getInt(PERIOD) == 0
          ? context.neighbours()
          : context.randomNeighbours(1, update);
    }

    @Override
    public void onMessage(
        ParameterVector model, ParameterVector message, int sender, long staleness) {
      mix(model, message, 1 / ((double) (2 + sender + staleness) + context.messageAge()));
    }
  }

  public static final class InRounds extends Momentum implements SynchronousAlgorithm {
    public InRounds(AlgorithmContext context) {
      super(context);
    }

    @Override
    public int syncPeriod() {
      return context.getInt(PERIOD);
    }

    @Override
    public boolean averagesGlobally(long round) {
      return round % 3 == 0;
    }

    @Override
    public void writeMessage(ParameterVector model, ParameterVector message) {
      message.copyFrom(model);
      scale(message, context.learner(), 0.5f);
    }

    @Override
    public void onAverage(ParameterVector model, ParameterVector average) {
      mix(model, average, 0.75);
    }
  }
}
