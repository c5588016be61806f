/**
 * The Aeron transport of a node: the media driver and the streams between the lanes of all nodes.
 *
 * <p>Frames travel over IPC to nodes on the same machine and over TCP or UDP to others, as given by
 * each node's {@link dev.starling.cluster.aeron.Route}. {@link
 * dev.starling.cluster.aeron.DataPlane} owns the streams and survives the death of a {@link
 * dev.starling.cluster.aeron.SharedDriver}. {@code LaneGates} keeps memory mapped while a lane may
 * access it. Only the streams persist across runs.
 *
 * <p>Each lane subscribes to one stream id: a base that its node draws at random, plus the lane's
 * index. Each ordered pair of lanes has a {@code SendStream}, and a {@code LogLayout} assigns the
 * streams to exclusive publications. A frame is written with {@code tryClaim} and fits in one
 * fragment, so Aeron never reassembles one. {@code TransportSelector} chooses between TCP and UDP,
 * and {@code ClusterLogs} sizes the logs. {@code SendLog} and {@code UdpWindows} keep the queues
 * short.
 */
package dev.starling.cluster.aeron;
