/**
 * The Aeron transport of a node: the media driver and the streams between the lanes of all nodes.
 *
 * <p>Frames travel over IPC to nodes on the same machine and over TCP or UDP to others, as given by
 * each node's {@link dev.starling.cluster.aeron.Route}. {@link
 * dev.starling.cluster.aeron.DataPlane} owns the streams and survives the death of a {@link
 * dev.starling.cluster.aeron.SharedDriver}. {@code LaneGates} keeps memory mapped while a lane may
 * access it. Only the streams persist across runs.
 */
package dev.starling.cluster.aeron;
