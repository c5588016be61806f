package dev.starling.model.dl4j;

import java.util.List;
import org.deeplearning4j.nn.api.Layer;
import org.deeplearning4j.nn.api.Trainable;
import org.deeplearning4j.nn.conf.layers.BaseLayer;
import org.deeplearning4j.nn.conf.layers.samediff.AbstractSameDiffLayer;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.learning.config.Sgd;
import org.nd4j.linalg.learning.regularization.Regularization;
import org.nd4j.linalg.learning.regularization.WeightDecay;

/**
 * Reconfigures a network so that DL4J's updater yields the gradient for the learner's optimizer:
 * the mean over the batch, clipped, with L1 and L2. Weight decay stays in the loss only, because
 * {@link NetworkModel} applies it. Stateless.
 */
final class PlainSteps {
  private PlainSteps() {}

  /** Must be called before the network has an updater. */
  static void in(Dl4jNetwork layered) {
    for (Layer layer : layered.layers()) {
      if (layer.conf().getLayer() instanceof BaseLayer trained) {
        trained.setIUpdater(new Sgd(1));
        trained.setBiasUpdater(null);
      } else if (layer.conf().getLayer() instanceof AbstractSameDiffLayer trained) {
        trained.setUpdater(new Sgd(1));
        trained.setBiasUpdater(null);
      }
    }
    for (Trainable part : layered.inOrder()) {
      for (String name : part.paramTable(false).keySet()) {
        List<Regularization> all = part.getConfig().getRegularizationByParam(name);
        if (all != null && !all.isEmpty()) {
          all.replaceAll(each -> each instanceof WeightDecay decay ? new LossOnly(decay) : each);
        }
      }
    }
  }

  /** Adds the penalty of a weight decay to the loss and leaves the gradient unchanged. */
  private static final class LossOnly implements Regularization {
    private static final long serialVersionUID = 1;

    private final WeightDecay decay;

    LossOnly(WeightDecay decay) {
      this.decay = decay;
    }

    @Override
    public ApplyStep applyStep() {
      return decay.applyStep();
    }

    @Override
    public void apply(INDArray parameters, INDArray gradient, double rate, int step, int epoch) {}

    @Override
    public double score(INDArray parameters, int step, int epoch) {
      return decay.score(parameters, step, epoch);
    }

    @Override
    public Regularization clone() {
      return new LossOnly(decay);
    }
  }
}
