package dev.starling.cluster.aeron;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The streams from each lane of this node to each lane of one node, over one transport.
 *
 * @param byLanes indexed by the target lane, then by the sending lane
 */
record PeerStreams(Route route, LinkTransport transport, int termBytes, SendStream[][] byLanes) {
  /** Returns the stream from {@code sendingLane} to the lane of {@code learner}. */
  SendStream to(int learner, int sendingLane, boolean usesExtraLanes) {
    return byLanes[route.laneOf(learner, usesExtraLanes)][sendingLane];
  }

  /** Returns whether every stream has a subscriber. */
  boolean isConnected() {
    return all().stream().allMatch(SendStream::hasSubscriber);
  }

  /** Returns the number of bytes that have been written. */
  long position() {
    return all().stream().mapToLong(SendStream::claimedPosition).sum();
  }

  /** Samples streams to another machine. */
  LinkSample sample() {
    long acknowledgedBytes = 0;
    boolean hasUnacknowledged = false;
    boolean wasWanted = false;
    boolean wasFull = false;
    for (SendStream stream : all()) {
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
    all().forEach(SendStream::retire);
  }

  /** Frees the log buffers. No lane may still be using them. */
  void close() {
    all().forEach(SendStream::close);
  }

  /** Leaves out the streams that are missing after a failure to open them. */
  private List<SendStream> all() {
    return Arrays.stream(byLanes).flatMap(Arrays::stream).filter(Objects::nonNull).toList();
  }
}
