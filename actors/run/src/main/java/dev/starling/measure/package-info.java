/**
 * Measurements of learners for reports. Learners never see them.
 *
 * <p>{@link dev.starling.measure.StalenessGrid} compares the version vectors of all learners at
 * common instants, called rows. Staleness is defined per pair: how many updates of an
 * <em>origin</em> a <em>holder</em> lacks. Each tracked origin has a column in the version vectors.
 * In a cluster each node has its own grid, and their {@link dev.starling.measure.StalenessPart}s
 * add up. {@link dev.starling.measure.LinkTable} totals the traffic per link, and {@link
 * dev.starling.measure.LearnerDiagnosis} identifies a run's straggler and the likely cause.
 */
package dev.starling.measure;
