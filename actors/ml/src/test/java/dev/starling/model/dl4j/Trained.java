package dev.starling.model.dl4j;

import dev.starling.data.DataSet;
import dev.starling.model.Batch;
import dev.starling.model.Model;
import dev.starling.model.Models;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;

/** A model that takes plain steps of SGD, with samples that a seed makes up. */
final class Trained implements AutoCloseable {
  static final int FEATURES = 16;
  static final int CLASSES = 3;
  static final int ROWS = 8;
  static final float STEP_SIZE = 0.1f;

  private final Batch batch = Batch.allocate(ROWS, FEATURES);
  private final Model model;
  private final ParameterVector theta;
  private final ParameterVector gradient;

  Trained(String name) {
    model = Models.parse(name).create(FEATURES, CLASSES, ROWS);
    theta = ParameterVector.allocate(model.parameters());
    gradient = ParameterVector.allocate(model.parameters());
    model.initialise(theta, RandomStream.named(1, "start", 0));
  }

  static DataSet samples(long seed) {
    RandomStream random = RandomStream.named(seed, "samples", 0);
    float[] features = new float[ROWS * FEATURES];
    float[] targets = new float[ROWS];
    for (int i = 0; i < features.length; i++) {
      features[i] = (float) random.nextGaussian();
    }
    for (int i = 0; i < ROWS; i++) {
      targets[i] = random.nextInt(CLASSES);
    }
    return new DataSet("samples", FEATURES, CLASSES, features, targets);
  }

  static INDArray features(DataSet samples) {
    return Nd4j.create(samples.featureArray(), new int[] {ROWS, FEATURES}, 'c');
  }

  static INDArray labels(DataSet samples) {
    INDArray labels = Nd4j.zeros(ROWS, CLASSES);
    for (int row = 0; row < ROWS; row++) {
      labels.putScalar(row, (int) samples.target(row), 1);
    }
    return labels;
  }

  double step(DataSet samples, long seed) {
    batch.clear();
    batch.addRange(samples, 0, ROWS);
    model.beforeBatch(RandomStream.named(seed, "batch", 0));
    double loss = model.lossAndGradient(theta, batch, gradient);
    for (int i = 0; i < theta.length(); i++) {
      theta.set(i, theta.get(i) - STEP_SIZE * gradient.get(i));
    }
    return loss;
  }

  float[] predict(DataSet samples) {
    batch.clear();
    batch.addRange(samples, 0, ROWS);
    float[] outputs = new float[ROWS * CLASSES];
    model.predict(theta, batch, outputs);
    return outputs;
  }

  float[] theta() {
    return theta.toArray();
  }

  @Override
  public void close() {
    model.close();
    theta.close();
    gradient.close();
    batch.close();
  }
}
