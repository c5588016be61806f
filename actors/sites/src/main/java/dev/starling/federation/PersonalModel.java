package dev.starling.federation;

import dev.starling.data.DataSet;
import dev.starling.saved.ModelDescription;
import java.util.List;

/** The model that a site keeps for itself after a run. It never leaves the site. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record PersonalModel(Kind kind, float[] theta) {
  /** Level of a two-sided interval, whose lower end is a one-sided test at 5 %. */
  private static final double CONFIDENCE = 0.9;

  /** The candidates. */
  public enum Kind {
    SHARED("shared"),
    FINE_TUNED("fine-tuned"),
    LOCAL_ONLY("local-only");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    /** Returns the value of {@code personal.model} in JSON. */
    public String label() {
      return label;
    }
  }

  /**
   * Returns the shared model, unless others have a significantly lower validation loss; then the
   * one with the lowest.
   *
   * @param persons by row; equal for the rows of one person
   */
  static PersonalModel choose(
      ModelDescription model,
      float[] shared,
      List<PersonalModel> others,
      DataSet validation,
      int[] persons) {
    PersonalModel chosen = new PersonalModel(Kind.SHARED, shared);
    double gain = 0;
    for (PersonalModel other : others) {
      PairedLosses paired = PairedLosses.of(model, other.theta, shared, validation, persons);
      if (paired.gain() > Math.max(gain, paired.margin(CONFIDENCE))) {
        chosen = other;
        gain = paired.gain();
      }
    }
    return chosen;
  }
}
