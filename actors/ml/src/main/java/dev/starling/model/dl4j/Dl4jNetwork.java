package dev.starling.model.dl4j;

import java.util.List;
import java.util.Optional;
import org.deeplearning4j.nn.api.Layer;
import org.deeplearning4j.nn.api.Model;
import org.deeplearning4j.nn.api.Trainable;
import org.deeplearning4j.nn.conf.layers.ConvolutionLayer;
import org.deeplearning4j.nn.updater.BaseMultiLayerUpdater;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * A common interface for an initialized {@code MultiLayerNetwork} or {@code ComputationGraph}. Used
 * by one thread at a time.
 */
interface Dl4jNetwork {

  /** Returns the underlying DL4J model. */
  Model network();

  /** Returns whether the network has more than one input or output. */
  default boolean isForked() {
    return false;
  }

  Layer[] layers();

  /** Returns the trainable components in the order of the flat parameter vector. */
  List<Trainable> inOrder();

  /**
   * Returns the convolution that takes samples directly as images; empty if the input is flat rows.
   */
  Optional<ConvolutionLayer> first();

  /** Returns the output layer. */
  Layer last();

  /**
   * Sets the batch for the next gradient computation.
   *
   * @param weights a column vector of sample weights; null if all are 1
   */
  void take(INDArray features, INDArray labels, INDArray weights);

  /** Runs the forward pass in inference mode. */
  INDArray output(INDArray features);

  /**
   * Creates the updater that post-processes gradients as configured. Call it only after the layers
   * are configured.
   */
  BaseMultiLayerUpdater<?> newUpdater();

  /** Returns the iteration count of the configuration. */
  int iteration();

  /** Returns the epoch count of the configuration. */
  int epoch();

  /** Sets the counts that schedules of dropout, weight noise and regularization read. */
  void setProgress(int iteration, int epoch);
}
