/**
 * Tests of the network between a machine and running nodes, for {@code starling doctor --join}.
 * {@link dev.starling.cluster.probe.PeerProber} takes the place of the planned node, and {@link
 * dev.starling.cluster.probe.ProbeResponder} answers on each running node.
 */
package dev.starling.cluster.probe;
