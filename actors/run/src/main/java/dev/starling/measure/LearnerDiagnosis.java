package dev.starling.measure;

import java.util.Comparator;
import java.util.List;

/**
 * A straggler and its likely cause: the {@link Symptom} whose fraction is the largest multiple of
 * its threshold, or {@link Symptom#NONE} if none reaches its threshold. For example, with 31 % of
 * ticks unsent and 12 % of incoming pushes lost, the symptom is "unsent", by 3.1 to 1.2.
 *
 * <p>An update count is low only if it falls short of the expected count by more than four relative
 * standard deviations, 1/√count for Poisson updates. For the stalest learner, the expected count
 * comes from its paced clock, or from the median if it has none, because a deliberately slow clock
 * causes no staleness. For the slowest learner it is the larger of the two, and a count that is not
 * low is attributed to chance. Learners with different uptimes are compared by rate. The heuristic
 * is this project's own. Pure.
 *
 * @param learner the learner's id
 * @param seconds the learner's uptime
 * @param staleness its mean staleness over origins, in updates; NaN if not measured
 * @param updates updates that it has made
 * @param medianUpdates updates that a learner with the median rate makes in the same uptime
 * @param symptom the dominant symptom
 * @param share the symptom's fraction, in [0, 1]; 0 if there is no symptom
 */
public record LearnerDiagnosis(
    int learner,
    double seconds,
    double staleness,
    long updates,
    double medianUpdates,
    Symptom symptom,
    double share) {
  /** The result when no learner qualifies. */
  public static final LearnerDiagnosis NONE =
      new LearnerDiagnosis(-1, 0, Double.NaN, 0, Double.NaN, Symptom.NONE, 0);

  private static final double SCATTER = 4;

  /**
   * Learners with less than this fraction of the longest uptime, as after a migration, are not
   * ranked.
   */
  private static final double SHARE_OF_TIME = 0.5;

  /** Returns whether a learner was identified. */
  public boolean isKnown() {
    return learner >= 0;
  }

  /**
   * Diagnoses the learner that is stalest as a holder; returns {@link #NONE} if none was measured.
   *
   * @param byHolder mean staleness by learner; NaN if unknown
   */
  public static LearnerDiagnosis stalest(List<LearnerActivity> learners, double[] byHolder) {
    LearnerActivity found = null;
    for (LearnerActivity each : learners) {
      double staleness = stalenessOf(each, byHolder);
      if (staleness >= 0 && (found == null || staleness > stalenessOf(found, byHolder))) {
        found = each;
      }
    }
    if (found == null) {
      return NONE;
    }
    double own = found.expectedUpdates();
    double median = medianRate(learners) * found.seconds();
    return of(found, own > 0 ? own : median, median, byHolder);
  }

  /**
   * Diagnoses the learner with the fewest updates per second, among those with at least half the
   * longest uptime; returns {@link #NONE} if no learner has run.
   */
  public static LearnerDiagnosis slowest(List<LearnerActivity> learners, double[] byHolder) {
    double medianRate = medianRate(learners);
    double longest = learners.stream().mapToDouble(LearnerActivity::seconds).max().orElse(0);
    LearnerActivity found =
        learners.stream()
            .filter(each -> each.seconds() > 0 && each.seconds() >= SHARE_OF_TIME * longest)
            .min(Comparator.comparingDouble(LearnerDiagnosis::rate))
            .orElse(null);
    if (found == null) {
      return NONE;
    }
    double own = found.expectedUpdates();
    double median = medianRate * found.seconds();
    double expected = own > median ? own : median;
    LearnerDiagnosis why = of(found, expected, median, byHolder);
    return isLow(found, expected) ? why : why.byChance();
  }

  private static LearnerDiagnosis of(
      LearnerActivity learner, double expected, double median, double[] byHolder) {
    Symptom worst = Symptom.NONE;
    double share = 0;
    double multiple = 1;
    for (Symptom symptom : Symptom.values()) {
      double found = share(symptom, learner, expected);
      double ofThreshold = found / threshold(symptom, expected);
      // A value exactly at the threshold qualifies; NaN never does.
      if (ofThreshold >= multiple && symptom != Symptom.NONE) {
        worst = symptom;
        share = found;
        multiple = ofThreshold;
      }
    }
    double staleness = stalenessOf(learner, byHolder);
    return new LearnerDiagnosis(
        learner.learner(), learner.seconds(), staleness, learner.updates(), median, worst, share);
  }

  private LearnerDiagnosis byChance() {
    return new LearnerDiagnosis(
        learner, seconds, staleness, updates, medianUpdates, Symptom.NONE, 0);
  }

  private static double rate(LearnerActivity learner) {
    return learner.updates() / learner.seconds();
  }

  private static boolean isLow(LearnerActivity learner, double expected) {
    return share(Symptom.FEW_UPDATES, learner, expected)
        >= threshold(Symptom.FEW_UPDATES, expected);
  }

  private static double share(Symptom symptom, LearnerActivity learner, double expected) {
    return switch (symptom) {
      case FEW_UPDATES -> 1 - learner.updates() / expected;
      case BUSY_LANE -> learner.laneBusy();
      case UNSENT_PUSHES -> learner.unsent();
      case FAILED_PUSHES -> learner.failed();
      case LOST_PUSHES -> learner.lost();
      case LATE_TICKS -> learner.late();
      case NONE -> 0;
    };
  }

  private static double threshold(Symptom symptom, double expected) {
    return symptom == Symptom.FEW_UPDATES
        ? Math.max(symptom.threshold(), SCATTER / Math.sqrt(expected))
        : symptom.threshold();
  }

  /** Returns the median update rate of the learners that have run; NaN if there are none. */
  private static double medianRate(List<LearnerActivity> all) {
    return ModelRanking.median(
        all.stream().filter(learner -> learner.seconds() > 0).toList(), LearnerDiagnosis::rate);
  }

  private static double stalenessOf(LearnerActivity learner, double[] byHolder) {
    return learner.learner() < byHolder.length ? byHolder[learner.learner()] : Double.NaN;
  }
}
