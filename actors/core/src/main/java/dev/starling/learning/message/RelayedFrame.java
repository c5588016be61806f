package dev.starling.learning.message;

import dev.starling.params.ParameterView;

/**
 * Presents a frame to one of several learners that mix it: a move as it is, and a frame of a push
 * from another machine as that of an ordinary push. A flyweight, valid as long as the original
 * frame. Used by one thread.
 */
public final class RelayedFrame extends ReusedFrame {
  private FrameView frame;
  private ParameterView decoded;

  /**
   * @param decoded the frame's parameters as float32; null for a frame of versions
   */
  public RelayedFrame wrap(FrameView frame, int target, ParameterView decoded) {
    this.frame = frame;
    copyHeader(frame);
    session = frame.session();
    offset = frame.offset();
    length = decoded == null ? frame.length() : decoded.length();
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
  public long version(int index) {
    return frame.version(index);
  }

  @Override
  public ParameterView parameters() {
    return decoded;
  }
}
