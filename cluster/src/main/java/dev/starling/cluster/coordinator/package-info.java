/**
 * Who keeps a run, from its submission to its result: one actor of the whole cluster.
 *
 * <p>{@link dev.starling.cluster.coordinator.RunCoordinator} lives on one node at a time and is
 * started on another when that one goes. {@code RunLifecycle} says what is done in each phase of a
 * run, {@code RunState} holds what is known of it, and {@code RunStatistics} adds up what the nodes
 * report.
 */
package dev.starling.cluster.coordinator;
