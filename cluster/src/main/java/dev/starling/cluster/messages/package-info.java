/**
 * What nodes, the coordinator of a run and its submitter tell each other: small records that Kryo
 * serializes, registered in {@link dev.starling.cluster.messages.ClusterRegistrations}.
 *
 * <p>To the coordinator goes {@link dev.starling.cluster.messages.CoordinatorMessage}, to each
 * node's reporter {@link dev.starling.cluster.messages.ReporterMessage}, to the submitter {@link
 * dev.starling.cluster.messages.RunEvent}. Parameters never travel so.
 */
package dev.starling.cluster.messages;
