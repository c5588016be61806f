/**
 * Experiment definitions: the swept parameters, the metrics and their theoretical predictions.
 *
 * <p>{@code ExperimentFile} expands an experiment into points. A {@code SweepEngine} runs each
 * point once per seed, either with the version-only simulator of {@link dev.starling.sim.staleness}
 * or by training learners in virtual time through a {@link dev.starling.sim.experiment.TrialHost}.
 */
package dev.starling.sim.experiment;
