package dev.starling.ops.results;

import dev.starling.summary.Problem;
import java.util.function.Function;

/**
 * Finds the cause of a symptom in a table of causes, of which the first that applies is taken. Used
 * once.
 */
final class Diagnosis {
  private final String symptom;
  private Problem found;

  Diagnosis(String symptom) {
    this.symptom = symptom;
  }

  Diagnosis when(boolean applies, String cause, String remedy) {
    return when(applies, what -> new Problem(what, cause, remedy));
  }

  /** Adds a cause that can be worded only if it applies. */
  Diagnosis when(boolean applies, Function<String, Problem> ofSymptom) {
    if (applies && found == null) {
      found = ofSymptom.apply(symptom);
    }
    return this;
  }

  /** Ends the table with the cause that remains if no other applies. */
  Problem otherwise(String cause, String remedy) {
    return when(true, cause, remedy).found;
  }
}
