package dev.starling.ops.web;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.RunProgress;
import dev.starling.metrics.MetricsRow;
import java.time.Instant;
import java.util.Optional;

/**
 * How a run stands at one moment.
 *
 * @param isTraining whether its clocks run
 * @param row the newest; empty before the first
 * @param progress more about it; empty of a run in virtual time
 * @param cluster its nodes; empty where nobody tells how they stand
 * @param certificateExpiry when this node's certificate chain expires; empty without TLS
 */
record RunReading(
    RunFacts facts,
    boolean isTraining,
    Optional<MetricsRow> row,
    Optional<RunProgress> progress,
    Optional<ClusterStatus> cluster,
    Optional<Instant> certificateExpiry) {}
