package dev.starling.model.dl4j;

import dev.starling.data.DataSet;
import dev.starling.model.Batch;
import dev.starling.model.Model;
import dev.starling.model.Models;
import dev.starling.model.PartitionTask;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.conf.layers.BaseLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.learning.config.Sgd;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * A step of SGD on LeNet, 32 images of 28 × 28: as a learner makes it, and as DL4J's own {@code
 * fit} does. DL4J's batch lies ready, while the learner gathers its own.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(
    value = 1,
    jvmArgsAppend = {
      "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED",
      "-Dorg.bytedeco.javacpp.maxphysicalbytes=0"
    })
@Warmup(iterations = 3, time = 3)
@Measurement(iterations = 10, time = 2)
public class LeNetStepBenchmark {
  private static final int SAMPLES = 1_000;
  private static final int FEATURES = 784;
  private static final int CLASSES = 10;
  private static final int ROWS = 32;
  private static final float STEP_SIZE = 0.01f;

  private final RandomStream order = RandomStream.named(1, "order", 0);
  private final INDArray labels = Nd4j.zeros(ROWS, CLASSES);
  private INDArray features;
  private MultiLayerNetwork theirs;
  private Model model;
  private ParameterVector theta;
  private ParameterVector gradient;
  private Batch batch;
  private PartitionTask task;

  @Setup(Level.Trial)
  public void prepare() {
    float[] pixels = new float[SAMPLES * FEATURES];
    float[] targets = new float[SAMPLES];
    for (int i = 0; i < pixels.length; i++) {
      pixels[i] = (float) order.nextDouble();
    }
    for (int row = 0; row < SAMPLES; row++) {
      targets[row] = row % CLASSES;
    }
    model = Models.parse("lenet").create(FEATURES, CLASSES, ROWS);
    theta = ParameterVector.allocate(model.parameters());
    gradient = ParameterVector.allocate(model.parameters());
    batch = Batch.allocate(ROWS, FEATURES);
    DataSet data = new DataSet("random", FEATURES, CLASSES, pixels, targets);
    int[] all = IntStream.range(0, SAMPLES).toArray();
    task = new PartitionTask(data, all, model, gradient, batch, ROWS);
    task.initialise(theta, order);

    MultiLayerConfiguration layers = LeNet.layers(FEATURES, CLASSES);
    layers.getConfs().stream()
        .filter(layer -> layer.getLayer() instanceof BaseLayer)
        .forEach(layer -> ((BaseLayer) layer.getLayer()).setIUpdater(new Sgd(STEP_SIZE)));
    theirs = new MultiLayerNetwork(layers);
    theirs.init();
    features = Nd4j.rand(ROWS, FEATURES);
    for (int row = 0; row < ROWS; row++) {
      labels.putScalar(row, row % CLASSES, 1);
    }
  }

  @TearDown(Level.Trial)
  public void close() {
    model.close();
    theta.close();
    gradient.close();
    batch.close();
  }

  @Benchmark
  public double starling() {
    double loss = task.nextBatch(theta, order);
    Kernels.axpy(-STEP_SIZE, gradient, theta);
    return loss;
  }

  @Benchmark
  public double dl4j() {
    theirs.fit(features, labels);
    return theirs.score();
  }
}
