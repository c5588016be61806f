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
 * A network that is ready to compute, whichever of DL4J's two kinds it is. Used by one thread at a
 * time.
 */
interface Dl4jNetwork {

  /** The network as DL4J's interface for both kinds has it. */
  Model network();

  /** Whether it has more than one input or output. */
  default boolean isForked() {
    return false;
  }

  Layer[] layers();

  /** What has parameters, in the order in which the flat vector holds them. */
  List<Trainable> inOrder();

  /** The convolution that takes the samples as images; empty where they come as rows. */
  Optional<ConvolutionLayer> first();

  /** The layer that gives the result. */
  Layer last();

  /**
   * Sets what the next gradient is computed from.
   *
   * @param weights a column of them; null where all samples count as one
   */
  void take(INDArray features, INDArray labels, INDArray weights);

  /** What the network says, as it does when it is not trained. */
  INDArray output(INDArray features);

  /** Makes of a gradient what the configuration wants; may be asked for once the layers are set. */
  BaseMultiLayerUpdater<?> newUpdater();

  /** Returns the iteration count of the configuration. */
  int iteration();

  /** Returns the epoch count of the configuration. */
  int epoch();

  /** Sets the counts that schedules of dropout, weight noise and regularization read. */
  void setProgress(int iteration, int epoch);
}
