package dev.starling.model.dl4j;

import dev.starling.data.DataSchema;
import dev.starling.model.Batch;
import dev.starling.model.LibraryModel;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.params.TensorSpans;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.deeplearning4j.nn.updater.BaseMultiLayerUpdater;
import org.deeplearning4j.nn.workspace.LayerWorkspaceMgr;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;

/**
 * Adapts a DL4J network to a function of θ. The network has its own parameters, into which θ is
 * copied for every batch; the copy takes a few thousandths of the batch's time. DL4J allocates in
 * every step, in off-heap memory that it retains. Used by one thread at a time.
 */
final class NetworkModel implements LibraryModel {
  private final NetworkSpec spec;
  private final int classes;
  private final Dl4jNetwork layered;
  private final InputShape shape;
  private final INDArray parameters;
  private final INDArray gradients;
  private final BaseMultiLayerUpdater<?> updater;
  private final RunningStatistics statistics;
  private final List<ParameterBlock> blocks;
  private final int[] frozen;
  private final LabelMatrix labels;
  private final Optional<WeightedLoss> weightedLoss;
  private final List<QuickConvolution> convolutions;
  private final ParameterVector results;

  /** Counts that the network had reached in DL4J, from which its schedules continue. */
  private final int firstIteration;

  private final int firstEpoch;
  private boolean isDecayDecoupled;

  NetworkModel(NetworkSpec spec, int features, int classes, int maxBatch) {
    this.spec = spec;
    this.classes = classes;
    layered = spec.make(0);
    NetworkCheck check = new NetworkCheck(spec.name(), layered);
    check.requireTrainable();
    shape = InputShape.of(layered, features);
    int outputs = check.outputs(shape, features, classes);
    firstIteration = layered.iteration();
    firstEpoch = layered.epoch();
    blocks = ParameterBlock.in(layered);
    PlainSteps.in(layered);
    convolutions = QuickConvolution.in(layered.layers());
    updater = layered.newUpdater();
    parameters = layered.network().params();
    gradients = layered.network().getGradientsViewArray();
    statistics = RunningStatistics.of(blocks);
    frozen = ParameterBlock.indicesOf(blocks, ParameterBlock::isFrozen);
    labels = new LabelMatrix(maxBatch, outputs);
    weightedLoss = WeightedLoss.in(layered.last());
    results = ParameterVector.allocate(Math.multiplyExact(maxBatch, outputs));
  }

  @Override
  public int parameters() {
    return Math.toIntExact(parameters.length());
  }

  @Override
  public List<LayerRange> layerRanges() {
    return LayerRange.consecutive(
        layered.inOrder().stream()
            .mapToLong(
                part -> part.paramTable(false).values().stream().mapToLong(INDArray::length).sum())
            .toArray());
  }

  @Override
  public int outputs() {
    return labels.width();
  }

  @Override
  public boolean classifies() {
    return classes > 0;
  }

  @Override
  public TensorSpans tensors() {
    return TensorSpans.of(
        blocks.stream().collect(Collectors.toMap(ParameterBlock::from, ParameterBlock::kind)));
  }

  @Override
  public int[] runningStatistics() {
    return statistics.indices();
  }

  @Override
  public int[] runningVariances() {
    return statistics.variances();
  }

  @Override
  public int[] ownParameters() {
    return spec.areStatisticsLocal()
        ? IntStream.concat(Arrays.stream(frozen), Arrays.stream(statistics.indices())).toArray()
        : frozen;
  }

  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    spec.initialise(theta, random);
  }

  @Override
  public void beforeBatch(RandomStream random) {
    // Dropout draws from this generator, which is thread-local.
    Nd4j.getRandom().setSeed(random.nextLong());
  }

  @Override
  public void beforeStep(long step, long epoch, boolean decouplesDecay) {
    layered.setProgress(
        (int) Math.min(Integer.MAX_VALUE, firstIteration + step),
        (int) Math.min(Integer.MAX_VALUE, firstEpoch + epoch));
    isDecayDecoupled = decouplesDecay;
  }

  @Override
  public double lossAndGradient(ParameterVector theta, Batch batch, ParameterVector gradient) {
    parameters.assign(theta.array());
    INDArray weights = labels.weightsOf(batch);
    weightedLoss.ifPresent(loss -> loss.weigh(weights));
    layered.take(shape.view(batch), labels.of(batch), weightedLoss.isPresent() ? null : weights);
    layered.network().computeGradientAndScore(LayerWorkspaceMgr.noWorkspaces());
    int iteration = layered.iteration();
    int epoch = layered.epoch();
    updater.update(
        layered.network().gradient(),
        iteration,
        epoch,
        batch.rows(),
        LayerWorkspaceMgr.noWorkspaces());
    for (ParameterBlock block : blocks) {
      if (block.hasZeroRate(iteration, epoch)) {
        block.of(gradients).assign(0);
      } else if (!isDecayDecoupled) {
        block.add(block.decay(true, iteration, epoch), parameters, gradients);
      }
    }
    gradient.array().assign(gradients);
    statistics.step(theta, gradient);
    float weight = labels.weightOfAll(batch);
    if (weight != 1) {
      gradient.array().muli(weight);
    }
    return weight * layered.network().score();
  }

  /** As in DL4J, decay is proportional to θ before the step, which {@link #parameters} holds. */
  @Override
  public void afterStep(ParameterVector theta, double stepSize) {
    int iteration = layered.iteration();
    int epoch = layered.epoch();
    for (ParameterBlock block : blocks) {
      double decay = block.decay(false, iteration, epoch);
      if (block.hasZeroRate(iteration, epoch)) {
        // Momentum and the optimizer's own weight decay move parameters that have no gradient.
        block.of(theta.array()).assign(block.of(parameters));
      } else if (isDecayDecoupled) {
        decay += stepSize * block.decay(true, iteration, epoch);
      }
      block.add(-decay, parameters, theta.array());
    }
  }

  @Override
  public void predict(ParameterVector theta, Batch batch, float[] outputs) {
    parameters.assign(theta.array());
    int count = batch.rows() * outputs();
    try (INDArray predictions = layered.output(shape.view(batch))) {
      Rows.of(results, batch.rows(), outputs()).assign(predictions);
    }
    results.copyTo(0, outputs, 0, count);
  }

  @Override
  public void write(DataSchema data, float[] theta, OutputStream out) throws IOException {
    byte[] normalizer =
        spec.normalizer()
            .filter(saved -> saved.yields(data, shape))
            .map(SavedNormalizer::bytes)
            .orElseGet(() -> NormalizerExport.of(data));
    NetworkZip.write(spec.ofFloats(), theta, normalizer, out);
  }

  @Override
  public void close() {
    parameters.close();
    gradients.close();
    CloseHelper.closeAll(convolutions);
    CloseHelper.closeAll(labels, results);
  }
}
