package dev.starling.measure;

/**
 * Who is behind the others at one moment of a run. The array is not copied and not to be changed.
 *
 * @param worst by its model
 * @param slowest by its updates
 * @param stalest as a holder
 * @param staleness of each learner as a holder, in updates; NaN where not known
 */
public record LastLearners(
    WorstModel worst, LearnerDiagnosis slowest, LearnerDiagnosis stalest, double[] staleness) {}
