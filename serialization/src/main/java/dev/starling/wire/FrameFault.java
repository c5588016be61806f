package dev.starling.wire;

/**
 * The reason why a frame was rejected, for counting drops by reason. The checks run in this order,
 * and the first failure is reported. A rejected frame is dropped, since gossip tolerates loss.
 */
public enum FrameFault {
  /** The frame is well formed and belongs to this run. */
  NONE,
  /** The frame is shorter than a header, or extends beyond the buffer. */
  TOO_SHORT,
  /** The frame is not a Starling frame, or has another protocol version. */
  WRONG_PROTOCOL,
  /** The frame belongs to another run on the same channel, or to an earlier run. */
  FOREIGN_RUN,
  /** A kind of frame that this version does not know. */
  UNKNOWN_KIND,
  /** The payload is in an encoding that this version cannot read. */
  UNKNOWN_ENCODING,
  /** A flag is set that this version does not know. */
  UNKNOWN_FLAG,
  /** A learner id, the push sequence, the source version or the offset is negative. */
  NEGATIVE_FIELD,
  /** The integral term of the gossip-rate controller is infinite or NaN. */
  INTEGRAL_NOT_FINITE,
  /** The length is below 1 or does not match the payload, or offset + length exceeds 2³¹ − 1. */
  LENGTH_MISMATCH
}
