package dev.starling.cluster.measure;

import dev.starling.measure.ModelMoments;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;

/**
 * Collects the {@link ModelMoments} of a lane's models. It reads a fixed random sample of the
 * parameters, the same on every lane and node, so that the message to the coordinator has a bounded
 * size; a model of up to {@value #MOST_PARAMETERS} parameters is read whole. Used by one thread.
 */
public final class ConsensusSample {
  static final int MOST_PARAMETERS = 1024;

  private final int[] indices;
  private ModelMoments moments = ModelMoments.NONE;

  /** No models yet, of {@code parameters} parameters each. */
  public ConsensusSample(int parameters, long seed) {
    indices = sample(parameters, seed);
  }

  /** Adds one model. */
  public void add(ParameterVector theta) {
    double[] values = new double[indices.length];
    Arrays.setAll(values, i -> theta.get(indices[i]));
    moments = moments.plus(new ModelMoments(1, values, 0));
  }

  /** Returns the moments of the models added so far. */
  public ModelMoments moments() {
    return moments;
  }

  private static int[] sample(int parameters, long seed) {
    int[] all = new int[parameters];
    Arrays.setAll(all, i -> i);
    if (parameters <= MOST_PARAMETERS) {
      return all;
    }
    RandomStream.named(seed, "consensus-sample", 0).shuffle(all);
    int[] drawn = Arrays.copyOf(all, MOST_PARAMETERS);
    Arrays.sort(drawn);
    return drawn;
  }
}
