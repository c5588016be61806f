package dev.starling.metrics;

import dev.starling.measure.RunProgress;

/**
 * The input from which each {@link MetricsColumn} derives its cell.
 *
 * @param hasPeers whether the run has more than one learner
 * @param gossips whether the learners of this run ever push
 * @param isPaced whether updates have deadlines, and so can be late
 * @param memory memory of the process that writes the row
 */
record MetricsSample(
    RunProgress progress,
    boolean hasPeers,
    boolean gossips,
    boolean isPaced,
    MetricsRow.Memory memory) {}
