package dev.starling.sim.staleness;

import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * The measured or predicted metrics of one run, averaged over time and over all pairs of a tracked
 * origin i and a holder j ≠ i. NaN marks an unavailable value. Staleness is in updates, ages are in
 * time units.
 *
 * @param mean E[S]
 * @param variance Var(S), jointly over pairs and time
 * @param fresh P(S = 0)
 * @param worstHolder E[max over j of S], mean over i
 * @param freshestHolder E[min over j of S], mean over i
 * @param ageMean E[T], the age of j's latest information from i
 * @param ageVariance Var(T)
 * @param silence E[max over learners of the time since the learner last received a model]
 */
@RecordBuilder
public record StalenessFigures(
    double mean,
    double variance,
    double fresh,
    double worstHolder,
    double freshestHolder,
    double ageMean,
    double ageVariance,
    double silence)
    implements StalenessFiguresBuilder.With {

  /** All values unavailable. */
  static final StalenessFigures UNKNOWN =
      new StalenessFigures(
          Double.NaN,
          Double.NaN,
          Double.NaN,
          Double.NaN,
          Double.NaN,
          Double.NaN,
          Double.NaN,
          Double.NaN);

  /** The metrics of a single learner, which is never stale. */
  static final StalenessFigures ALONE = new StalenessFigures(0, 0, 1, 0, 0, 0, 0, Double.NaN);
}
