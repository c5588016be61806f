package dev.starling.ops.web;

import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.measure.RunProgress;
import dev.starling.metrics.MetricsRow;
import java.time.Instant;
import java.util.Optional;

/**
 * A snapshot of a run's state.
 *
 * @param isTraining whether the learners are training
 * @param row the newest metrics row; empty before the first
 * @param updatesTotal the updates of all learners; never falls during a run
 * @param progress details that accompany the row; empty for a virtual-time run
 * @param cluster the nodes' status; empty if unavailable or outdated
 * @param certificateExpiry when this node's certificate chain expires; empty without TLS
 */
record RunReading(
    RunFacts facts,
    boolean isTraining,
    Optional<MetricsRow> row,
    double updatesTotal,
    Optional<RunProgress> progress,
    Optional<ClusterStatus> cluster,
    Optional<Instant> certificateExpiry) {}
