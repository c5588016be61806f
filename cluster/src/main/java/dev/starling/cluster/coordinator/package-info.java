/**
 * The coordinator: a cluster singleton that takes a run from its submission to its result.
 *
 * <p>{@link dev.starling.cluster.coordinator.RunCoordinator} is the actor, and restarts on another
 * node when its node departs. {@code CoordinatorProtocol} makes its decisions. {@code RunLifecycle}
 * is the run's state machine, {@code RunState} holds its state, and {@link
 * dev.starling.metrics.ReportAggregator} aggregates the nodes' reports.
 */
package dev.starling.cluster.coordinator;
