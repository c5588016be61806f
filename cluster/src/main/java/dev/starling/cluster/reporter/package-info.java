/**
 * A node's side of a run: executes the coordinator's commands on the lanes, and reports back.
 *
 * <p>{@link dev.starling.cluster.reporter.NodeReporter} is the actor; the other classes are its
 * parts.
 */
package dev.starling.cluster.reporter;
