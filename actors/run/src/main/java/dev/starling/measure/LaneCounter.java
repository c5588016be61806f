package dev.starling.measure;

import dev.starling.learning.message.Counter;
import dev.starling.learning.message.LearnerCounter;

/**
 * The events and times that a host counts around its learners, as totals since the run began. The
 * simulator counts as a single lane. A counter named {@code DROPPED_X} appears in the summary as
 * {@code gossip.dropped.x}.
 */
public enum LaneCounter implements Counter {
  /** Frames handed to the transport. */
  FRAMES_SENT,
  /** Frames polled from the transport. */
  FRAMES_RECEIVED,
  /** Bytes sent: payload, headers and padding. */
  BYTES_SENT,
  /** Bytes of parameters mixed. */
  BYTES_MIXED,
  /** Frames that do not parse; the log has the details. */
  DROPPED_MALFORMED,
  /** Frames of another run. */
  DROPPED_FOREIGN,
  /**
   * Frames for a learner that is not on this lane; in the simulator also the unsent frames of a
   * crashed sender.
   */
  DROPPED_ABSENT,
  /** Frames dropped by fault injection. */
  DROPPED_FAULT,
  /** Frames refused by the learner because a value was not finite or too large. */
  DROPPED_INSANE,
  /**
   * Frames refused by the learner for any reason that has no counter here, such as length or order.
   */
  DROPPED_MISFIT,
  /**
   * Frames refused by the learner because they come from an earlier incarnation of their source.
   */
  DROPPED_OUTLIVED,
  /** Frames that arrived after the clocks had stopped. */
  DROPPED_STOPPED,
  /** Frames that the simulator did not send because their source diverged during the push. */
  DROPPED_WITHHELD,
  /** Frames lost because the buffer for injected delays was full. */
  DROPPED_UNHELD,
  /** Unencrypted frames from other machines in a run that encrypts its frames. */
  DROPPED_UNSEALED,
  /** Encrypted frames that fail authentication with the run's key. */
  DROPPED_FORGED,
  /** Encrypted frames that were received before, or were copied from another stream. */
  DROPPED_REPLAYED,
  /** Frames that this node had encrypted for another node. */
  DROPPED_REFLECTED,
  /** Frames encrypted for another lane. */
  DROPPED_MISDIRECTED,
  /** Frames whose source claims more updates than any learner can have made. */
  DROPPED_MADE_UP,
  /** Frames that were accepted without their implausible versions of other learners. */
  DROPPED_VERSIONS,
  /** Offers refused for now by Aeron or by an injected bandwidth limit. */
  BACK_PRESSURED,
  /** Offers refused for now by an injected bandwidth limit; part of {@link #BACK_PRESSURED}. */
  HELD_BY_EGRESS,
  /** Frames copied by fault injection for later delivery. */
  FRAMES_HELD,
  /** Pushes broken off or not begun because the receiver had accepted nothing for too long. */
  PUSHES_STUCK,
  /** Returning learners that timed out waiting for a model and initialised their own. */
  MODELS_AWAITED_IN_VAIN,
  /** Staleness samples that learners took when a push arrived. */
  STALENESS_SAMPLES,
  /** Sum of those samples, in thousandths of an update. */
  STALENESS_SAMPLE_MILLIS,
  /** Mini-batches whose loss {@link BatchLoss} counts. */
  BATCH_LOSSES,
  /** Wrapping sum of those losses, in millionths. */
  BATCH_LOSS_MICROS,
  /** Pushes sent to another machine under a node's controller. */
  PUSHES_REMOTE,
  /** Deliveries of such pushes to learners other than their addressee. */
  PUSHES_FANNED_OUT,
  /**
   * Bytes of such pushes, in the simulator of all messages between machines; part of {@link
   * #BYTES_SENT}.
   */
  LINK_BYTES,
  /** Updates made under a node's controller, as configured and not as it lengthened them. */
  CONTROLLED_UPDATES,
  /** Sum over those updates of the bits per parameter that the controller had chosen. */
  CONTROLLED_BITS,
  /** Sum over those updates of the update length that it had chosen. */
  CONTROLLED_LENGTHS,
  /** Sum over those updates of the staleness that it predicted, in thousandths of an update. */
  CONTROLLED_PREDICTION_MILLIS,
  /** Those updates that were made at a pace clearly below the learners' speed. */
  CONTROLLED_SLOWED,
  /** Those updates that were made while the link's budget was known. */
  BUDGETED_UPDATES,
  /** Sum over them of the budget, in bytes per second. */
  BUDGETED_BYTES,
  /** Controlled updates that were made while bandwidth was the scarcest resource. */
  UPDATES_BANDWIDTH_BOUND,
  /** Controlled updates that were made while latency was the tightest limit. */
  UPDATES_LATENCY_BOUND,
  /** Controlled updates that were made while CPU time for gossip was the scarcest resource. */
  UPDATES_CPU_BOUND,
  /** Time spent on mini-batches. */
  STEP_NS,
  /** Time spent polling and mixing, including answers sent while mixing. */
  POLL_NS,
  /** Time spent on gossip ticks and sending. */
  SEND_NS,
  /** Time spent evaluating models. */
  EVALUATION_NS,
  /** The part of that time which went to validations that are spaced by steps. */
  VALIDATION_NS,
  /** Time spent looking for work without finding any, or asleep. */
  IDLE_NS,
  /** Idle time while a push was back-pressured; not part of {@link #IDLE_NS}. */
  HELD_BACK_NS,
  /** Time spent running a media driver that has no thread of its own. */
  DRIVER_NS,
  /** Time spent on mailboxes and control tasks that have no counter of their own. */
  CHORES_NS,
  /** Time spent taking checkpoints. */
  CHECKPOINT_NS,
  /** Time for which learners have been present, summed over learners. */
  LEARNER_NS,
  /** Time for which the clocks have run, summed over lanes. */
  LANE_NS,
  /** The part of that time in which a lane was ready to run but had no core. */
  CORE_WAIT_NS,
  /** Checkpoints taken and queued for writing. */
  CHECKPOINTS,
  /** Size of those checkpoints. */
  CHECKPOINT_BYTES,
  /** Checkpoints that were due but skipped because the write queue was full. */
  CHECKPOINTS_SKIPPED,
  /** Checkpoints that could not be written. */
  CHECKPOINTS_FAILED,
  /** Present learners that have made all the random draws that are compared between runs. */
  DRAWS_COMPLETE,
  /** Wrapping sum of the hashes of the present learners' partitions. */
  DRAWS_PARTITIONS,
  /** Wrapping sum of the hashes of their first batches. */
  DRAWS_BATCHES,
  /** Wrapping sum of the hashes of their first peers. */
  DRAWS_PEERS;

  @Override
  @SuppressWarnings("EnumOrdinal") // Positions are stored only with their names.
  public int index() {
    return LearnerCounter.COUNT + ordinal();
  }
}
