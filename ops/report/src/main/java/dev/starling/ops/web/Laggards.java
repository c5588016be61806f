package dev.starling.ops.web;

import dev.starling.measure.LastLearners;
import dev.starling.measure.LearnerDiagnosis;
import dev.starling.measure.Symptom;
import dev.starling.ops.text.Symptoms;
import dev.starling.summary.LaggingLearner;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the stragglers and their causes as JSON. Some learner is always last, so one is named only
 * if there is a cause other than chance. Stateless.
 */
final class Laggards {
  /** The per-learner staleness map is unreadable with more cells. */
  private static final int MAX_LEARNERS = 5_000;

  private Laggards() {}

  static void write(ObjectNode json, RunFacts facts, LastLearners last) {
    ArrayNode behind = json.putArray("behind");
    if (last.worst().isKnown() && facts.learners() > 1) {
      String why = WorstModelReason.of(last.worst(), last.staleness(), facts);
      ObjectNode worst = behind.addObject().put("what", "worst model").put("why", why);
      if (!last.worst().isByChance()) {
        worst.put("learner", last.worst().learner());
      }
    }
    add(behind, last.slowest(), last.stalest());
    if (last.staleness().length <= MAX_LEARNERS) {
      ArrayNode each = json.putArray("staleness");
      for (double value : last.staleness()) {
        each.add(Double.isFinite(value) ? (Float) (float) value : null);
      }
    }
  }

  /** Adds the slowest and the stalest learner of a group, each only if it has a diagnosed cause. */
  static void add(ArrayNode behind, LearnerDiagnosis slowest, LearnerDiagnosis stalest) {
    add(behind, "slowest", slowest);
    add(behind, "stalest", stalest);
  }

  private static void add(ArrayNode behind, String what, LearnerDiagnosis found) {
    if (found.isKnown() && found.symptom() != Symptom.NONE) {
      add(behind, what, found.learner(), Symptoms.why(LaggingLearner.of(found)));
    }
  }

  private static void add(ArrayNode behind, String what, int learner, String why) {
    behind.addObject().put("what", what).put("learner", learner).put("why", why);
  }
}
