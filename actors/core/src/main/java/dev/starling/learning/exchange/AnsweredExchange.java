package dev.starling.learning.exchange;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.SourceMetadata;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.version.VersionVector;

/**
 * One responder slot of {@link ExchangeProtocol}: the ticket of one exchange, and the difference
 * added to θ under that ticket, kept until it is acknowledged. Allocates a buffer the size of θ on
 * first use, and owns it. Used by one thread.
 */
final class AnsweredExchange implements AutoCloseable {
  private final ParameterView slice = new ParameterView();
  private final SourceMetadata metadata = new SourceMetadata();

  private boolean open;
  private boolean settled;
  private boolean replacing;
  private int initiator;
  private long id;
  private long ticket;
  private long usedNs;
  private boolean hasMetadata;
  private int received;

  private ParameterVector difference;
  private long[] ownVersions;
  private long ownVersion;
  private double ownIntegral;

  void open(int newInitiator, long newId, long newTicket, long nowNs) {
    open = true;
    settled = false;
    replacing = false;
    initiator = newInitiator;
    id = newId;
    ticket = newTicket;
    usedNs = nowNs;
    hasMetadata = false;
    received = 0;
  }

  /** Frees the slot for the next exchange. */
  void release() {
    open = false;
  }

  boolean isOpen() {
    return open;
  }

  boolean isOf(int source, long itsTicket) {
    return open && initiator == source && ticket == itsTicket;
  }

  boolean isFrom(int source) {
    return open && initiator == source;
  }

  int initiator() {
    return initiator;
  }

  /** Returns the sequence number of the request. */
  long id() {
    return id;
  }

  long ticket() {
    return ticket;
  }

  /** Returns the time at which the slot last received or sent a frame. */
  long usedNs() {
    return usedNs;
  }

  void touch(long nowNs) {
    usedNs = nowNs;
  }

  SourceMetadata metadata() {
    return metadata;
  }

  boolean isReplacing() {
    return replacing;
  }

  /** Whether the slice of θ that {@code frame} would be mixed into passes the divergence check. */
  boolean isSaneUnder(FrameView frame, MixedModel model) {
    return model.guard().isSane(received, slice.wrap(model.theta(), received, frame.length()));
  }

  /** Whether the slot has stopped accepting slices of the peer's model. */
  boolean isSettled() {
    return settled;
  }

  void settle() {
    settled = true;
  }

  /** Returns the length of the prefix of the difference that was added to θ. */
  int added() {
    return replacing ? 0 : received;
  }

  /** Whether all {@code parameters} of the peer's model were received. */
  boolean isWhole(int parameters) {
    return received == parameters;
  }

  /** Whether this slice would be mixed while earlier ones replaced θ, or the reverse. */
  boolean isAtOddsWith(boolean nowReplacing) {
    return received > 0 && replacing != nowReplacing;
  }

  /** Whether {@code frame} skips ahead, which means that an earlier frame was lost. */
  boolean misses(FrameView frame) {
    return frame.kind() == FrameKind.MODEL_PARAMETERS && frame.offset() > received;
  }

  boolean expectsVersions(FrameView frame, VersionVector known) {
    if (!hasMetadata) {
      metadata.begin(frame, known);
      hasMetadata = true;
    }
    return metadata.expects(frame);
  }

  boolean expectsParameters(FrameView frame) {
    return hasMetadata && metadata.isComplete() && frame.offset() == received;
  }

  /** Adds half the difference between the peer's slice and θ to θ, and stores that amount. */
  void add(FrameView frame, MixedModel model) {
    if (received == 0) {
      capture(model);
    }
    ParameterVector theta = model.theta();
    int length = frame.length();
    slice.wrap(theta, received, length);
    Kernels.mix(difference, received, slice, 1);
    Kernels.mix(difference, received, frame.parameters(), ExchangeProtocol.WEIGHT);
    Kernels.axpy(-1, slice, difference, received);
    Kernels.axpy(1, slice.wrap(difference, received, length), theta, received);
    received += length;
  }

  /** Overwrites a slice of the diverged θ with the peer's slice. */
  void replace(FrameView frame, MixedModel model) {
    replacing = true;
    Kernels.clear(model.theta(), received, frame.length());
    Kernels.mix(model.theta(), received, frame.parameters(), 1);
    received += frame.length();
  }

  /** Attaches the difference, starting at parameter {@code from}, to {@code peerMessage}. */
  void fill(PeerMessage peerMessage, int from) {
    peerMessage.changeValue(received);
    if (from < received) {
      boolean isWhole = received == difference.length();
      peerMessage.carryVersions(isWhole ? ownVersions : null, ownVersion, ownIntegral);
      peerMessage.carryParameters(difference, from, received);
    }
  }

  @Override
  public void close() {
    open = false;
    if (difference != null) {
      difference.close();
      difference = null;
    }
  }

  /** Snapshots the versions before the first slice: a lower bound for those in the difference. */
  private void capture(MixedModel model) {
    if (difference == null) {
      difference = ParameterVector.allocate(model.parameters());
      ownVersions = new long[model.versions().count()];
    }
    model.versions().copyTo(ownVersions);
    ownVersion = model.versions().own();
    ownIntegral = model.gossip().integral();
  }
}
