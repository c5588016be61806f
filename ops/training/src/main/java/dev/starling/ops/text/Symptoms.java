package dev.starling.ops.text;

import static dev.starling.summary.NumberFormats.share;

import dev.starling.summary.LaggingLearner;
import java.util.Map;

/** Explains why a learner is the slowest or the stalest. Stateless. */
public final class Symptoms {
  private static final Map<String, String> EVIDENCE =
      Map.of(
          "few-updates", "it made %s fewer updates than its configured rate or its peers suggest",
          "busy-lane", "its worker thread was busy %s of the time",
          "unsent-pushes", "for %s of its sends the previous model was still queued",
          "failed-pushes", "%s of the models that it sent were not delivered",
          "lost-pushes", "%s of the models sent to it arrived incomplete or not at all",
          "late-ticks", "%s of its models were sent late");

  private Symptoms() {}

  /**
   * Returns the cause with its evidence, such as "link: 31 % of the models that it sent were not
   * delivered". An unknown symptom, written by a later version, is shown by its name.
   */
  public static String why(LaggingLearner last) {
    String symptom = last.symptom();
    String evidence =
        symptom == null ? "no specific symptom" : EVIDENCE.getOrDefault(symptom, symptom + " %s");
    return last.cause() + ": " + evidence.formatted(share(last.share()));
  }
}
