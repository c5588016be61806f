package dev.starling.federation;

import dev.starling.data.DataSet;
import dev.starling.saved.ModelDescription;
import java.util.ArrayList;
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
   * Returns the last model that has {@linkplain Verdict.Outcome#GAINED gained} over the shared one
   * and over all before it, or else the shared model. The verdict's level, 2.5 % on one side, makes
   * 5 % for two candidates.
   *
   * <p>Early stopping has fitted each of {@code others} to the validation rows. That favours them
   * over the shared model, but not over each other.
   *
   * @param others by increasing distance from the shared model
   * @param persons by row; equal for the rows of one person
   */
  static PersonalModel choose(
      ModelDescription model,
      float[] shared,
      List<PersonalModel> others,
      DataSet validation,
      int[] persons) {
    PersonalModel chosen = new PersonalModel(Kind.SHARED, shared);
    List<float[]> rivals = new ArrayList<>(List.of(shared));
    for (PersonalModel other : others) {
      if (rivals.stream()
          .map(rival -> Verdict.of(model, other.theta, rival, validation, persons, false))
          .allMatch(verdict -> verdict.outcome() == Verdict.Outcome.GAINED)) {
        chosen = other;
      }
      rivals.add(other.theta);
    }
    return chosen;
  }
}
