package dev.starling.learning.message;

import dev.starling.gossiprate.StalenessTargetCapacity;
import dev.starling.params.WordBuffer;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;

/**
 * Validates incoming frames. Detects a source, offset, length, integral term or version that is out
 * of range, a claim to an update that the receiver has not made, and a sender that a newer
 * incarnation has superseded. Holds no state apart from its reference values.
 */
public final class FrameValidator {
  private final VersionVector known;
  private final int parameters;
  private final int packedWords;

  public FrameValidator(VersionVector known, int parameters) {
    this(known, parameters, false);
  }

  /**
   * @param takesArrays whether packed frames are of messages of any length
   */
  public FrameValidator(VersionVector known, int parameters, boolean takesArrays) {
    this.known = known;
    this.parameters = parameters;
    packedWords = takesArrays ? WordBuffer.MAX_WORDS : parameters;
  }

  /**
   * Returns whether a frame of versions or of a value passes all checks, for a host that reads the
   * frame before the learner does.
   */
  public static boolean isValidMetadata(FrameView frame, VersionVector known) {
    return isWellFormed(frame, known, 0)
        && !isSuperseded(frame, known)
        && !(frame.carriesVersions() && claimsFutureVersion(frame, known));
  }

  public boolean isWellFormed(FrameView frame) {
    return isWellFormed(
        frame, known, frame.kind() == FrameKind.PACKED_MODEL ? packedWords : parameters);
  }

  private static boolean isWellFormed(FrameView frame, VersionVector known, int parameters) {
    return frame.source() >= 0
        && frame.source() < known.origins().learners()
        && frame.source() != known.owner()
        && frame.sourceVersion() >= 0
        && Math.abs(frame.capacityIntegral()) <= StalenessTargetCapacity.INTEGRAL_LIMIT
        && frame.length() > 0
        && frame.offset() >= 0
        && switch (frame.kind().payload()) {
          case VERSIONS -> hasVersions(frame, known);
          case PARAMETERS ->
              frame.offset() <= parameters - frame.length()
                  && frame.parameters().length() == frame.length();
          case VALUE -> frame.offset() == 0 && frame.length() == 1 && frame.value() >= 0;
        };
  }

  /** Whether the frame's versions claim an update that the receiver has not made. */
  public boolean claimsFutureVersion(FrameView frame) {
    return claimsFutureVersion(frame, known);
  }

  private static boolean claimsFutureVersion(FrameView frame, VersionVector known) {
    int index = known.ownColumn() - frame.offset();
    return known.ownColumn() >= 0
        && index >= 0
        && index < frame.length()
        && frame.version(index) > known.own();
  }

  /**
   * Whether a higher incarnation of the source is known. Such a frame comes from a zombie on a host
   * that was paused or partitioned, and that has missed its peers' progress since. Always false for
   * an untracked source.
   */
  public boolean isSuperseded(FrameView frame) {
    return isSuperseded(frame, known);
  }

  private static boolean isSuperseded(FrameView frame, VersionVector known) {
    return Version.incarnation(frame.sourceVersion())
        < Version.incarnation(known.of(frame.source()));
  }

  private static boolean hasVersions(FrameView frame, VersionVector known) {
    return frame.offset() <= known.count() - frame.length() && !frame.hasNegativeVersion();
  }
}
