package dev.starling.model.dl4j;

import dev.starling.data.DataSchema;
import dev.starling.model.ConvolutionalNetwork;
import dev.starling.model.LibraryModel;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * LeNet, computed by Starling. DL4J only initializes and exports the network, so inference does not
 * start ND4J. Used by one thread at a time.
 */
final class LeNetModel extends ConvolutionalNetwork implements LibraryModel {
  private final Shape shape;

  LeNetModel(Shape shape, int classes, int maxBatch) {
    super(shape, classes, maxBatch);
    this.shape = shape;
  }

  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    LeNet.network(shape, outputs()).initialise(theta, random);
  }

  /** Draws as {@link NetworkModel} does, so that a seed gives both the same mini-batches. */
  @Override
  public void beforeBatch(RandomStream random) {
    random.nextLong();
  }

  @Override
  public void write(DataSchema data, float[] theta, OutputStream out) throws IOException {
    String definition = LeNet.network(shape, outputs()).ofFloats();
    NetworkZip.write(definition, theta, NormalizerExport.of(data), out);
  }

  @Override
  public int[] runningStatistics() {
    return new int[0];
  }

  @Override
  public void beforeStep(long step, long epoch, boolean decouplesDecay) {}

  @Override
  public void afterStep(ParameterVector theta, double stepSize) {}
}
