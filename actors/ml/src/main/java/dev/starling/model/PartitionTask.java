package dev.starling.model;

import dev.starling.algorithm.Optimizer;
import dev.starling.data.DataSet;
import dev.starling.data.DatasetReference;
import dev.starling.learning.LocalTask;
import dev.starling.learning.mixing.FirstDraws;
import dev.starling.learning.settings.OptimizerSettings;
import dev.starling.params.LayerRange;
import dev.starling.params.NamedTensor;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.params.TensorMask;
import dev.starling.params.TensorSpans;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleSupplier;
import org.agrona.CloseHelper;

/**
 * A learner's local training task: a model and the learner's partition of the training set.
 *
 * <p>Samples are drawn without replacement, and the partition is reshuffled every epoch. All
 * batches have the same size, so that all samples have equal weight; the last batch of an epoch is
 * filled up from the next epoch. A task owns only its permutation, 4 bytes per sample: model,
 * gradient and batch are shared by all tasks of a thread. Used by one thread.
 */
public final class PartitionTask implements LocalTask {
  private final DataSet train;
  private final int[] order;
  private final Model model;

  /** The model if it is a library's, else null; saves two failing type checks per step. */
  private final LibraryModel library;

  /** The model if it is a PyTorch module, else null. */
  private final TorchModel torch;

  /** This learner's part of {@link #torch}; null without one. */
  private final TorchLearner torchLearner;

  private final ParameterVector gradient;
  private final Batch batch;
  private final int batchSize;
  private final long partitionHash;
  private final Optional<float[]> start;
  private final FirstDraws firstBatches = new FirstDraws();
  private final OwnParameters own;
  private int next;
  private boolean isRepartitioned;

  /** Null if the regularization is constant. */
  private RegularizationScale regularization;

  /**
   * The amount by which the rows of this epoch are shifted from those of the partition, cyclically.
   */
  private int shift;

  /** Null until the algorithm asks for a loss; the latest batch's rows are kept from then on. */
  private LossProbe probe;

  private int[] latestRows;
  private int[] sortedRows;

  /** The state of the random stream from which the latest batch has drawn its dropout. */
  private long latestRandom;

  /** Whether the latest batch still awaits its {@link #afterStep}. */
  private boolean isInStep;

  /**
   * @param rows the partition, as row indices into {@code train}; copied
   * @param sharedGradient has the length of the model's θ
   * @param sharedBatch has a capacity of at least the batch size
   * @param batchSize samples per step; a smaller partition is used whole in each step
   */
  public PartitionTask(
      DataSet train,
      int[] rows,
      Model model,
      ParameterVector sharedGradient,
      Batch sharedBatch,
      int batchSize) {
    this(train, rows, model, sharedGradient, sharedBatch, batchSize, Optional.empty());
  }

  /**
   * Creates a task that can warm-start from a trained model.
   *
   * @param start the initial θ, neither copied nor modified; empty to let the model initialize θ
   */
  public PartitionTask(
      DataSet train,
      int[] rows,
      Model model,
      ParameterVector sharedGradient,
      Batch sharedBatch,
      int batchSize,
      Optional<float[]> start) {
    requireRows(train, rows);
    requireMemory(model, sharedGradient, sharedBatch, train);
    this.train = train;
    this.order = rows.clone();
    partitionHash = FirstDraws.hashOf(rows, 0, rows.length);
    this.model = model;
    library = model instanceof LibraryModel ofLibrary ? ofLibrary : null;
    torch = model instanceof TorchModel module ? module : null;
    torchLearner = torch == null ? null : torch.addLearner();
    this.gradient = sharedGradient;
    this.batch = sharedBatch;
    this.batchSize = Math.min(batchSize, rows.length);
    if (this.batchSize < 1 || this.batchSize > sharedBatch.capacity()) {
      throw new IllegalArgumentException(
          "batch size " + batchSize + " must lie between 1 and " + sharedBatch.capacity());
    }
    this.start = start;
    own = OwnParameters.in(ownRangesOf(model));
    next = rows.length;
  }

  /**
   * Makes the task take other rows in each epoch, as PyTorch's {@code DistributedSampler} does. All
   * learners shift their row indices by one, so random partitions stay disjoint, and no row is
   * stored twice. Call before the first batch.
   */
  public PartitionTask repartitionedEachEpoch() {
    isRepartitioned = true;
    return this;
  }

  /**
   * Makes the dropout and the weight decay of a built-in regression follow a {@link
   * RegularizationScale}. Has no effect on any other model. Call before the first batch.
   */
  public PartitionTask regularizedByNoise() {
    if (model instanceof Network && !model.classifies()) {
      regularization =
          new RegularizationScale(Arrays.stream(order).mapToDouble(train::target).toArray());
    }
    return this;
  }

