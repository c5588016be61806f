package dev.starling.cluster.aeron;

/**
 * The state of the link from this node to a peer. A link is silent while the node has something to
 * send and the peer acknowledges nothing; {@link LinkMonitor} has the exact rule. The data plane
 * knows nothing of membership, so the link to a dead node is silent too.
 *
 * @param roundTripNs the shortest measured round-trip time, or -1 if none was measured
 * @param silences number of silences since the route was added, including a current one
 * @param silentNs their total duration, each from the last acknowledgement to the next
 */
public record LinkStatus(
    Route peer,
    LinkTransport transport,
    long roundTripNs,
    boolean isSilent,
    int silences,
    long silentNs) {}
