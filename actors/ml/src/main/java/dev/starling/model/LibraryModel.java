package dev.starling.model;

import dev.starling.data.DataSchema;
import dev.starling.params.ParameterVector;
import dev.starling.params.TensorSpans;
import java.io.IOException;
import java.io.OutputStream;

/** A model that an external library computes and that can be exported in that library's format. */
public interface LibraryModel extends Model {

  /**
   * Writes the model in the library's own file format.
   *
   * @param data the schema whose feature scaling is exported with the model
   * @param out not closed by this method
   */
  void write(DataSchema data, float[] theta, OutputStream out) throws IOException;

  /** Returns the tensors of θ, which the quantization keeps apart; unknown by default. */
  default TensorSpans tensors() {
    return TensorSpans.UNKNOWN;
  }

  /** Returns the indices in θ of the running statistics of batch normalization; not a copy. */
  int[] runningStatistics();

  /** Returns those of the {@link #runningStatistics} that must stay positive; not a copy. */
  default int[] runningVariances() {
    return new int[0];
  }

  /**
   * Announces the training step whose gradient is computed next.
   *
   * @param step mini-batches that the learner has trained on before
   * @param epoch completed passes over the learner's partition
   * @param decouplesDecay whether the model's weight decay must stay out of the gradient and be
   *     applied by {@link #afterStep}
   */
  void beforeStep(long step, long epoch, boolean decouplesDecay);

  /**
   * Applies the parts of an update that bypass the optimizer. Must follow the optimizer's step on
   * the last gradient, with no other call to this model in between.
   */
  void afterStep(ParameterVector theta, double stepSize);
}
