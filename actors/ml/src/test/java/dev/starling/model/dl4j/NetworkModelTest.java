package dev.starling.model.dl4j;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.model.Batch;
import dev.starling.model.LibraryModel;
import dev.starling.model.ModelSpec;
import dev.starling.model.Models;
import dev.starling.params.ParameterVector;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.assertj.core.data.Offset;
import org.deeplearning4j.nn.api.Model;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.conf.NeuralNetConfiguration;
import org.deeplearning4j.nn.conf.layers.BatchNormalization;
import org.deeplearning4j.nn.conf.layers.DenseLayer;
import org.deeplearning4j.nn.conf.layers.Layer;
import org.deeplearning4j.nn.conf.layers.OutputLayer;
import org.deeplearning4j.nn.conf.layers.RnnOutputLayer;
import org.deeplearning4j.nn.conf.layers.misc.FrozenLayer;
import org.deeplearning4j.nn.conf.layers.recurrent.SimpleRnn;
import org.deeplearning4j.nn.graph.ComputationGraph;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.deeplearning4j.util.ModelSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nd4j.linalg.activations.Activation;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.learning.config.Sgd;

final class NetworkModelTest {
  private static final Offset<Float> ROUNDING = Offset.offset(1e-5f);
  private static final int HIDDEN = 5;

  @TempDir private Path folder;

  @Test
  void shouldStepAsLayersOfDl4jDo() throws IOException {
    MultiLayerNetwork theirs = new MultiLayerNetwork(normalised(Trained.CLASSES));
    theirs.init();
    requireSameSteps(theirs, theirs::fit);
  }

  @Test
  void shouldStepAsAGraphOfDl4jDoes() throws IOException {
    ComputationGraph theirs =
        new ComputationGraph(
            settings()
                .graphBuilder()
                .addInputs("in")
                .addLayer("left", hidden(), "in")
                .addLayer("right", hidden(), "in")
                .addLayer("out", output(2 * HIDDEN, Trained.CLASSES), "left", "right")
                .setOutputs("out")
                .build());
    theirs.init();
    requireSameSteps(theirs, (x, y) -> theirs.fit(new INDArray[] {x}, new INDArray[] {y}));
  }

  @Test
  void shouldDrawDropoutFromTheSeedOfTheRun() throws IOException {
    Layer dropping =
        new DenseLayer.Builder().nIn(Trained.FEATURES).nOut(HIDDEN).dropOut(0.5).build();
    Path json = write(settings().list().layer(dropping).layer(output(HIDDEN, 3)).build());
    try (Trained one = new Trained("dl4j:" + json);
        Trained same = new Trained("dl4j:" + json);
        Trained other = new Trained("dl4j:" + json)) {
      one.step(Trained.samples(1), 1);
      other.step(Trained.samples(1), 2);
      same.step(Trained.samples(1), 1);
      assertThat(same.theta()).containsExactly(one.theta());
      assertThat(other.theta()).isNotEqualTo(one.theta());
    }
  }

  @Test
  void shouldWeighASampleThatIsABatchOfItsOwn() throws IOException {
    Path json = write(settings().l2(0).list().layer(output(Trained.FEATURES, 3)).build());
    ModelSpec spec = Models.parse("dl4j:" + json);
    try (dev.starling.model.Model model = spec.create(Trained.FEATURES, Trained.CLASSES, 1);
        Batch batch = Batch.allocate(1, Trained.FEATURES);
        ParameterVector theta = ParameterVector.allocate(model.parameters());
        ParameterVector gradient = ParameterVector.allocate(model.parameters())) {
      batch.addRange(Trained.samples(1), 0, 1);
      double once = model.lossAndGradient(theta, batch, gradient);
      float slope = gradient.get(0);
      batch.weigh(new float[] {2, 2, 2});
      assertThat(model.lossAndGradient(theta, batch, gradient)).isEqualTo(2 * once);
      assertThat(gradient.get(0)).isEqualTo(2 * slope).isNotZero();
    }
  }

