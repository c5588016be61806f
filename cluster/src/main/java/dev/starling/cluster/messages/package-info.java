/**
 * The control messages between nodes, coordinator and client: small records that Kryo serializes,
 * registered in {@link dev.starling.cluster.messages.ClusterRegistrations}.
 *
 * <p>The coordinator receives {@link dev.starling.cluster.messages.CoordinatorMessage}s, each
 * node's reporter {@link dev.starling.cluster.messages.ReporterMessage}s, and the client {@link
 * dev.starling.cluster.messages.RunEvent}s. Gossip never travels this way.
 */
package dev.starling.cluster.messages;
