package dev.starling.learning.message;

/** The outcome of a learner's send request. */
public enum Offer {
  /** Every frame was handed to the transport. Delivery is not guaranteed. */
  SENT,
  /** Nothing was sent: the peer's location is unknown, or the transport was already down. */
  NOT_CONNECTED,
  /** The transport failed after some frames were sent; the receiver will see a partial push. */
  ABANDONED,
  // Recordings store the ordinal, so add new constants at the end.
  /** Nothing was sent: the peer's lane was briefly full. The next push goes elsewhere. */
  PEER_FULL
}
