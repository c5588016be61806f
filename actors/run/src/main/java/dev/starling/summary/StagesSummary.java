package dev.starling.summary;

import java.util.Arrays;
import java.util.List;

/**
 * The stages of a model that several learners hold together. Immutable.
 *
 * @param copies of the whole model
 * @param delay by stage: updates that were made between a pass and its gradient, in the mean
 * @param expected by stage: how many there are when all stages are busy, S − 1 − s
 */
public record StagesSummary(int copies, List<Double> delay, List<Integer> expected) {
  /**
   * @param delays by learner; NaN of one that is not there
   * @return null where learners hold whole models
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

  /** Copies the lists. */
  public StagesSummary {
    delay = List.copyOf(delay);
    expected = List.copyOf(expected);
  }
}