  @Test
  void shouldLeaveFrozenLayersAndGiveBackFloats() throws IOException {
    MultiLayerConfiguration network =
        settings()
            .dataType(DataType.DOUBLE)
            .list()
            .layer(new FrozenLayer.Builder().layer(hidden()).build())
            .layer(output(HIDDEN, Trained.CLASSES))
            .build();
    Path zip = folder.resolve("back.zip");
    DataSchema data =
        DataSchema.ofNumbers("x", Trained.FEATURES, Scale.NONE, Target.unnamed(Trained.CLASSES));
    try (dev.starling.model.Model model =
            Models.parse("dl4j:" + write(network)).create(Trained.FEATURES, Trained.CLASSES, 1);
        OutputStream out = Files.newOutputStream(zip)) {
      int frozen = (Trained.FEATURES + 1) * HIDDEN;
      assertThat(model.ownParameters()).hasSize(frozen).startsWith(0).endsWith(frozen - 1);
      ((LibraryModel) model).write(data, new float[model.parameters()], out);
    }
    assertThat(ModelSerializer.restoreMultiLayerNetwork(zip.toFile()).params().dataType())
        .isEqualTo(DataType.FLOAT);
  }

  @Test
  void shouldBeKnownByWhatItIsAndNotByItsFile() throws IOException {
    String one = Models.parse("dl4j:" + write(normalised(3))).fingerprint();
    assertThat(Models.parse("dl4j:" + write(normalised(3))).fingerprint()).isEqualTo(one);
    assertThat(Models.parse("dl4j:" + write(normalised(4))).fingerprint()).isNotEqualTo(one);
  }

  @Test
  void shouldSayWhatCannotBeTrained() throws IOException {
    requireRefusal(normalised(4), "the data have 3 classes, but it has 4 outputs");
    requireRefusal(
        settings().list().layer(hidden()).build(),
        "it does not end in an output layer with a loss function");
    requireRefusal(
        settings()
            .list()
            .layer(new SimpleRnn.Builder().nIn(Trained.FEATURES).nOut(HIDDEN).build())
            .layer(
                new RnnOutputLayer.Builder()
                    .nIn(HIDDEN)
                    .nOut(Trained.CLASSES)
                    .activation(Activation.SOFTMAX)
                    .build())
            .build(),
        "it is recurrent");
    requireRefusal(
        settings().list().layer(output(7, Trained.CLASSES)).build(),
        "does not accept samples of 16 features");
  }

  private void requireSameSteps(Model theirs, BiConsumer<INDArray, INDArray> fit)
      throws IOException {
    Path zip = folder.resolve("network.zip");
    ModelSerializer.writeModel(theirs, zip.toFile(), false);
    try (Trained ours = new Trained("dl4j:" + zip)) {
      assertThat(ours.theta()).containsExactly(theirs.params().toFloatVector());
      for (int step = 0; step < 3; step++) {
        DataSet samples = Trained.samples(step);
        double loss = ours.step(samples, step);
        fit.accept(Trained.features(samples), Trained.labels(samples));
        assertThat((float) loss).isCloseTo((float) theirs.score(), ROUNDING);
        assertThat(ours.theta()).containsExactly(theirs.params().toFloatVector(), ROUNDING);
      }
    }
  }

  private void requireRefusal(MultiLayerConfiguration network, String why) throws IOException {
    Path json = write(network);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Trained("dl4j:" + json))
        .withMessageContainingAll("the network of " + json, why);
  }

  private Path write(MultiLayerConfiguration network) throws IOException {
    return Files.writeString(folder.resolve("network.json"), network.toJson());
  }

  /** Returns the settings shared by the test networks, with the SGD step that Starling uses. */
  private static NeuralNetConfiguration.Builder settings() {
    return new NeuralNetConfiguration.Builder()
        .seed(1)
        .l2(0.01)
        .activation(Activation.TANH)
        .updater(new Sgd(Trained.STEP_SIZE));
  }

  private static MultiLayerConfiguration normalised(int classes) {
    return settings()
        .list()
        .layer(hidden())
        .layer(new BatchNormalization.Builder().nIn(HIDDEN).nOut(HIDDEN).build())
        .layer(output(HIDDEN, classes))
        .build();
  }

  private static Layer hidden() {
    return new DenseLayer.Builder().nIn(Trained.FEATURES).nOut(HIDDEN).build();
  }

  private static Layer output(int inputs, int classes) {
    return new OutputLayer.Builder()
        .nIn(inputs)
        .nOut(classes)
        .activation(Activation.SOFTMAX)
        .build();
  }
}
