package dev.starling.cluster.site;

import dev.starling.cluster.messages.SiteMessage;
import dev.starling.data.ShareableText;
import dev.starling.policy.Rule;
import dev.starling.summary.ConsensusSummary;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The mean of the sites' final models. Every site sums in the order of the names, so all get the
 * same bits.
 *
 * @param sites the sites whose models are in the mean
 * @param withheld why the mean must not go to the submitter; empty if it may
 * @param modelsDiffer whether the models are too far from their mean to count as one model
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record FinalMix(float[] theta, List<String> sites, String withheld, boolean modelsDiffer) {

  /**
   * @param models by site name
   * @param isComplete whether every site of the mix has answered
   * @throws IllegalStateException if no model is usable
   */
  static FinalMix of(
      SortedMap<String, SiteMessage.FinalModel> models, int parameters, boolean isComplete) {
    SortedMap<String, SiteMessage.FinalModel> usable = new TreeMap<>(models);
    usable.values().removeIf(model -> model.theta().length != parameters);
    if (usable.isEmpty()) {
      throw ShareableText.attach(
          new IllegalStateException("no site has a usable model"),
          "no site has a usable model: training diverged, or ended before its first step");
    }
    float[] mean = new float[parameters];
    double squares = 0;
    for (int i = 0; i < parameters; i++) {
      double sum = 0;
      for (SiteMessage.FinalModel model : usable.values()) {
        sum += model.theta()[i];
      }
      mean[i] = (float) (sum / usable.size());
      for (SiteMessage.FinalModel model : usable.values()) {
        double distance = model.theta()[i] - mean[i];
        squares += distance * distance;
      }
    }
    ConsensusSummary consensus =
        new ConsensusSummary(Math.sqrt(squares / usable.size() / parameters));
    return new FinalMix(
        mean,
        List.copyOf(usable.keySet()),
        withheld(usable.values(), isComplete),
        consensus.showsDisagreement(mean));
  }

  private static String withheld(Collection<SiteMessage.FinalModel> models, boolean isComplete) {
    int required = models.stream().mapToInt(SiteMessage.FinalModel::minSites).max().orElseThrow();
    long trained = models.stream().filter(SiteMessage.FinalModel::hasMinSteps).count();
    if (models.size() < required) {
      return "rule %s: %d sites have a final model, and a policy requires %d"
          .formatted(Rule.MIN_SITES.key(), models.size(), required);
    }
    if (trained < required) {
      return "rule %s: %d sites made their least number of steps, and a policy requires %d"
          .formatted(Rule.MIN_STEPS.key(), trained, required);
    }
    return isComplete ? "" : "a site did not send its final model to the others";
  }
}
