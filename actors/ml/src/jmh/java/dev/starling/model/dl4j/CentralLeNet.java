package dev.starling.model.dl4j;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.source.DataSources;
import dev.starling.learning.settings.StepSchedule;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;
import org.deeplearning4j.nn.conf.MultiLayerConfiguration;
import org.deeplearning4j.nn.conf.layers.BaseLayer;
import org.deeplearning4j.nn.multilayer.MultiLayerNetwork;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.learning.config.Nesterovs;
import org.nd4j.linalg.schedule.MapSchedule;
import org.nd4j.linalg.schedule.ScheduleType;

/**
 * The centralized baseline for learners with LeNet: DL4J's own {@code fit} on all of Fashion-MNIST,
 * with momentum and a step size that falls as theirs does. Its convolutions are {@link
 * QuickConvolution}s, which give the same steps.
 *
 * <p>The argument is the number of steps of 32 samples. The JVM needs the flags of a program that
 * embeds Starling.
 */
public final class CentralLeNet {
  private static final long SEED = 7;
  private static final int ROWS = 32;
  private static final double STEP_SIZE = 0.02;
  private static final double MOMENTUM = 0.9;

  private CentralLeNet() {}

  /** Takes the number of steps, and prints the accuracy on the test set. */
  public static void main(String[] arguments) {
    int steps = Integer.parseInt(arguments[0]);
    DataSplit data = DataSources.open("fashion-mnist", SEED);
    MultiLayerNetwork network = network(data.train(), steps);
    int[] order = IntStream.range(0, data.train().size()).toArray();
    RandomStream random = RandomStream.named(SEED, "order", 0);
    for (int step = 0; step < steps; step++) {
      int from = step % (order.length / ROWS) * ROWS;
      if (from == 0) {
        random.shuffle(order);
      }
      DataSet batch = data.train().subset(Arrays.copyOfRange(order, from, from + ROWS));
      network.fit(
          features(batch), IntStream.range(0, ROWS).map(row -> (int) batch.target(row)).toArray());
    }
    System.out.printf(Locale.ROOT, "%.1f %%%n", 100 * accuracy(network, data.test()));
  }

  private static MultiLayerNetwork network(DataSet train, int steps) {
    MapSchedule.Builder sizes = new MapSchedule.Builder(ScheduleType.ITERATION);
    StepSchedule cosine = new StepSchedule(StepSchedule.Shape.COSINE, STEP_SIZE, steps, 0);
    IntStream.range(0, steps).forEach(step -> sizes.add(step, cosine.rateAt(step, 0)));
    MultiLayerConfiguration layers = LeNet.layers(train.features(), train.classes());
    layers
        .getConfs()
        .forEach(layer -> {
          layer.setSeed(SEED);
          if (layer.getLayer() instanceof BaseLayer trained) {
            trained.setIUpdater(new Nesterovs(sizes.build(), MOMENTUM));
          }
        });
    MultiLayerNetwork network = new MultiLayerNetwork(layers);
    network.init();
    QuickConvolution.in(network.getLayers());
    return network;
  }

  private static double accuracy(MultiLayerNetwork network, DataSet test) {
    long right = 0;
    for (int from = 0; from < test.size(); from += ROWS) {
      DataSet batch =
          test.subset(IntStream.range(from, Math.min(test.size(), from + ROWS)).toArray());
      int[] told = network.predict(features(batch));
      right +=
          IntStream.range(0, told.length)
              .filter(row -> told[row] == (int) batch.target(row))
              .count();
    }
    return (double) right / test.size();
  }

  private static INDArray features(DataSet batch) {
    return Nd4j.create(batch.featureArray(), new int[] {batch.size(), batch.features()}, 'c');
  }
}