  private void shiftBy(int rows) {
    sortedRows = null;
    shift = Math.floorMod((long) shift + rows, train.size());
    for (int i = 0; i < order.length; i++) {
      order[i] = Math.floorMod((long) order[i] + rows, train.size());
    }
  }

  @Override
  public int parameters() {
    return model.parameters();
  }

  @Override
  public List<LayerRange> layers() {
    return model.layerRanges();
  }

  @Override
  public List<NamedTensor> namedTensors() {
    return Models.namedTensors(model);
  }

  /** Returns the ranges of θ that never take a peer's values. */
  static List<LayerRange> ownRangesOf(Model model) {
    return model instanceof TorchModel module
        ? module.ownRanges()
        : LayerRange.covering(model.ownParameters());
  }

  @Override
  public int samples() {
    return order.length;
  }

  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    start.ifPresentOrElse(theta::copyFrom, () -> model.initialise(theta, random));
    if (torch != null) {
      // A push may precede the first batch, and would round frozen parameters and masks for good.
      own.take(theta);
    }
  }

  @Override
  public double nextBatch(ParameterVector theta, RandomStream random) {
    batch.clear();
    while (batch.rows() < batchSize) {
      if (next == order.length) {
        if (isRepartitioned) {
          shiftBy(1);
        }
        random.shuffle(order);
        next = 0;
      }
      int count = Math.min(batchSize - batch.rows(), order.length - next);
      batch.add(train, order, next, count);
      firstBatches.add(order, next, count);
      if (latestRows != null) {
        System.arraycopy(order, next, latestRows, batch.rows() - count, count);
      }
      next += count;
    }
    latestRandom = random.state();
    isInStep = true;
    prepareBatch(random);
    if (torch != null && torch.device().isPresent()) {
      torch.expectNext(nextRows(), RandomStream.restored(random.state()));
    }
    own.putBack(theta);
    double loss =
        torch == null
            ? model.lossAndGradient(theta, batch, gradient)
            : torchLearner.nextBatch(theta, batch, gradient);
    own.take(theta);
    if (regularization != null) {
      regularization.observe(loss);
    }
    return loss;
  }

  private void prepareBatch(RandomStream random) {
    if (regularization == null) {
      model.beforeBatch(random);
    } else {
      ((Network) model).beforeBatch(random, regularization.value());
    }
  }

  @Override
  public double lossAt(ParameterVector theta, int[] samples, ParameterVector into) {
    if (probe == null) {
      probe = new LossProbe(model, train, batch, batchSize);
      latestRows = new int[batchSize];
      Arrays.setAll(latestRows, i -> order[Math.floorMod(next - batchSize + i, order.length)]);
    }
    int[] rows = samples == null ? latestRows : rowsOf(samples);
    RandomStream random = RandomStream.restored(latestRandom);
    DoubleSupplier loss =
        () ->
            into == null
                ? probe.loss(theta, rows)
                : probe.lossAndGradient(theta, rows, into, () -> prepareBatch(random));
    if (!isInStep || library == null) {
      return loss.getAsDouble();
    }
    if (torch == null) {
      throw new IllegalStateException(
          "a DL4J network cannot compute another loss during a step; ask for it in another method");
    }
    return torch.withinStep(loss);
  }

  /** Numbers the samples by their rows, since the order changes with every epoch. */
  private int[] rowsOf(int[] samples) {
    if (sortedRows == null) {
      sortedRows = Arrays.stream(order).sorted().toArray();
    }
    return Arrays.stream(samples).map(sample -> sortedRows[sample]).toArray();
  }

  /** Returns the next batch's rows in its {@code dataset:} file; none if a shuffle comes first. */
  private int[] nextRows() {
    return train.dataset() == null || order.length - next < batchSize
        ? new int[0]
        : Arrays.stream(order, next, next + batchSize)
            .map(row -> (int) train.feature(row, DatasetReference.ROW_FEATURE))
            .toArray();
  }

  @Override
  public Optimizer createOptimizer(OptimizerSettings settings, int stepsPerUpdate) {
    return settings.rule().isTorch()
        ? torchLearner.createOptimizer(settings, stepsPerUpdate)
        : settings.create(parameters());
  }

  /** Creates an optimizer whose state is apart from that of {@link #createOptimizer}. */
  Optimizer createFurtherOptimizer(OptimizerSettings settings, int stepsPerUpdate) {
    return settings.rule().isTorch()
        ? torch.addLearner().createOptimizer(settings, stepsPerUpdate)
        : settings.create(parameters());
  }

  @Override
  public boolean hasLoss() {
    return torch == null || torchLearner.hasLoss();
  }

  @Override
  public OptionalDouble awaitLoss() {
    return torch == null ? OptionalDouble.empty() : torchLearner.awaitLoss();
  }

  @Override
  public void expectRate(double rate) {
    if (torch != null) {
      torchLearner.expectRate(rate);
    }
  }

  @Override
  public double decayFactor() {
    return regularization == null ? 1 : regularization.value();
  }

  @Override
  public void beforeStep(long step, boolean decouplesDecay) {
    if (library != null) {
      library.beforeStep(step, step * batchSize / order.length, decouplesDecay);
    }
  }

  @Override
  public TensorSpans tensors() {
    return library == null ? TensorSpans.UNKNOWN : library.tensors();
  }

  @Override
  public int[] runningStatistics() {
    return library == null ? new int[0] : library.runningStatistics();
  }

  @Override
  public int[] runningVariances() {
    return library == null ? new int[0] : library.runningVariances();
  }

  @Override
  public TensorMask withGradient() {
    return torch == null ? TensorMask.ALL : torch.withGradient();
  }

  @Override
  public void afterStep(ParameterVector theta, double stepSize) {
    isInStep = false;
    if (library != null) {
      library.afterStep(theta, stepSize);
    }
  }

  /**
   * Prefetches the next sample. At the end of an epoch, before the reshuffle, the row is a guess,
   * which is always right for a partition of one sample.
   */
  @Override
  public long prefetchSamples() {
    int row = order[next == order.length ? 0 : next];
    return train.prefetch(row) + firstBatches.value();
  }

  @Override
  public boolean hasOwnParameters() {
    return !own.isEmpty();
  }

  @Override
  public void putBackOwn(ParameterVector theta) {
    own.putBack(theta);
  }

  @Override
  public void onRestored(ParameterVector theta) {
    own.take(theta);
  }

  @Override
  public void onReplaced() {
    own.forget();
    if (torch != null) {
      torchLearner.forgetLoss();
    }
    if (regularization != null) {
      regularization.reset();
    }
  }

  @Override
  public void onClosed() {
    CloseHelper.close(probe);
    own.forget();
  }

  @Override
  public long partitionHash() {
    return partitionHash;
  }

  @Override
  public FirstDraws firstBatches() {
    return firstBatches;
  }

  @Override
  public ParameterVector gradient() {
    return gradient;
  }

  /** Writes the epoch's permutation and the position in it. */
  @Override
  public void save(StateWriter out) {
    out.putInt(order.length);
    out.putInt(next);
    for (int row : order) {
      out.putInt(row);
    }
    if (isRepartitioned) {
      out.putInt(shift);
    }
    if (regularization != null) {
      regularization.save(out);
    }
  }

  /** Restores a permutation of this partition; rejects one of different rows. */
  @Override
  public void restore(StateReader in) {
    int count = in.getInt();
    int place = in.getInt();
    if (count != order.length || place < 0 || place > count) {
      throw new IllegalArgumentException(
          "the state is at %s of %s samples, the partition has %s"
              .formatted(place, count, order.length));
    }
    int[] saved = new int[count];
    for (int i = 0; i < count; i++) {
      saved[i] = in.getInt();
    }
    if (isRepartitioned) {
      shiftBy(in.getInt() - shift);
    }
    if (regularization != null) {
      regularization.restore(in);
    }
    requireSameRows(saved);
    System.arraycopy(saved, 0, order, 0, count);
    next = place;
  }

  private void requireSameRows(int[] saved) {
    int[] theirs = saved.clone();
    int[] ours = order.clone();
    Arrays.sort(theirs);
    Arrays.sort(ours);
    if (!Arrays.equals(theirs, ours)) {
      throw new IllegalArgumentException(
          "the saved state belongs to another partition of " + train.name());
    }
  }

  private static void requireRows(DataSet train, int[] rows) {
    if (rows.length == 0) {
      throw new IllegalArgumentException("the partition is empty; a learner needs one sample");
    }
    for (int row : rows) {
      if (row < 0 || row >= train.size()) {
        throw new IllegalArgumentException(
            "the partition names row " + row + " of " + train.size() + " in " + train.name());
      }
    }
  }

  private static void requireMemory(
      Model model, ParameterVector gradient, Batch batch, DataSet train) {
    if (gradient.length() != model.parameters()) {
      throw new IllegalArgumentException(
          "the gradient has room for %s parameters, but the model has %s"
              .formatted(gradient.length(), model.parameters()));
    }
    if (batch.width() != train.features()) {
      throw new IllegalArgumentException(
          "the batch takes %s features, %s has %s"
              .formatted(batch.width(), train.name(), train.features()));
    }
  }
}
