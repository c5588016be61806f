package dev.starling.federation;

/**
 * The state of a site's privacy ledger at the end of a run.
 *
 * @param epsilon spent in all runs together, at {@code delta}
 * @param budget the policy's ε; 0 if the policy has no budget
 * @param steps steps of DP-SGD that were charged in this run, at the given rate and noise
 * @param isRowCountNoisy whether the number of rows that the site states has noise
 */
public record PrivacySpent(
    double epsilon,
    double delta,
    double budget,
    long steps,
    double samplingRate,
    double noiseMultiplier,
    boolean isRowCountNoisy) {

  /** Stands for a run without differential privacy. */
  public static final PrivacySpent NONE = new PrivacySpent(0, 0, 0, 0, 0, 0, false);

  public boolean isPrivate() {
    return delta > 0;
  }
}
