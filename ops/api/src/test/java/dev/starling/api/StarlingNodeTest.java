package dev.starling.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.starling.ops.resume.RunStorage;
import dev.starling.ops.resume.StoppedRun;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.util.ModelSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.dataset.api.preprocessor.DataNormalization;
import org.nd4j.linalg.factory.Nd4j;

class StarlingNodeTest {
  private static final int SAMPLES = 300;

  @TempDir private Path folder;

  private static StarlingNode node;

  @BeforeAll
  static void start() {
    node = StarlingNode.start();
  }

  @AfterAll
  static void close() {
    node.close();
  }

  /** Two features; their sum decides. */
  private static float[][] rows() {
    float[][] rows = new float[SAMPLES][];
    for (int row = 0; row < SAMPLES; row++) {
      rows[row] = new float[] {row % 20, 100 * (row / 20)};
    }
    return rows;
  }

  @Test
  void shouldSaveCheckpointsInAKeptDirectoryWithoutAnOption() throws Exception {
    Path run = folder.resolve("run");
    Training training =
        node.train(
            TrainingPlan.of(TrainingData.read("digits"))
                .learners(2)
                .updates(10_000_000)
                .set("checkpoint.interval", "100ms")
                .keepIn(run));
    CountDownLatch due = new CountDownLatch(1);
    training.onProgress(progress -> {
      if (progress.seconds() > 1) {
        due.countDown();
      }
    });
    due.await();
    training.stop();
    training.await();

    assertThat(StoppedRun.find(run, RunStorage.LOCAL).directory().root()).isEqualTo(run);
  }

  @Test
  void shouldTrainOnClassesInMemoryAndPredict() {
    float[][] rows = rows();
    List<String> classes = new ArrayList<>();
    for (float[] row : rows) {
      classes.add(row[0] * 70 + row[1] > 1400 ? "large, \"very\"" : "klein & süß");
    }
    AtomicReference<TrainingProgress> last = new AtomicReference<>();

    TrainingResult result =
        node.train(
                TrainingPlan.of(TrainingData.ofClasses(rows, classes))
                    .learners(3)
                    .model("softmax")
                    .updates(300))
            .onProgress(last::set)
            .await();

    assertThat(result.problems()).isEmpty();
    assertThat(result.worstScore()).isGreaterThan(0.85);
    assertThat(result.wasStopped()).isFalse();
    assertThat(result.updates()).isEqualTo(300);
    assertThat(last.get().updates()).isEqualTo(300);
    Prediction large = result.model().predict(19, 1400);
    assertThat(result.model().withThreshold("klein & süß", 0).predict(19, 1400))
        .isEqualTo(new Prediction("klein & süß", large.probabilities(), Double.NaN));
    assertThatThrownBy(() -> result.model().withThreshold("medium", 0.5))
        .hasMessageContaining("one of two classes");
    assertThat(large.label()).isEqualTo("large, \"very\"");
    assertThat(large.probabilities().values().stream().mapToDouble(p -> p).sum())
        .isCloseTo(1, within(1e-5));
    assertThat(result.model().predict(Map.of("x1", 0, "x2", 0)).label()).isEqualTo("klein & süß");
  }

  @Test
  void shouldTellAMissingValueFromTheMedianWithTheModelTabular() {
    float[][] rows = rows();
    List<String> classes = new ArrayList<>();
    for (int row = 0; row < SAMPLES; row++) {
      rows[row][0] = row % 4 == 0 ? Float.NaN : row % 4;
      classes.add(row % 4 == 0 ? "missing" : "known");
    }

    node.train(
            TrainingPlan.of(TrainingData.ofClasses(rows, classes))
                .learners(2)
                .model("tabular:8")
                .updates(200))
        .await()
        .model()
        .saveIn(folder.resolve("model"));

    TrainedModel model = TrainedModel.open(folder.resolve("model"));
    assertThat(model.predict(2, 700).label()).isEqualTo("known");
    assertThat(model.predict(Float.NaN, 700).label()).isEqualTo("missing");
    assertThat(model.predict(Map.of("x2", 700)).label()).isEqualTo("missing");
  }

