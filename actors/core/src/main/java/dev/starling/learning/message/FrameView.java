package dev.starling.learning.message;

import dev.starling.params.ParameterView;
import dev.starling.version.VersionVector;

/**
 * One frame as it lies in the transport's memory: borrowed, and valid only inside the call that
 * hands it over. A push is one or more frames of versions, then one or more of parameters; each
 * carries the whole header, so that frames are understood without reassembly. {@link FrameKind}
 * tells what else there is.
 */
public interface FrameView {

  /** Identifies the sending stream; sequences are unique within (session, source). */
  int session();

  /** What it is; a frame of a push unless told otherwise. */
  default FrameKind kind() {
    return carriesVersions() ? FrameKind.PUSH_VERSIONS : FrameKind.PUSH_PARAMETERS;
  }

  /** Learner that sent it. */
  int source();

  /** Learner that it is meant for. */
  int target();

  /** Number of the push, counted by its source, or what {@link FrameKind} says. */
  long pushSequence();

  /** The source's own version as the push began: see {@link dev.starling.version.Version}. */
  long sourceVersion();

  /** The source's capacity trim, averaged as θ is; 0 where there is none. */
  double capacityIntegral();

  /** Whether this frame carries versions. */
  boolean carriesVersions();

  /** Index of the first version column, or of the first parameter, in this frame. */
  int offset();

  /** Number of version columns, or of parameters, in this frame. */
  int length();

  /** Version of column {@code offset() + index}; only where {@link #carriesVersions()}. */
  long version(int index);

  /** Whether some version of this frame is below 0; only where {@link #carriesVersions()}. */
  default boolean hasNegativeVersion() {
    long bits = 0;
    for (int i = 0; i < length(); i++) {
      bits |= version(i);
    }
    return bits < 0;
  }

  /**
   * The source's own vector, where this frame has all of it, the source is of the same thread, and
   * it has no input until the last frame of this push has come. Null where versions have to be
   * copied.
   */
  default VersionVector lentVersions() {
    return null;
  }

  /**
   * All parameters of the push, where the frame that brings them would follow this one at once. A
   * learner that counts the push as mixed has taken them, and is not to be given that frame. Null
   * where they have to be waited for.
   */
  default ParameterView lentParameters() {
    return null;
  }

  /** Copies all versions of this frame to {@code target} from {@code at} on; only where it has. */
  default void copyVersions(long[] target, int at) {
    for (int i = 0; i < length(); i++) {
      target[at + i] = version(i);
    }
  }

  /** The parameters; only in a frame of parameters. */
  ParameterView parameters();

  /** The value; only in a frame of one value, which those of a push are not. */
  default long value() {
    throw new IllegalStateException("a frame of a push carries no value");
  }
}
