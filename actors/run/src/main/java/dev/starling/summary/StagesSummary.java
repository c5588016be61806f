package dev.starling.summary;

import java.util.Arrays;
import java.util.List;

/**
 * Gradient delay in a run with pipeline parallelism.
 *
 * @param copies number of model replicas
 * @param delay per stage, the mean number of updates between a micro-batch's forward pass and its
 *     gradient
 * @param expected per stage s, the delay of a full pipeline: S − 1 − s
 */
public record StagesSummary(int copies, List<Double> delay, List<Integer> expected) {
  /**
   * Returns null if learners hold whole models.
   *
   * @param delays by learner id; NaN for an absent learner
   */
  public static StagesSummary of(int stages, double[] delays) {
    if (stages == 1) {
      return null;
    }
    Double[] means = new Double[stages];
    Integer[] expected = new Integer[stages];
    for (int stage = 0; stage < stages; stage++) {
      double sum = 0;
      int count = 0;
      for (int learner = stage; learner < delays.length; learner += stages) {
        sum += Double.isNaN(delays[learner]) ? 0 : delays[learner];
        count += Double.isNaN(delays[learner]) ? 0 : 1;
      }
      means[stage] = count == 0 ? 0 : sum / count;
      expected[stage] = stages - 1 - stage;
    }
    return new StagesSummary(delays.length / stages, Arrays.asList(means), Arrays.asList(expected));
  }

  public StagesSummary {
    delay = List.copyOf(delay);
    expected = List.copyOf(expected);
  }
}
