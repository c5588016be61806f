/**
 * What is measured about learners, for reports. No learner ever sees it.
 *
 * <p>{@link dev.starling.measure.StalenessGrid} compares the versions of all learners at the same
 * instants; on several nodes each has a grid of its own, and their {@link
 * dev.starling.measure.StalenessPart}s add up. {@link dev.starling.measure.LinkTable} adds up what
 * each link carried, and {@link dev.starling.measure.LearnerDiagnosis} names the learner that holds
 * a run back, with the likely reason.
 */
package dev.starling.measure;
