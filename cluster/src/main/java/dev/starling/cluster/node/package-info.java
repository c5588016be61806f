/**
 * Starts a node: its settings, ports, media driver, lanes and actors.
 *
 * <p>{@link dev.starling.cluster.node.ClusterNode} is the entry point.
 */
package dev.starling.cluster.node;
