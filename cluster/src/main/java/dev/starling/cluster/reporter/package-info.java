/**
 * A node's side of a run: follows the coordinator's plan on the lanes, and reports back.
 *
 * <p>{@link dev.starling.cluster.reporter.NodeReporter} is the actor. {@code NodeProtocol} makes
 * the decisions, and {@code LaneHost} carries them out.
 */
package dev.starling.cluster.reporter;
