package dev.starling.learning.exchange;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.ReusedFrame;
import dev.starling.params.ParameterView;

/**
 * A frame that a {@link MachineExchange} hands to its host, or a site to its learner. The payload
 * is borrowed, and the object is reused for each frame. Its session is 0, which no stream has,
 * unless a simulated stream sets it. Used by one thread.
 */
public final class ExchangeFrame extends ReusedFrame {
  private long[] versions;
  private ParameterView parameters;

  /**
   * Sets the header.
   *
   * @param moveRate see {@link FrameKind#EXCHANGE_PARAMETERS}; 0 for other kinds
   */
  public ExchangeFrame aim(
      int source, int target, long sequence, long sourceVersion, double moveRate) {
    this.source = source;
    this.target = target;
    pushSequence = sequence;
    this.sourceVersion = sourceVersion;
    capacityIntegral = moveRate;
    return this;
  }

  /** Copies the header of another frame. */
  public ExchangeFrame aimLike(FrameView other) {
    copyHeader(other);
    return this;
  }

  public ExchangeFrame inSession(int stream) {
    session = stream;
    return this;
  }

  public ExchangeFrame to(int learner) {
    target = learner;
    return this;
  }

  /** Carries {@code count} of a whole vector's columns, from {@code column} on. */
  public ExchangeFrame carry(FrameKind kind, long[] all, int column, int count) {
    this.kind = kind;
    versions = all;
    offset = column;
    length = count;
    return this;
  }

  /** Carries values, or the words that encode them, for the parameters from {@code first} on. */
  public ExchangeFrame carry(FrameKind kind, int first, ParameterView values) {
    this.kind = kind;
    parameters = values;
    offset = first;
    length = values.length();
    return this;
  }

  /** Returns the whole vector of a frame of versions. */
  public long[] allVersions() {
    return versions;
  }

  @Override
  public long version(int index) {
    return versions[offset + index];
  }

  @Override
  public ParameterView parameters() {
    return parameters;
  }
}
