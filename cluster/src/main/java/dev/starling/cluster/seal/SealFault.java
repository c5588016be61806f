package dev.starling.cluster.seal;

/** The reason for rejecting a frame from another machine; the first that applies is reported. */
public enum SealFault {
  /** Accepted: a node of this run sealed the frame for this lane, and it is not a replay. */
  NONE,
  /** The frame is not sealed, or too short to be. */
  UNSEALED,
  /** The header names another run. */
  FOREIGN_RUN,
  /** This node sealed the frame itself, for another node. */
  REFLECTED,
  /** The header names another lane, which hosts other learners. */
  MISDIRECTED,
  /** The sequence number is not above the sender's last, or the sender uses another publication. */
  REPLAYED,
  /** Authentication failed: the frame was fabricated, modified, or copied from another stream. */
  FORGED
}
