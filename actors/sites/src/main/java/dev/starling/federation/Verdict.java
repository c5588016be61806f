package dev.starling.federation;

import dev.starling.data.DataSet;
import dev.starling.saved.ModelDescription;
import java.util.Locale;

/**
 * Says whether a model is better for a site than its local-only baseline, by a paired interval of
 * 95 % on the loss. The interval covers the choice of persons, not the randomness of training.
 *
 * @param rows 0 if there is no verdict
 * @param isOnTestRows false if the site has none, and has used its validation rows
 * @param gain the baseline's mean loss minus the model's, as in {@link PairedLosses}
 * @param margin the interval reaches this far to each side of the gain
 */
public record Verdict(int rows, boolean isOnTestRows, double gain, double margin) {
  public static final Verdict NONE = new Verdict(0, false, Double.NaN, Double.NaN);

  /** The three verdicts. */
  public enum Outcome {
    GAINED("gained", "has a lower loss than"),
    NO_CLEAR_DIFFERENCE("no clear difference", "has about the loss of"),
    HARMED("harmed", "has a higher loss than");

    private final String label;
    private final String comparison;

    Outcome(String label, String comparison) {
      this.label = label;
      this.comparison = comparison;
    }

    /** Returns the value of {@code outcome} in JSON. */
    public String label() {
      return label;
    }
  }

  /**
   * Returns {@link #NONE} for fewer than two persons, or if a model has diverged.
   *
   * @param rows on which neither model has trained
   * @param persons by row; equal for the rows of one person
   */
  static Verdict of(
      ModelDescription model,
      float[] theta,
      float[] baseline,
      DataSet rows,
      int[] persons,
      boolean isTestSet) {
    PairedLosses paired = PairedLosses.of(model, theta, baseline, rows, persons);
    double margin = paired.margin();
    return Double.isFinite(paired.gain() + margin)
        ? new Verdict(rows.size(), isTestSet, paired.gain(), margin)
        : NONE;
  }

  public boolean isPresent() {
    return rows > 0;
  }

  public Outcome outcome() {
    if (gain > margin) {
      return Outcome.GAINED;
    }
    return gain < -margin ? Outcome.HARMED : Outcome.NO_CLEAR_DIFFERENCE;
  }

  /**
   * Returns the verdict as a sentence.
   *
   * @param model such as "the shared model"
   */
  public String text(String model) {
    return String.format(
        Locale.ROOT,
        "%s: %s %s the local-only baseline (gain in loss %+.4f ± %.4f, on %,d %s rows)",
        outcome().label,
        model,
        outcome().comparison,
        gain,
        margin,
        rows,
        isOnTestRows ? "test" : "validation");
  }
}
