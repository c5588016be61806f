package dev.starling.cluster.measure;

import dev.starling.learning.stage.StagePlace;
import dev.starling.measure.ConsensusMoments;
import dev.starling.measure.ModelMoments;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.List;

/**
 * Collects the {@link ConsensusMoments} of a lane's models. It reads a fixed random sample of the
 * parameters, the same on every lane and node, so that the message to the coordinator has a bounded
 * size; a model of up to {@value #MOST_PARAMETERS} parameters is read whole. Each pipeline stage
 * contributes in proportion to its size. Used by one thread.
 */
public final class ConsensusSample {
  static final int MOST_PARAMETERS = 1024;

  private final int parameters;
  private final long seed;
  private final int[][] indices;
  private final ModelMoments[] moments;

  /**
   * Creates an empty sample.
   *
   * @param parameters size of a whole model
   * @param stages number of pipeline stages; 1 if learners hold whole models
   */
  public ConsensusSample(int parameters, int stages, long seed) {
    this.parameters = parameters;
    this.seed = seed;
    indices = new int[stages][];
    moments = new ModelMoments[stages];
    Arrays.fill(moments, ModelMoments.NONE);
  }

  /** Adds the model, or the stage, that a learner holds. */
  public void add(int learner, ParameterVector theta) {
    int stage = new StagePlace(learner, moments.length).stage();
    if (indices[stage] == null) {
      indices[stage] = sample(theta.length());
    }
    double[] values = Arrays.stream(indices[stage]).mapToDouble(theta::get).toArray();
    moments[stage] = moments[stage].plus(new ModelMoments(1, values, 0));
  }

  /** Returns the moments of the models added so far. */
  public ConsensusMoments moments() {
    return new ConsensusMoments(List.of(moments));
  }

  private int[] sample(int length) {
    int count = (int) Math.min(length, Math.ceil((double) MOST_PARAMETERS * length / parameters));
    RandomStream random = RandomStream.named(seed, "consensus-sample", 0);
    int[] drawn = new int[count];
    // One index from each of count equal ranges, so that the cost does not grow with the model.
    for (int i = 0; i < count; i++) {
      int from = (int) ((long) i * length / count);
      int to = (int) ((i + 1L) * length / count);
      drawn[i] = from + random.nextInt(to - from);
    }
    return drawn;
  }
}
