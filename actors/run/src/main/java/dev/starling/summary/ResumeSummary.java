package dev.starling.summary;

/**
 * The last resumption of a stopped run.
 *
 * @param times number of resumptions so far
 * @param atSeconds run time of the last one
 * @param fromCheckpoint learners that resumed from a checkpoint
 * @param fromPush learners without a readable checkpoint, which adopted a pushed model
 * @param updatesLost updates that {@code metrics.csv} had recorded but no checkpoint contains
 */
public record ResumeSummary(
    int times, double atSeconds, int fromCheckpoint, int fromPush, long updatesLost) {}