  @Test
  void shouldTrainOnNumbersAndKeepTheModel() {
    float[][] rows = rows();
    double[] targets = new double[SAMPLES];
    for (int row = 0; row < SAMPLES; row++) {
      targets[row] = 5 * rows[row][0] + rows[row][1];
    }

    TrainingResult result =
        node.train(
                TrainingPlan.of(TrainingData.ofNumbers(rows, targets))
                    .learners(1)
                    .model("linear")
                    .updates(500))
            .await();
    result.model().saveIn(folder.resolve("model"));

    assertThat(result.worstScore()).isGreaterThan(0.95);
    Prediction told = TrainedModel.open(folder.resolve("model")).predict(10, 700);
    assertThat(told.number()).isCloseTo(750, within(30.0));
    assertThat(told.label()).isEmpty();
  }

  @Test
  void shouldTrainANetworkOfDl4jAndGiveItBack() throws IOException {
    float[][] rows = rows();
    List<String> classes = new ArrayList<>();
    for (float[] row : rows) {
      classes.add(row[0] > 9 ? "right" : "left");
    }
    MultiLayerNetwork network =
        new MultiLayerNetwork(
            new NeuralNetConfiguration.Builder()
                .seed(1)
                .list()
                .layer(
                    new OutputLayer.Builder().nIn(2).nOut(2).activation(Activation.SOFTMAX).build())
                .build());
    network.init();
    Path run = folder.resolve("run");

    TrainedModel model =
        node.train(
                TrainingPlan.of(TrainingData.ofClasses(rows, classes))
                    .learners(2)
                    .model(network)
                    .set("data.split", "iid")
                    .updates(50)
                    .keepIn(run))
            .await()
            .model();

    assertThat(model.predict(19, 700).label()).isEqualTo("right");
    File file = run.resolve("model.dl4j.zip").toFile();
    MultiLayerNetwork back = ModelSerializer.restoreMultiLayerNetwork(file);
    assertThat(back.params().toFloatVector()).containsExactly(model.parameters());
    INDArray sample = Nd4j.create(new float[][] {{8, 300}});
    DataNormalization normalizer = ModelSerializer.restoreNormalizerFromFile(file);
    normalizer.transform(sample);
    assertThat(back.output(sample).getDouble(0, model.classes().indexOf("left")))
        .isCloseTo(model.predict(8, 300).probabilities().get("left"), within(1e-5));
  }

  @Test
  void shouldEndEarlyWhenAskedTo() {
    Training training =
        node.train(
            TrainingPlan.of(TrainingData.read("digits"))
                .learners(2)
                .model("softmax")
                .updates(1_000_000));
    training.onProgress(progress -> training.stop());

    TrainingResult result = training.await();

    assertThat(result.wasStopped()).isTrue();
    assertThat(result.model().classes()).hasSize(10);
  }

