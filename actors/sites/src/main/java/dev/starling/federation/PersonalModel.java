package dev.starling.federation;

import dev.starling.data.DataSet;
import dev.starling.saved.ModelDescription;
import java.util.List;

/** The model that a site keeps for itself after a run. It never leaves the site. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record PersonalModel(Kind kind, float[] theta) {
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
   * Returns the shared model, unless others have a validation loss that is lower by more than the
   * paired standard error; then the one with the lowest.
   */
  static PersonalModel choose(
      ModelDescription model, float[] shared, List<PersonalModel> others, DataSet validation) {
    double[] ofShared = PairedLosses.lossesOf(model, shared, validation);
    PersonalModel chosen = new PersonalModel(Kind.SHARED, shared);
    double gain = 0;
    for (PersonalModel other : others) {
      PairedLosses paired =
          PairedLosses.of(PairedLosses.lossesOf(model, other.theta, validation), ofShared);
      if (paired.gain() > Math.max(gain, paired.standardError())) {
        chosen = other;
        gain = paired.gain();
      }
    }
    return chosen;
  }
}
