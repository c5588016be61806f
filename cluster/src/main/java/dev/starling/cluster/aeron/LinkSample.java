package dev.starling.cluster.aeron;

/**
 * One look at all streams from this node to a peer on another machine.
 *
 * @param isConnected whether every stream has a receiver that sends status messages
 * @param acknowledgedBytes sum of the positions that the peer has consumed
 * @param hasUnacknowledged whether the node has written more than that
 * @param wasWanted whether a lane wanted to send since the previous sample
 * @param wasFull whether a stream refused a frame since the previous sample
 */
record LinkSample(
    boolean isConnected,
    long acknowledgedBytes,
    boolean hasUnacknowledged,
    boolean wasWanted,
    boolean wasFull) {}
