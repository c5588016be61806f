package dev.starling.measure;

/**
 * The stragglers of a run at one moment. The array is not copied and must not be modified.
 *
 * @param worst the learner with the worst model
 * @param slowest the learner with the lowest update rate
 * @param stalest the learner with the highest staleness as a holder
 * @param staleness each learner's staleness as a holder, in updates; NaN if unknown
 */
public record LastLearners(
    WorstModel worst, LearnerDiagnosis slowest, LearnerDiagnosis stalest, double[] staleness) {}
