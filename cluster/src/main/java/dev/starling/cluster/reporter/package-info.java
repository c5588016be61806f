/**
 * A node's side of a run: follows the coordinator's plan on the lanes, and reports back.
 *
 * <p>{@link dev.starling.cluster.reporter.NodeReporter} is the actor. {@code NodeProtocol} makes
 * the decisions, and {@code LaneHost} carries them out.
 *
 * <p>Further actors of a node watch the membership, survey sharded tables and serve files, and
 * commands such as {@code status} contact its {@code NodeGate}.
 */
package dev.starling.cluster.reporter;
