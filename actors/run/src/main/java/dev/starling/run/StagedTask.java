package dev.starling.run;

import dev.starling.data.DataSet;
import dev.starling.learning.LocalTask;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.stage.MicroBatchScheduler;
import dev.starling.learning.stage.StagePlace;
import dev.starling.learning.stage.StageProtocol;
import dev.starling.learning.stage.StageSamples;
import dev.starling.model.DenseRows;
import dev.starling.model.NetworkStage;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** The local task of a learner that holds one pipeline stage. Not thread-safe. */
final class StagedTask implements LocalTask {
  private final NetworkStage network;
  private final MicroBatchScheduler passes;
  private final int samples;
  private final Optional<float[]> start;

  /**
   * Creates the task, which takes ownership of {@code network}.
   *
   * @param samples the replica's number of samples, divided by its number of stages
   * @param start warm-start θ of the whole model, never modified; empty to initialize the network
   */
  StagedTask(
      StagePlace place,
      NetworkStage network,
      StageSamples source,
      int rows,
      long firstPass,
      int samples,
      Optional<float[]> start) {
    this.network = network;
    this.samples = samples;
    this.start = start;
    passes = new MicroBatchScheduler(place, network, source, rows, firstPass);
  }

  @Override
  public int parameters() {
    return network.parameters();
  }

  @Override
  public List<LayerRange> layers() {
    return network.layerRanges();
  }

  @Override
  public int samples() {
    return samples;
  }

  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    int from = network.firstParameter();
    start.ifPresentOrElse(
        whole -> theta.copyFrom(0, whole, from, theta.length()),
        () -> network.initialise(theta, random));
  }

  /** Ignores {@code order}: the first stage drew the samples when the micro-batch began. */
  @Override
  public double nextBatch(ParameterVector theta, RandomStream order) {
    double loss = passes.goBack(theta);
    passes.beforeChange(theta);
    return loss;
  }

  @Override
  public void onReplaced() {
    passes.onReplaced();
  }

  @Override
  public Optional<BitSet> replicas(int learners) {
    return Optional.of(passes.place().likeStages(learners));
  }

  @Override
  public GossipProtocol extend(GossipProtocol gossip, MixedModel model) {
    return new StageProtocol(gossip, passes, model);
  }

  @Override
  public ParameterVector gradient() {
    return passes.gradient();
  }

  /** Supplies a replica's mini-batches, reshuffled every epoch. */
  static final class Samples implements StageSamples {
    private final DataSet train;
    private final int[] order;
    private final int rows;
    private final RandomStream random;
    private int next;

    /** Takes ownership of {@code order}, which lists rows of {@code train}. */
    Samples(DataSet train, int[] order, int rows, RandomStream random) {
      this.train = train;
      this.order = order;
      this.rows = rows;
      this.random = random;
      next = order.length;
    }

    @Override
    public void next(ParameterVector inputs) {
      int width = train.features();
      for (int row = 0; row < rows; row++) {
        if (next == order.length) {
          random.shuffle(order);
          next = 0;
        }
        int sample = order[next++];
        DenseRows.copy(train, sample, inputs, row * width);
        inputs.set(rows * width + row, train.target(sample));
      }
    }
  }
}