  @Test
  void shouldSayAtOnceWhatIsWrongWithAPlan() {
    TrainingPlan plan = TrainingPlan.of(TrainingData.read("digits"));
    assertThatThrownBy(() -> node.train(plan.learners(0)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("run.learners");
    assertThatThrownBy(() -> node.train(plan.set("run.lerners", "3")))
        .hasMessageContaining("run.lerners");
    assertThatThrownBy(() -> TrainingData.ofClasses(new float[2][3], List.of("a")))
        .hasMessageContaining("2 rows of features and 1 targets");
  }

  @Test
  void shouldFailWithTheReasonWhenDataCannotBeRead() {
    Training training =
        node.train(TrainingPlan.of(TrainingData.read(folder.resolve("none.csv").toString())));
    assertThatThrownBy(training::await)
        .isInstanceOf(StarlingException.class)
        .hasMessageContaining("none.csv");
    assertThatThrownBy(() -> TrainedModel.open(folder.resolve("none")))
        .isInstanceOf(StarlingException.class);
  }

  @Test
  void shouldTrainInTheOrderOfTheCalls() {
    TrainingPlan plan =
        TrainingPlan.of(TrainingData.read("digits")).learners(1).model("softmax").updates(20);
    Training first = node.train(plan);
    Training dropped = node.train(plan);
    Training last = node.train(plan);
    dropped.stop();

    assertThat(last.await().updates()).isEqualTo(20);
    assertThat(first.result()).isCompleted();
    assertThatThrownBy(dropped::await).isInstanceOf(CancellationException.class);
  }

  @Test
  void shouldGoOnWithoutAListenerThatFails() {
    TrainingPlan plan = TrainingPlan.of(TrainingData.read("digits")).model("softmax").updates(50);
    Training training = node.train(plan.learners(2));
    training.onProgress(progress -> {
      throw new IllegalStateException("on purpose");
    });

    assertThat(training.await().updates()).isEqualTo(50);
  }

  @Test
  void shouldEndWithoutAResultWhenItIsStoppedAtOnceOrItsNodeIsClosed() {
    TrainingPlan plan =
        TrainingPlan.of(TrainingData.read("digits")).model("softmax").updates(1_000_000);
    Training stopped = node.train(plan);
    Thread.currentThread().interrupt();
    assertThatThrownBy(stopped::await)
        .isInstanceOf(StarlingException.class)
        .hasMessageContaining("interrupted");
    assertThat(Thread.interrupted()).isTrue();
    stopped.stop();
    assertThatThrownBy(stopped::await).isInstanceOf(CancellationException.class);

    StarlingNode other = StarlingNode.start();
    Training left = other.train(plan);
    other.close();
    assertThatThrownBy(() -> other.train(plan))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("this node is closed");
    assertThatThrownBy(left::await)
        .isInstanceOf(CancellationException.class)
        .hasMessageContaining("closed");
  }

  @Test
  void shouldRefuseSamplesThatATableWouldChange() {
    float[][] rows = {{1}, {2}};
    assertThatThrownBy(() -> TrainingData.ofClasses(rows, List.of("a", "NA")))
        .hasMessage(
            "the class 'NA' of sample 1 denotes a missing value in tables: choose"
                + " another name");
    assertThatThrownBy(() -> TrainingData.ofClasses(rows, List.of("1.0", "2")))
        .hasMessageContaining("use that spelling");
    assertThatThrownBy(() -> TrainingData.ofClasses(rows, List.of("a ", "b")))
        .hasMessageContaining("leading or trailing whitespace");
    assertThatThrownBy(() -> TrainingData.ofNumbers(new float[][] {{Float.NaN}}, new double[] {1}))
        .hasMessageContaining("feature 0 is missing (NaN) in all samples");
  }

  @Test
  void shouldRefuseSamplesThatTeachNothing() {
    float[][] rows = {{1, 2}, {3, Float.NEGATIVE_INFINITY}};
    assertThatThrownBy(() -> TrainingData.ofClasses(rows, List.of("a", "b")))
        .hasMessageContaining("feature 1 of sample 1 is infinite");
    rows[1] = new float[] {3};
    assertThatThrownBy(() -> TrainingData.ofNumbers(rows, new double[2]))
        .hasMessageContaining("sample 1 has 1 features, and sample 0 has 2");
    rows[1] = new float[] {3, 4};
    assertThatThrownBy(() -> TrainingData.ofClasses(rows, List.of("rose", "rose")))
        .hasMessageContaining("all samples are of class 'rose'");
    assertThatThrownBy(() -> TrainingData.ofClasses(new float[0][], List.of()))
        .hasMessage("there are no samples");
    rows[1][0] = Float.NaN;
    TrainingPlan plan = TrainingPlan.of(TrainingData.ofClasses(rows, List.of("a", "b")));
    assertThatThrownBy(() -> node.train(plan.set("data.missing", "refuse")))
        .hasMessageContaining("feature 0 of sample 1 is missing");
  }
}
