package dev.starling.summary;

/**
 * The consensus distance of the final models.
 *
 * @param rms root mean square, over learners and parameters, of the distance to the mean model;
 *     null if it is not finite
 */
public record ConsensusSummary(Double rms) {
  public ConsensusSummary {
    rms = Finite.orNull(rms);
  }
}
