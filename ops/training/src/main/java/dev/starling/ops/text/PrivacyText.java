package dev.starling.ops.text;

import dev.starling.summary.NumberFormats;
import dev.starling.summary.PrivacySummary;
import dev.starling.summary.Spread;
import java.math.BigDecimal;

/** Formats the privacy section of a summary. Stateless. */
final class PrivacyText {
  private PrivacyText() {}

  static void add(PrivacySummary privacy, SummaryLines lines) {
    lines.add(
        "privacy",
        "ε = %s, δ = %s for the training rows of each learner; scores and baselines have no noise",
        exact(privacy.epsilon()),
        exact(privacy.delta()));
    lines.add(
        "",
        "DP-SGD: %s steps, batch size %s, noise multiplier %s, clip norm %s, learning rate %s",
        NumberFormats.count(privacy.steps()),
        range(privacy.expectedBatch()),
        range(privacy.noiseMultiplier()),
        exact(privacy.clipNorm()),
        NumberFormats.compact(privacy.stepSize()));
    if (!privacy.protects()) {
      lines.add("", "a simulation draws its noise from the seed, so this model is not private");
    }
  }

  private static String exact(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  private static String range(Spread spread) {
    String least = NumberFormats.compact(spread.min());
    String most = NumberFormats.compact(spread.max());
    return least.equals(most) ? least : least + " to " + most;
  }
}
