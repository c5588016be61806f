package dev.starling.learning.message;

import dev.starling.params.ParameterView;

/**
 * Presents a frame to one of several learners that mix it: a move as it is, and a frame of a push
 * from another machine as that of an ordinary push. A flyweight, valid as long as the original
 * frame. Used by one thread.
 */
public final class RelayedFrame implements FrameView {
  private FrameView frame;
  private FrameKind kind;
  private int target;
  private ParameterView decoded;

  /**
   * @param decoded the frame's parameters as float32; null for a frame of versions
   */
  public RelayedFrame wrap(FrameView frame, int target, ParameterView decoded) {
    this.frame = frame;
    this.target = target;
    this.decoded = decoded;
    kind = decoded == null ? FrameKind.PUSH_VERSIONS : FrameKind.PUSH_PARAMETERS;
    return this;
  }

  /** Changes only the target of a frame of versions or parameters. */
  public RelayedFrame wrap(FrameView frame, int target) {
    wrap(frame, target, frame.carriesVersions() ? null : frame.parameters());
    kind = frame.kind();
    return this;
  }

  @Override
  public FrameKind kind() {
    return kind;
  }

  @Override
  public int session() {
    return frame.session();
  }

  @Override
  public int source() {
    return frame.source();
  }

  @Override
  public int target() {
    return target;
  }

  @Override
  public long pushSequence() {
    return frame.pushSequence();
  }

  @Override
  public long sourceVersion() {
    return frame.sourceVersion();
  }

  @Override
  public double capacityIntegral() {
    return frame.capacityIntegral();
  }

  @Override
  public boolean carriesVersions() {
    return decoded == null;
  }

  @Override
  public int offset() {
    return frame.offset();
  }

  @Override
  public int length() {
    return decoded == null ? frame.length() : decoded.length();
  }

  @Override
  public long version(int index) {
    return frame.version(index);
  }

  @Override
  public ParameterView parameters() {
    return decoded;
  }
}
