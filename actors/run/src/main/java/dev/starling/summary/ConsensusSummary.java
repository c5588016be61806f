package dev.starling.summary;

/**
 * The consensus distance of the final models.
 *
 * <p>The distance covers the learners of all nodes, without diverged ones. In real time it is
 * estimated from 1,024 parameters, drawn by the seed, if the model has more. With stages it is the
 * exact distance of the whole replicas.
 *
 * @param rms root mean square, over learners and parameters, of the distance to the mean model;
 *     null if it is not finite
 */
public record ConsensusSummary(Double rms) {
  /** Models count as different beyond this consensus distance, relative to their parameters. */
  private static final double MAX_RELATIVE_RMS = 0.01;

  public ConsensusSummary {
    rms = Finite.orNull(rms);
  }

  /** Returns whether the models differ, given their mean or a typical one of them. */
  public boolean showsDisagreement(float[] theta) {
    double squares = 0;
    for (float parameter : theta) {
      squares += (double) parameter * parameter;
    }
    return rms != null && rms > MAX_RELATIVE_RMS * Math.sqrt(squares / theta.length);
  }
}
