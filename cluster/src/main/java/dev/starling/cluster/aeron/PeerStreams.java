package dev.starling.cluster.aeron;

import java.util.List;

/**
 * The streams from each lane of this node to each lane of one node, over one transport.
 *
 * @param byLanes indexed by the target lane, then by the sending lane; null for unused lanes
 */
record PeerStreams(
    LinkTransport transport, int termBytes, List<SendLog> logs, SendStream[][] byLanes) {

  /** Returns whether every stream has a subscriber. */
  boolean isConnected() {
    return logs.stream().allMatch(SendLog::hasSubscriber);
  }

  /** Returns the number of bytes that have been written. */
  long position() {
    return logs.stream().mapToLong(SendLog::claimedPosition).sum();
  }

  /** Samples streams to another machine. */
  LinkSample sample() {
    long acknowledgedBytes = 0;
    boolean hasUnacknowledged = false;
    boolean wasWanted = false;
    boolean wasFull = false;
    for (SendLog stream : logs) {
      long acknowledged = stream.acknowledgedPosition();
      acknowledgedBytes += acknowledged;
      hasUnacknowledged |= stream.claimedPosition() > acknowledged;
      wasWanted |= stream.takeWasWanted();
      wasFull |= stream.takeWasFull();
    }
    return new LinkSample(isConnected(), acknowledgedBytes, hasUnacknowledged, wasWanted, wasFull);
  }

  /** Stops all sending. */
  void retire() {
    logs.forEach(SendLog::retire);
  }

  /** Frees the log buffers. No lane may still be using them. */
  void close() {
    logs.forEach(SendLog::close);
  }
}
