package dev.starling.sim.trial;

import dev.starling.params.ParameterVector;
import dev.starling.sim.VirtualCluster;

/**
 * Estimates the consensus rate κ of models that gossip without training. V, the sum of the models'
 * squared distances to their mean, satisfies E[V(t + Δ)] = V(t)·e^(−κΔ) for any models, so the mean
 * of V(t + Δ)/V(t) over samples Δ apart is e^(−κΔ). Sampling of a run stops before float32 rounding
 * becomes visible. The ratios of all runs are pooled, because averaging per-run rates would
 * overweight the runs that converge fast. Not thread-safe.
 */
final class DecayProbe {
  private static final double RESOLVED = 1e-9;

  private double first = Double.NaN;
  private double last = Double.NaN;
  private double lastSeconds;
  private double interval;
  private double sum;
  private long looks;

  /** Starts a new run, keeping the pooled ratios. */
  void begin() {
    first = Double.NaN;
    last = Double.NaN;
  }

  void look(VirtualCluster cluster, double seconds) {
    double now = disagreement(cluster);
    if (Double.isNaN(first)) {
      first = now;
    } else if (last > RESOLVED * first) {
      interval = seconds - lastSeconds;
      sum += now / last;
      looks++;
    }
    last = now;
    lastSeconds = seconds;
  }

  /** Returns κ per second; NaN with fewer than two samples. */
  double rate() {
    return looks == 0 ? Double.NaN : -StrictMath.log(sum / looks) / interval;
  }

  private static double disagreement(VirtualCluster cluster) {
    int learners = cluster.size();
    int parameters = cluster.learner(0).parameters().length();
    double sum = 0;
    for (int i = 0; i < parameters; i++) {
      double origin = cluster.learner(0).parameters().get(i);
      double mean = 0;
      double squares = 0;
      for (int id = 0; id < learners; id++) {
        ParameterVector theta = cluster.learner(id).parameters();
        double difference = theta.get(i) - origin;
        mean += difference / learners;
        squares += difference * difference;
      }
      sum += squares - learners * mean * mean;
    }
    return sum;
  }
}
