package dev.starling.model.dl4j;

import dev.starling.params.ParameterVector;
import java.util.ArrayList;
import java.util.List;
import org.deeplearning4j.nn.api.Trainable;

/**
 * Parameters that no gradient teaches: means and variances of batch normalisation. What DL4J gives
 * as their gradient is how far they move with a batch, whatever the step size; so they make that
 * move at once, and the learner's step leaves them alone.
 */
record RunningStatistics(int[] indices) {

  static RunningStatistics of(Dl4jNetwork layered) {
    List<Integer> found = new ArrayList<>();
    int next = 0;
    for (Trainable part : layered.inOrder()) {
      for (var parameter : part.paramTable(false).entrySet()) {
        int end = next + (int) parameter.getValue().length();
        for (; next < end; next++) {
          if (!part.updaterDivideByMinibatch(parameter.getKey())) {
            found.add(next);
          }
        }
      }
    }
    return new RunningStatistics(found.stream().mapToInt(Integer::intValue).toArray());
  }

  /** Moves them within θ, and takes them out of the gradient. */
  void step(ParameterVector theta, ParameterVector gradient) {
    for (int index : indices) {
      theta.set(index, theta.get(index) - gradient.get(index));
      gradient.set(index, 0);
    }
  }
}
