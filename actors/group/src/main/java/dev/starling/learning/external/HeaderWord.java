package dev.starling.learning.external;

/**
 * The 64-bit words in the header of a {@link SharedModel}. Clients in other languages use the
 * indexes, which the package {@code dev.starling.ops.member} lists, so an index must never change.
 * Each word has one writer, because Python has no atomic operations.
 */
public enum HeaderWord {
  /** Identifies the format and its version. */
  MAGIC(0),
  /** {@link TensorLayout#hash()}. */
  LAYOUT(1),
  /** 1 once the member has joined; a node that finds 1 is a restart. */
  JOINED(2),
  /** The member's random id, which outlives its node. */
  MEMBER_ID(3),
  /** Epoch time at which the member's first node started. */
  STARTED_MS(4),
  /** The members' mean step count when the member joined. */
  STEPS_BEFORE(5),
  /** The {@link #RESUMED_AGE} of the member, this or another, from whose start θ descends. */
  CHECKPOINT_AGE(6),
  /** 1 if the trainer gossips an extrapolation of its weights; see {@link ModelMirror}. */
  OUTER_GAIN(7),

  /** Trainer: 1 once it serves the queues. */
  LOADED(8),
  /** Trainer: optimizer steps completed. */
  STEPS(9),
  /** Trainer: the latest loss, a float64; NaN if unknown. */
  LOSS(10),
  /** Trainer: incremented when a pause begins and when it ends, so odd while paused. */
  PAUSES(11),
  /** Trainer: incremented to request the final consensus. */
  FINISH(12),
  /** Trainer: set to {@link #FINISH} when the trainer stops waiting for that consensus. */
  WITHDRAWN(14),

  /** Trainer: the learning rate of the latest step, a float64; 0 if unknown. */
  LEARNING_RATE(15),
  /** Trainer: the records of the inbox that it has applied. */
  INBOX_DONE(18),
  /** Trainer: the records of the outbox that it has filled. */
  OUTBOX_DONE(19),
  /** Trainer: the time that it has spent on records. */
  SERVING_NS(20),
  /** Trainer: the progress at {@link #STEPS} = 0 of a resumed job; may be set after the join. */
  RESUMED_PROGRESS(21),
  /** Trainer: the steps that had trained θ before this member started; set before it is loaded. */
  RESUMED_AGE(22),
  /** Trainer: incremented when it has changed θ on purpose; negative if no change is a jump. */
  LOADS(23),

  /** Rises while the node runs. */
  HEARTBEAT(24),
  /** The trainer may begin a step while {@link #STEPS} is below this limit. */
  STEP_LIMIT(25),
  /** Set to {@link #FINISH} once θ holds the consensus. */
  FINISHED(26),
  /** The rank in the upper 32 bits, and the number of live members in the lower 32. */
  RANK_SIZE(27),
  /** The training that is in the model, in steps per member, a float64. */
  PROGRESS(28),
  /** Number of models that the last consensus averaged. */
  CONSENSUS_SIZE(29),
  INBOX_POSTED(30),
  OUTBOX_POSTED(31),

  /** Complete requests, replies and models for newcomers. */
  PUSHES_SENT(32),
  /** Pushes that reached the inbox complete. */
  PUSHES_RECEIVED(33),
  /** Complete pushes that the trainer has applied. */
  PUSHES_APPLIED(34),
  /** Pushes with a missing or invalid frame. */
  PUSHES_REJECTED(35),
  BYTES_SENT(36),
  BYTES_RECEIVED(37),
  /** Bits per parameter of a push to another machine. */
  BITS(38),
  /** Mean over the peers of their steps that θ lacks, a float64. */
  STALENESS_STEPS(39),
  /** Achieved pushes per step, a float64. */
  PUSHES_PER_STEP(40),
  SLOT(41),
  /** Number of nodes that have served this member. */
  NODE_STARTS(42),
  /** The part of the model's age that peers have contributed; see {@link SharedModel#modelAge}. */
  INHERITED_AGE(43),
  /** The id of the last consensus that θ has taken. */
  MEAN_TAKEN(44),
  /** 1 while the node needs the whole model, even from a trainer that makes no steps. */
  SNAPSHOT_WANTED(45),

  /** Trainer: 1 if its job has restarted it; set before it is loaded. */
  RESTARTED(46),
  /** Trainer: a hash of its first gradient; 0 if unknown. */
  FINGERPRINT(47),

  /** 1 if the group has ended before this restarted member could join. */
  ENDED(48),
  /** 1 while this member is the one that should save checkpoints. */
  SAVER(49),
  /** 1 if this member is the one that should save the last consensus. */
  CONSENSUS_SAVER(50),
  /** Incremented when a healthy model replaces a diverged θ. */
  RESETS(51),
  /** The number of peers with the same {@link #FINGERPRINT}. */
  TWINS(52),
  /** {@link #PROGRESS} minus this member's own count of steps, a float64. */
  PROGRESS_LEAD(53),
  /** The recent change per step that the {@link JumpDetector} expects, a float64; 0 if unknown. */
  RECENT_CHANGE(54),
  /** One more than {@link #STEPS} at the last consensus; 0 before the first. */
  RESTING_UNTIL(55),

  /**
   * Trainer: the evidence that its weights were loaded; set before it is loaded, and raised by a
   * load before the first step. Only the order of the members' scores counts.
   */
  LOAD_SCORE(56),
  /**
   * Trainer: the epoch time since which it has been loading the weights with which its job is to
   * begin, or 0; set before it is loaded.
   */
  LOADING_SINCE_MS(57),

  /** The {@link #LOAD_SCORE} of the member from whose start θ descends. */
  ORIGIN_SCORE(58),
  /** The {@link #STARTED_MS} of the member from whose start θ descends. */
  ORIGIN_STARTED_MS(59),
  /** θ replaces models of a lower {@link #ORIGIN_SCORE} whose origin is of this time or later. */
  OVERRIDES_FROM_MS(60);

  private final int index;

  HeaderWord(int index) {
    this.index = index;
  }

  /** Returns the word's position in the header, counted in words. */
  public int index() {
    return index;
  }
}
