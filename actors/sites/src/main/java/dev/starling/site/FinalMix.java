package dev.starling.site;

import dev.starling.data.Digests;
import dev.starling.federation.AddedKey;
import dev.starling.federation.SiteRequest;
import dev.starling.policy.PolicyRule;
import dev.starling.summary.ConsensusSummary;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The model with which a run ends: the mean of some sites' final models.
 *
 * @param theta empty if no model is usable
 * @param sites the sites whose models are in the mean, in alphabetical order
 * @param withheld why the mean must not go to the submitter; empty if it may
 * @param modelsDiffer whether the models are too far from their mean to count as one model
 * @param isComputedHere for models that differ: whether the site that holds this record has
 *     computed the mean itself, from the models as their sites sent them. Not part of the hash
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record FinalMix(
    float[] theta,
    List<String> sites,
    String withheld,
    boolean modelsDiffer,
    @AddedKey boolean isComputedHere) {
  static final FinalMix NONE = withholding("");

  /** Allows for rounding, and for a leader whose build has a wider threshold of agreement. */
  private static final double SLACK = 2;

  public FinalMix {
    sites = List.copyOf(sites);
  }

  /** Creates a mean that the site has not computed. */
  public FinalMix(float[] theta, List<String> sites, String withheld, boolean modelsDiffer) {
    this(theta, sites, withheld, modelsDiffer, false);
  }

  /** Returns a result without a model. */
  static FinalMix withholding(String reason) {
    return new FinalMix(new float[0], List.of(), reason, false);
  }

  /**
   * Averages the usable models. A model that is not current is left out, unless the mean would be
   * withheld without it. The sum runs in the order of the names, so the same sites give the same
   * bits.
   *
   * @param models by site name
   * @param quorum the least number of sites behind a released mean
   */
  static FinalMix of(SortedMap<String, RunMessage.FinalModel> models, int parameters, int quorum) {
    SortedMap<String, RunMessage.FinalModel> usable = new TreeMap<>(models);
    usable.values().removeIf(model -> !isUsable(model.theta(), parameters));
    if (usable.isEmpty()) {
      return withholding(
          "no site has a usable model: training diverged, or ended before its first step");
    }
    SortedMap<String, RunMessage.FinalModel> current = new TreeMap<>(usable);
    current.values().removeIf(model -> !model.isCurrent());
    return mean(
        withheld(current.values(), quorum).isEmpty() ? current : usable, parameters, quorum);
  }

  static boolean isUsable(float[] theta, int parameters) {
    return theta.length == parameters
        && IntStream.range(0, parameters).allMatch(i -> Float.isFinite(theta[i]));
  }

  private static FinalMix mean(
      SortedMap<String, RunMessage.FinalModel> models, int parameters, int quorum) {
    float[] mean = new float[parameters];
    double squares = 0;
    for (int i = 0; i < parameters; i++) {
      double sum = 0;
      for (RunMessage.FinalModel model : models.values()) {
        sum += model.theta()[i];
      }
      mean[i] = (float) (sum / models.size());
      for (RunMessage.FinalModel model : models.values()) {
        double distance = model.theta()[i] - mean[i];
        squares += distance * distance;
      }
    }
    ConsensusSummary consensus =
        new ConsensusSummary(Math.sqrt(squares / models.size() / parameters));
    boolean differ = consensus.showsDisagreement(mean);
    return new FinalMix(
        mean, List.copyOf(models.keySet()), withheld(models.values(), quorum), differ, differ);
  }

  private static String withheld(Collection<RunMessage.FinalModel> models, int quorum) {
    long trained = models.stream().filter(RunMessage.FinalModel::hasMinSteps).count();
    if (models.size() < quorum) {
      return "rule %s: %d sites have a final model, and the run requires %d"
          .formatted(PolicyRule.MIN_SITES.key(), models.size(), quorum);
    }
    return trained < quorum
        ? "rule %s: %d sites made their least number of steps, and the run requires %d"
            .formatted(PolicyRule.MIN_STEPS.key(), trained, quorum)
        : "";
  }

  /** Returns the hash by which a vote names this mean. */
  String sha256() {
    String parts = SiteRequest.digest(theta) + " " + modelsDiffer + " " + String.join("\n", sites);
    return Digests.sha256(parts);
  }

  /**
   * Returns whether {@code own} can be one of the models behind this mean. If m models agree, none
   * is further from their mean than √m times their consensus distance. If they are said to differ,
   * any mean is possible.
   */
  boolean mayInclude(float[] own) {
    if (own.length != theta.length) {
      return false;
    }
    double squares = 0;
    for (int i = 0; i < theta.length; i++) {
      double distance = own[i] - theta[i];
      squares += distance * distance;
    }
    double leastRms = Math.sqrt(squares / sites.size() / theta.length);
    return modelsDiffer
        || (Double.isFinite(leastRms)
            && !new ConsensusSummary(leastRms / SLACK).showsDisagreement(theta));
  }

  /** Returns whether the submitter may have θ. */
  public boolean isReleased() {
    return withheld.isEmpty() && theta.length > 0;
  }
}
