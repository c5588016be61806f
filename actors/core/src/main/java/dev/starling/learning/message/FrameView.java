package dev.starling.learning.message;

import dev.starling.params.ParameterView;
import dev.starling.version.VersionVector;

/**
 * A zero-copy view of one frame in the transport's buffer, valid only during the call that delivers
 * it. A push is one or more version frames followed by one or more parameter frames. Each carries
 * the full header, so frames need no reassembly. {@link FrameKind} lists the other kinds.
 */
public interface FrameView {

  /** Identifies the sending stream; sequences are unique within (session, source). */
  int session();

  /** Returns the frame's kind; by default one of the two push kinds. */
  default FrameKind kind() {
    return carriesVersions() ? FrameKind.PUSH_VERSIONS : FrameKind.PUSH_PARAMETERS;
  }

  /** Returns the id of the sending learner. */
  int source();

  /** Returns the id of the receiving learner. */
  int target();

  /** Returns the source's sequence number of the push; see {@link FrameKind} for other kinds. */
  long pushSequence();

  /** Returns the source's own {@link dev.starling.version.Version} at the start of the push. */
  long sourceVersion();

  /**
   * Returns the integral term of the source's rate controller, averaged like θ; 0 if it has none.
   */
  double capacityIntegral();

  /** Whether the frame has crossed a link with latency: a network, or an injected delay. */
  default boolean isDelayed() {
    return false;
  }

  boolean carriesVersions();

  /** Returns the index of the first version column or parameter in this frame. */
  int offset();

  /** Returns the number of version columns or parameters in this frame. */
  int length();

  /**
   * Returns the version in column {@code offset() + index}. Requires {@link #carriesVersions()}.
   */
  long version(int index);

  /** Whether any version in this frame is negative. Requires {@link #carriesVersions()}. */
  default boolean hasNegativeVersion() {
    long bits = 0;
    for (int i = 0; i < length(); i++) {
      bits |= version(i);
    }
    return bits < 0;
  }

  /**
   * Lends the source's own version vector, to avoid a copy. This is possible only if the frame
   * covers the whole vector, the source runs on the same thread, and the source handles no input
   * before the push's last frame arrives. Returns null if the versions must be copied.
   */
  default VersionVector lentVersions() {
    return null;
  }

  /**
   * Lends all parameters of the push, if their frame would immediately follow this one. A learner
   * that then counts the push as mixed has consumed them, and must not be given that frame. Returns
   * null if the learner must wait for the parameter frames.
   */
  default ParameterView lentParameters() {
    return null;
  }

  /** Copies this frame's versions to {@code target} at index {@code at}. Version frames only. */
  default void copyVersions(long[] target, int at) {
    for (int i = 0; i < length(); i++) {
      target[at + i] = version(i);
    }
  }

  /** Returns the parameters. Parameter frames only. */
  ParameterView parameters();

  /** Returns the value of a single-value frame. A push has no such frames. */
  default long value() {
    throw new IllegalStateException("a frame of a push carries no value");
  }
}
