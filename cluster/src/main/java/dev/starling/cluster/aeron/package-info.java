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
 *
 * <h2>Logs</h2>
 *
 * <ul>
 *   <li>Each pair of lanes has a log of its own if that makes at most 64 logs, and there is room.
 *   <li>With more lanes, each receiving lane has a log. Senders hold a lock to claim a range, and
 *       then write in parallel.
 *   <li>Machines that exchange through delegates have one log per pair of nodes. One lane reads it,
 *       and passes it on when a frame is for another lane, so a delegate can change lanes.
 * </ul>
 *
 * <p>A node's logs to itself last as long as the node. Its logs to other nodes are opened for a
 * run, and freed when that node leaves or a later run needs others.
 *
 * <p>A log buffer has three parts, which Aeron calls <em>terms</em>. A sender can be at most half a
 * term ahead of its receiver. A term has 2 to 16 MiB, or less if shared memory is short. Over TCP
 * with a long round trip, it has up to 32 MiB. The length of a term does not limit the size of a
 * model.
 *
 * <h2>Back-pressure</h2>
 *
 * <p>A lane never blocks on a full stream. The sender continues later while the learner trains on,
 * and skips a push that cannot begin within 20 ms. A stream that stays full for 3 s counts as
 * disconnected.
 *
 * <h2>The driver's CPU time</h2>
 *
 * <p>The media driver sleeps for a quarter of the time since its last data, and at most 2 ms. Under
 * {@code primal-gossip} it may sleep for a twentieth of the time between two exchanges, up to 16
 * ms. It runs without C2. Frequent gossip keeps a low latency, and rare gossip costs few wake-ups.
 */
package dev.starling.cluster.aeron;
