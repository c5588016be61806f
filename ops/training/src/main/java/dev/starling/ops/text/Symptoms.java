package dev.starling.ops.text;

import dev.starling.summary.LaggingLearner;
import dev.starling.summary.NumberFormats;
import java.util.Map;

/** Explains why a learner is the slowest or the stalest. Stateless. */
public final class Symptoms {
  private static final Map<String, String> WORDS =
      Map.of(
          "few-updates", "it made %s fewer updates than its configured rate or its peers suggest",
          "busy-lane", "its lane was busy %s of the time",
          "unsent-pushes", "%s of its gossip ticks found the previous push still queued",
          "failed-pushes", "%s of its pushes were aborted or had no receiver",
          "lost-pushes", "%s of the pushes to it arrived incomplete or not at all",
          "late-ticks", "%s of its gossip ticks ran when the next was already due");

  private static final Map<String, String> PLAIN_WORDS =
      Map.of(
          "few-updates", "it has made %s fewer updates than expected",
          "busy-lane", "its worker thread was busy %s of the time",
          "unsent-pushes", "slow network: for %s of its sends the previous model was still queued",
          "failed-pushes", "poor network: %s of the models that it sent were not delivered",
          "lost-pushes",
              "poor network: %s of the models sent to it arrived incomplete or not at all",
          "late-ticks", "overloaded node: %s of its models were sent late");

  private Symptoms() {}

  /** Describes the evidence without Starling's internal terms. */
  public static String plainly(LaggingLearner last) {
    return last.symptom() == null
        ? "within random variation"
        : PLAIN_WORDS
            .getOrDefault(last.symptom(), last.symptom() + " %s")
            .formatted(NumberFormats.percent(last.share()) + " %");
  }

  /**
   * Returns the cause with its evidence, such as "link: 31 % of its gossip ticks found the last
   * push unsent". An unknown symptom, written by a later version, is shown by its name.
   */
  public static String why(LaggingLearner last) {
    String symptom = last.symptom();
    return last.cause()
        + ": "
        + (symptom == null
            ? "no specific symptom"
            : WORDS
                .getOrDefault(symptom, symptom + " %s")
                .formatted(NumberFormats.percent(last.share()) + " %"));
  }
}
