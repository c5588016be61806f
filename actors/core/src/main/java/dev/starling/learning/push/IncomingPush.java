package dev.starling.learning.push;

import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.SourceMetadata;
import dev.starling.version.VersionVector;

/**
 * The receive state of one push: its metadata and how much of it has arrived. The frames of a push
 * arrive in order, with all versions before the first parameter. Instances are reused; used by one
 * thread.
 */
public final class IncomingPush {
  private final SourceMetadata metadata = new SourceMetadata();

  private int parameters;
  private double weight;
  private int nextParameter;

  /**
   * Starts a push from its first frame; {@code known} is the receiver's version vector.
   *
   * @param length the length of θ
   */
  void begin(FrameView frame, VersionVector known, int length) {
    metadata.begin(frame, known);
    parameters = length;
    weight = 0;
    nextParameter = 0;
  }

  boolean expects(FrameView frame) {
    return frame.kind() == FrameKind.PUSH_VERSIONS
        ? metadata.expects(frame)
        : frame.offset() == nextParameter && metadata.isComplete();
  }

  /** Counts {@code count} parameters as mixed. */
  public void advanceParameters(int count) {
    nextParameter += count;
  }

  public boolean isComplete() {
    return metadata.isComplete() && nextParameter == parameters;
  }

  public SourceMetadata metadata() {
    return metadata;
  }

  /** Returns the mixing weight w, which is fixed once the push's versions are known. */
  double weight() {
    return weight;
  }

  void fixWeight(double fixed) {
    weight = fixed;
  }
}
