package dev.starling.learning.message;

/**
 * A frame that keeps its header in fields, which a subclass overwrites for each frame. Used by one
 * thread.
 */
public abstract class ReusedFrame implements FrameView {
  protected FrameKind kind;
  protected int session;
  protected int source;
  protected int target;
  protected long pushSequence;
  protected long sourceVersion;
  protected double capacityIntegral;
  protected int offset;
  protected int length;
  private boolean isDelayed;

  protected ReusedFrame() {}

  /** Copies what all frames of a push share, except for the session. */
  protected final void copyHeader(FrameView other) {
    source = other.source();
    target = other.target();
    pushSequence = other.pushSequence();
    sourceVersion = other.sourceVersion();
    capacityIntegral = other.capacityIntegral();
  }

  /** Sets {@link #isDelayed()}, which only the receiving host knows, for the frames from now on. */
  public final void setDelayed(boolean delayed) {
    isDelayed = delayed;
  }

  @Override
  public final boolean isDelayed() {
    return isDelayed;
  }

  @Override
  public final FrameKind kind() {
    return kind;
  }

  @Override
  public final int session() {
    return session;
  }

  @Override
  public final int source() {
    return source;
  }

  @Override
  public final int target() {
    return target;
  }

  @Override
  public final long pushSequence() {
    return pushSequence;
  }

  @Override
  public final long sourceVersion() {
    return sourceVersion;
  }

  @Override
  public final double capacityIntegral() {
    return capacityIntegral;
  }

  @Override
  public final int offset() {
    return offset;
  }

  @Override
  public final int length() {
    return length;
  }

  @Override
  public final boolean carriesVersions() {
    return kind.payload() == FrameKind.Payload.VERSIONS;
  }
}
