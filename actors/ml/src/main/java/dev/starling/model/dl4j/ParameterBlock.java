package dev.starling.model.dl4j;

import dev.starling.params.TensorSpans;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.deeplearning4j.nn.api.Trainable;
import org.deeplearning4j.nn.api.TrainingConfig;
import org.deeplearning4j.nn.graph.vertex.GraphVertex;
import org.deeplearning4j.nn.graph.vertex.impl.FrozenVertex;
import org.deeplearning4j.nn.layers.FrozenLayer;
import org.deeplearning4j.nn.layers.FrozenLayerWithBackprop;
import org.deeplearning4j.nn.params.BatchNormalizationParamInitializer;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.api.ops.impl.transforms.pairwise.arithmetic.Axpy;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.indexing.NDArrayIndex;
import org.nd4j.linalg.learning.config.IUpdater;
import org.nd4j.linalg.learning.config.Sgd;
import org.nd4j.linalg.learning.regularization.Regularization;
import org.nd4j.linalg.learning.regularization.WeightDecay;

/**
 * One parameter array of a layer, such as its weights, with the update rules that the network's
 * configuration gives it.
 *
 * @param from first index in θ
 * @param to index in θ after the last
 * @param updater as configured; only used to find out whether the learning rate is 0
 */
record ParameterBlock(
    int from, int to, TensorSpans.Kind kind, IUpdater updater, List<WeightDecay> decays) {

  /** Lists the blocks of a network. Must be called before {@link PlainSteps#in}. */
  static List<ParameterBlock> in(Dl4jNetwork layered) {
    List<ParameterBlock> blocks = new ArrayList<>();
    int from = 0;
    for (Trainable part : layered.inOrder()) {
      for (var parameter : part.paramTable(false).entrySet()) {
        int to = from + (int) parameter.getValue().length();
        if (to > from) {
          blocks.add(of(part, parameter.getKey(), from, to));
        }
        from = to;
      }
    }
    return blocks;
  }

  private static ParameterBlock of(Trainable part, String name, int from, int to) {
    if (isWrappedAsFrozen(part) || part.getConfig().isPretrainParam(name)) {
      return new ParameterBlock(from, to, kindOf(part, name), new Sgd(0), List.of());
    }
    TrainingConfig config = part.getConfig();
    List<Regularization> all = config.getRegularizationByParam(name);
    List<WeightDecay> decays =
        all == null
            ? List.of()
            : all.stream()
                .filter(WeightDecay.class::isInstance)
                .map(WeightDecay.class::cast)
                .toList();
    return new ParameterBlock(from, to, kindOf(part, name), config.getUpdaterByParam(name), decays);
  }

  private static TensorSpans.Kind kindOf(Trainable part, String name) {
    if (part.updaterDivideByMinibatch(name)) {
      return TensorSpans.Kind.WEIGHTS;
    }
    return name.equals(BatchNormalizationParamInitializer.GLOBAL_VAR)
        ? TensorSpans.Kind.VARIANCE
        : TensorSpans.Kind.STATISTIC;
  }

  private static boolean isWrappedAsFrozen(Trainable part) {
    Object layer =
        part instanceof GraphVertex vertex && vertex.hasLayer() ? vertex.getLayer() : part;
    return part instanceof FrozenVertex
        || layer instanceof FrozenLayer
        || layer instanceof FrozenLayerWithBackprop;
  }

  /**
   * Returns whether the learning rate is 0 at this point of training. {@code NoOp} has no rate and
   * freezes nothing: DL4J 1.0.0-M2.1 subtracts the gradient unchanged.
   */
  boolean hasZeroRate(int iteration, int epoch) {
    return updater.hasLearningRate() && updater.getLearningRate(iteration, epoch) == 0;
  }

  /** Returns whether DL4J would never change these parameters. */
  boolean isFrozen() {
    if (!updater.hasLearningRate() || !decays.stream().allMatch(WeightDecay::isApplyLR)) {
      return false;
    }
    // IUpdater has no getter for the schedule.
    IUpdater constantZero = updater.clone();
    constantZero.setLrAndSchedule(0, null);
    return constantZero.equals(updater);
  }

  /**
   * Sums the coefficients of weight decay.
   *
   * @param timesRate selects the decays that are multiplied by the learning rate, or the others
   */
  double decay(boolean timesRate, int iteration, int epoch) {
    double sum = 0;
    for (WeightDecay decay : decays) {
      if (decay.isApplyLR() == timesRate) {
        sum += decay.getCoeff().valueAt(iteration, epoch);
      }
    }
    return sum;
  }

  /** Returns the indices in θ of the selected blocks. */
  static int[] indicesOf(List<ParameterBlock> blocks, Predicate<ParameterBlock> isSelected) {
    return blocks.stream()
        .filter(isSelected)
        .flatMapToInt(block -> IntStream.range(block.from, block.to))
        .toArray();
  }

  /** Returns a view of this block in a vector that is laid out like θ. */
  INDArray of(INDArray vector) {
    return vector.reshape(vector.length()).get(NDArrayIndex.interval(from, to));
  }

  /** Computes y ← y + factor·x within this block. */
  void add(double factor, INDArray x, INDArray y) {
    if (factor != 0) {
      INDArray sum = of(y);
      Nd4j.exec(new Axpy(of(x), sum, sum, factor));
    }
  }
}
