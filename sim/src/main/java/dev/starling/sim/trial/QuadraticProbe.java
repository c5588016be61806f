package dev.starling.sim.trial;

import dev.starling.params.ParameterVector;
import dev.starling.sim.VirtualCluster;
import dev.starling.sim.experiment.LearnerFigure;

/**
 * Time-averaged moments of scalar models y with local optima s. The scalar is the intercept of a
 * linear model, which is its last parameter. Not thread-safe.
 */
final class QuadraticProbe {
  private final double[] optima;
  private final double optimaSquare;
  private double pull;
  private double power;
  private double meanPower;
  private double mean;
  private double worst;
  private long looks;

  QuadraticProbe(Optima optima) {
    this.optima = optima.of();
    optimaSquare = optima.meanSquare();
  }

  void look(VirtualCluster cluster) {
    int n = cluster.live().cardinality();
    double products = 0;
    double squares = 0;
    double sum = 0;
    double largest = 0;
    for (int id = cluster.live().nextSetBit(0); id >= 0; id = cluster.live().nextSetBit(id + 1)) {
      ParameterVector theta = cluster.learner(id).model();
      double y = theta.get(theta.length() - 1);
      products += y * optima[id];
      squares += y * y;
      sum += y;
      largest = Math.max(largest, Math.abs(y));
    }
    pull += products / n / optimaSquare;
    power += squares / n;
    mean += sum / n;
    meanPower += sum / n * (sum / n);
    worst += largest;
    looks++;
  }

  /** Returns a metric for which {@link LearnerFigure#needsQuadratic} holds. */
  double get(LearnerFigure figure) {
    return switch (figure) {
      case PULL -> pull / looks;
      case POWER -> power / looks;
      case RMS_DISTANCE -> Math.sqrt(power / looks);
      case MEAN_POWER -> meanPower / looks;
      case MEAN_MODEL -> mean / looks;
      case WORST_DISTANCE -> worst / looks;
      default -> throw new IllegalArgumentException(figure.key() + " is no moment of the models");
    };
  }
}
