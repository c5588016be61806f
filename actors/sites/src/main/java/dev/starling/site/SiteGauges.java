package dev.starling.site;

/**
 * Measurements of a site's own learner, for its own metrics only. They never travel to a peer or a
 * command. An unknown number is NaN.
 *
 * <p>The other metrics of a site, for updates, traffic and diverged learners, cover all sites that
 * it hears. A site's validation loss and accuracy are its own, and exist only while it holds out
 * rows and releases scores. {@code starling status} shows no staleness and no scores.
 *
 * @param stalenessUpdates the mean staleness of the pushes that it has lately received
 * @param stalenessSteps the same in SGD steps
 * @param predictedUpdates the staleness that the controller predicts
 * @param framesDropped slices that the current learner has refused
 */
public record SiteGauges(
    SiteState.Validation validation,
    double stalenessUpdates,
    double stalenessSteps,
    double predictedUpdates,
    long framesDropped) {
  public static final SiteGauges NONE =
      new SiteGauges(SiteState.Validation.NONE, Double.NaN, Double.NaN, Double.NaN, 0);
}
