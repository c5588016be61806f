/**
 * What each node does in a run: it has its lanes do what the coordinator asks, and reports to it.
 *
 * <p>{@link dev.starling.cluster.reporter.NodeReporter} is the actor; the other classes each do a
 * part of its work.
 */
package dev.starling.cluster.reporter;
