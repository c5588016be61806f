package dev.starling.learning.exchange;

import dev.starling.learning.message.FrameKind;
import dev.starling.version.VersionVector;

/** A request or reply that is being sent. Used by one thread. */
final class OutgoingSlices extends SlicedMessage {
  private final long[] versions;
  private long ownVersion;

  /** Columns sent; negative until the versions have been captured. */
  private int columnsSent = -1;

  OutgoingSlices(int parameters, int columns) {
    super(parameters);
    versions = new long[columns];
  }

  /**
   * @param version the oldest own version that the message's values may have
   */
  void open(int newPeer, long newSequence, int newStart, long version) {
    begin(newPeer, newSequence, newStart);
    ownVersion = version;
    columnsSent = -1;
  }

  /** Returns the own version that all values of the message must contain. */
  long version() {
    return ownVersion;
  }

  boolean hasSentVersions() {
    return columnsSent == versions.length;
  }

  /**
   * Sends the next frame of versions. They are captured before any value is read, so they are a
   * lower bound for all values.
   *
   * @param version the own version that the first values contain
   * @return whether the host took the frame
   */
  boolean sendVersions(
      FrameKind kind,
      VersionVector own,
      long version,
      int maxBytes,
      ExchangeFrame frame,
      ExchangeHost host) {
    if (columnsSent <= 0) {
      own.copyTo(versions);
      ownVersion = version;
      if (own.ownColumn() >= 0) {
        versions[own.ownColumn()] = version;
      }
      columnsSent = 0;
    }
    int count = Math.min(versions.length - columnsSent, maxBytes / Long.BYTES);
    boolean isSent = host.send(aim(frame, own, 0).carry(kind, versions, columnsSent, count));
    columnsSent += isSent ? count : 0;
    return isSent;
  }

  ExchangeFrame aim(ExchangeFrame frame, VersionVector own, double moveRate) {
    return frame.aim(own.owner(), peer, sequence, ownVersion, moveRate);
  }

  /** Returns the size of the next slice: at most {@code most}, and within the model. */
  int nextCount(int most) {
    return Math.min(most, Math.min(parameters - done, parameters - nextOffset()));
  }
}
