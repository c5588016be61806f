package dev.starling.policy;

import java.util.Locale;

/** The kinds of figure, besides models, that a site derives from its rows and may send. */
public enum Release {
  /** The exact number of rows. */
  ROWS,
  /** Counts, moments and frequent categories of each column. */
  STATISTICS,
  /** Warnings about a column, such as that it is constant. */
  WARNINGS,
  /** Training and validation losses. */
  LOSSES,
  /** Scores on the test set, and the histograms behind the AUC. */
  SCORES;

  /** Returns the spelling in {@code privacy.public}. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
