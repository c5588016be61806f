package dev.starling.learning.message;

/**
 * The events that a learner counts. A refused frame counts once, under the first check that it
 * fails.
 *
 * <p>Checkpoints store the counters up to {@link #MESSAGES_DROPPED} in this order, so add a new
 * counter at the end. It is then summed over learners, lanes and nodes without further code, and
 * restarts at 0 when a learner is restored.
 */
public enum LearnerCounter implements Counter {
  /** Mini-batches trained on. */
  STEPS,
  /** Updates made. */
  UPDATES,
  /** Ticks of the gossip clock, whether or not they led to a push. */
  GOSSIP_TICKS,
  /** Ticks that ran when the next tick was already due. */
  TICKS_BEHIND,
  /** Pushes that the host was asked to send. */
  PUSHES_ASKED,
  /** Pushes of which every frame was handed to the transport. */
  PUSHES_SENT,
  /** Pushes that found no connection to their peer. */
  PUSHES_NOT_CONNECTED,
  /** Pushes that the transport broke off. */
  PUSHES_ABANDONED,
  /** Pushes skipped because the previous push was still being sent or the peer was full. */
  PUSHES_BUSY,
  /** Ticks skipped because no neighbour was alive. */
  PUSHES_WITHOUT_PEER,
  /** Pushes received and mixed in full. */
  PUSHES_MIXED,
  /** Pushes received with missing or refused frames; the frames already mixed stay mixed. */
  PUSHES_PARTIAL,
  /** Incoming pushes evicted because all reassembly slots were taken; also counted as partial. */
  SLOTS_EVICTED,
  /** Parameter frames mixed. */
  FRAMES_MIXED,
  /** Frames addressed to another learner. */
  FRAMES_MISDIRECTED,
  /** Frames with an invalid source, offset, length or rate-controller term. */
  FRAMES_MALFORMED,
  /** Frames that did not follow the previous frame of their push: duplicates, gaps, leftovers. */
  FRAMES_OUT_OF_ORDER,
  /** Frames with parameters that are not finite or too large. */
  FRAMES_INSANE,
  /** Frames that claim an update which this learner has not made. */
  FRAMES_IMPOSSIBLE,
  /** Frames from an earlier incarnation of their source. */
  FRAMES_OUTLIVED,
  /**
   * Frames refused because this learner has diverged, or has diverged or recovered since their
   * exchange began.
   */
  FRAMES_IN_QUARANTINE,
  /** Frames that arrived after the clocks had stopped. */
  FRAMES_AFTER_STOP,
  /** Updates whose objective scale was clipped. */
  SCALE_CAPPED,
  /** Times that the learner diverged. */
  QUARANTINES,
  /** Times that the learner restarted from a peer's model. */
  RESTARTS,
  /** Exchanges or rounds that this learner initiated. */
  EXCHANGES_BEGUN,
  /** Initiated exchanges refused by a peer that had no free slot. */
  EXCHANGES_REFUSED,
  /** Initiated exchanges that were not sent or timed out, with no model changed. */
  EXCHANGES_UNANSWERED,
  /** Initiated exchanges that were granted but changed nothing, because the model was lost. */
  EXCHANGES_VOIDED,
  /** Initiated exchanges that changed both models, fully or in part, and completed rounds. */
  EXCHANGES_COMPLETED,
  /** Exchanges granted to peers. */
  EXCHANGES_GRANTED,
  /** Requests of peers refused because all slots were taken. */
  EXCHANGES_TURNED_AWAY,
  /** Granted exchanges whose difference the peer has acknowledged. */
  EXCHANGES_ANSWERED,
  /** Repeated requests for a difference that had not arrived. */
  EXCHANGE_QUERIES,
  /** Reminders sent for an unacknowledged difference. */
  EXCHANGE_REMINDERS,
  /** Exchanges given up half-way; only these change the sum of the models. */
  EXCHANGES_ABANDONED,
  /** Duplicate frames of an exchange or round, and frames of one that has ended. */
  FRAMES_STALE,
  /** Messages dropped because the send queue was full; peers request them again. */
  MESSAGES_DROPPED,
  /** Pushes sent compressed. */
  PUSHES_PACKED,
  /** Updates delayed because the link had no capacity for their pushes. */
  UPDATES_SLOWED,
  /**
   * Messages of an asynchronous algorithm that arrived complete. The algorithm may keep a model and
   * replace it with a newer one, or use a message without mixing it.
   */
  MESSAGES_RECEIVED;

  public static final int COUNT = values().length;

  @Override
  @SuppressWarnings("EnumOrdinal") // The order is the documented layout.
  public int index() {
    return ordinal();
  }
}
