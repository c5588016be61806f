package dev.starling.learning.message;

import dev.starling.params.ParameterVector;

/**
 * One outgoing message, which the host sends as frames with a common header: {@link #target()},
 * {@link #sequence()}, {@link #sourceVersion()} and {@link #capacityIntegral()}. Most protocols
 * build their own messages; for a push, which lends θ itself, the host builds it. The frames are,
 * in order:
 *
 * <ol>
 *   <li>unless {@link #headKind()} is null, one frame of that kind with {@link #value()};
 *   <li>unless {@link #versions()} is null, all versions, in frames of {@link #versionsKind()};
 *   <li>the range of {@link #parameters()} from {@link #firstParameter()} (inclusive) to {@link
 *       #endParameter()} (exclusive), in frames of {@link #parametersKind()}, each read when it is
 *       sent.
 * </ol>
 *
 * <p>The learner owns the object and reuses it for every message. The host may read it from {@link
 * LearnerEffects#send} until it calls {@code Learner.onPushSent}. Used by one thread.
 */
public final class PeerMessage {
  private Type type;
  private int target;
  private long sequence;
  private long value;
  private long sourceVersion;
  private double capacityIntegral;
  private long[] versions;
  private ParameterVector parameters;
  private int firstParameter;
  private int endParameter;
  private boolean isChecked;
  private boolean isPacked;
  private boolean isPush;

  public PeerMessage() {}

  /** Resets this object to a message of the given type that carries only a value. */
  public PeerMessage aim(Type newType, int newTarget, long newSequence, long newValue) {
    type = newType;
    target = newTarget;
    sequence = newSequence;
    value = newValue;
    sourceVersion = 0;
    capacityIntegral = 0;
    versions = null;
    parameters = null;
    firstParameter = 0;
    endParameter = 0;
    isChecked = false;
    isPacked = false;
    isPush = false;
    return this;
  }

  /** Attaches a version vector (null for none) and the header fields that describe the source. */
  public void carryVersions(long[] newVersions, long newSourceVersion, double newIntegral) {
    versions = newVersions;
    sourceVersion = newSourceVersion;
    capacityIntegral = newIntegral;
  }

  /** Attaches the range of {@code all} from {@code from} (inclusive) to {@code to} (exclusive). */
  public void carryParameters(ParameterVector all, int from, int to) {
    parameters = all;
    firstParameter = from;
    endParameter = to;
  }

  public void changeValue(long changed) {
    value = changed;
  }

  public Type type() {
    return type;
  }

  /** Returns the id of the receiving learner. */
  public int target() {
    return target;
  }

  /** Returns the non-negative sequence number in every frame's header. */
  public long sequence() {
    return sequence;
  }

  /** Returns the kind of the leading value frame, or null if there is none. */
  public FrameKind headKind() {
    return type.head;
  }

  /** Returns the payload of the leading value frame. */
  public long value() {
    return value;
  }

  /** Returns the source's own version, for every frame's header. */
  public long sourceVersion() {
    return sourceVersion;
  }

  /** Returns the integral term of the source's rate controller, for every frame's header. */
  public double capacityIntegral() {
    return capacityIntegral;
  }

  /** Returns the whole version vector by column, or null for none. Callers must not modify it. */
  public long[] versions() {
    return versions;
  }

  public FrameKind versionsKind() {
    return type.carriesModel() ? FrameKind.MODEL_VERSIONS : FrameKind.DIFFERENCE_VERSIONS;
  }

  /** Whether the parameters are already validated, and will not change until they are sent. */
  public boolean isChecked() {
    return isChecked;
  }

  /** Marks the payload as a compressed model rather than raw parameters. */
  public void markPacked() {
    isPacked = true;
  }

  /** Marks the parameters as validated; see {@link #isChecked()}. */
  public void vouch() {
    isChecked = true;
  }

  /** Returns the vector that holds the parameters, or null if the message has none. */
  public ParameterVector parameters() {
    return parameters;
  }

  public FrameKind parametersKind() {
    if (type == Type.PASS) {
      return FrameKind.PASS;
    }
    if (type == Type.PASS_GRADIENT) {
      return FrameKind.PASS_GRADIENT;
    }
    if (type == Type.SECOND_MOMENT) {
      return FrameKind.SECOND_MOMENT;
    }
    if (isPacked) {
      return FrameKind.PACKED_MODEL;
    }
    return type.carriesModel() ? FrameKind.MODEL_PARAMETERS : FrameKind.DIFFERENCE_PARAMETERS;
  }

  public int firstParameter() {
    return firstParameter;
  }

  public int endParameter() {
    return endParameter;
  }

  @Override
  public String toString() {
    return type + " " + sequence + " to learner " + target;
  }

  /** The message types; {@link FrameKind} describes their frames. */
  public enum Type {
    REQUEST(FrameKind.REQUEST),
    GRANT(FrameKind.GRANT),
    REFUSAL(FrameKind.REFUSAL),
    MODEL(null),
    DIFFERENCE(FrameKind.DIFFERENCE),
    QUERY(FrameKind.QUERY),
    RECEIPT(FrameKind.RECEIPT),
    GONE(FrameKind.GONE),
    /** The data that an asynchronous algorithm sends to a peer. */
    SHARE(FrameKind.NUMBER),
    /** The activations that a pipeline stage sends to the next. */
    PASS(null),
    /** The gradient that a pipeline stage returns to the previous one. */
    PASS_GRADIENT(null),
    /** Adam's second moment, under anchored gossip. */
    SECOND_MOMENT(null);

    private final FrameKind head;

    Type(FrameKind head) {
      this.head = head;
    }

    private boolean carriesModel() {
      return this == MODEL || this == SHARE;
    }
  }

  /** Marks the message as a push: links count it, and it may be dropped if the peer is full. */
  public void markPush() {
    isPush = true;
  }

  public boolean isPush() {
    return isPush;
  }
}
