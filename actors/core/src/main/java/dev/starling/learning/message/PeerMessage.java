package dev.starling.learning.message;

import dev.starling.params.ParameterVector;

/**
 * What a learner sends another at once, as its host is to send it: frames of one header, {@link
 * #target()}, {@link #sequence()}, {@link #sourceVersion()} and {@link #capacityIntegral()}.
 * Learners that exchange or mix in rounds make messages of these; a push, which lends θ itself, is
 * one that the host puts together. In order:
 *
 * <ol>
 *   <li>unless {@link #headKind()} is null, one frame of that kind with {@link #value()};
 *   <li>where {@link #versions()} is not null, all of it in frames of {@link #versionsKind()};
 *   <li>the parameters from {@link #firstParameter()} to before {@link #endParameter()} of {@link
 *       #parameters()}, in frames of {@link #parametersKind()}, each as they are when it leaves.
 * </ol>
 *
 * <p>The learner owns it and uses one object for message after message: it may be read from {@link
 * LearnerEffects#send} until {@code Learner.onPushSent} answers for it. Used by one thread.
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

  /** A message of {@code type} that carries nothing but {@code value}. */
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

  /** Adds versions, or null for none, with what its header says of their source. */
  public void carryVersions(long[] newVersions, long newSourceVersion, double newIntegral) {
    versions = newVersions;
    sourceVersion = newSourceVersion;
    capacityIntegral = newIntegral;
  }

  /** Adds the parameters {@code from} to before {@code to} of {@code all}. */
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

  /** The learner that it is for. */
  public int target() {
    return target;
  }

  /** What every frame of it has as its push sequence, 0 or more. */
  public long sequence() {
    return sequence;
  }

  /** Kind of its first frame, or null where it has none with a value. */
  public FrameKind headKind() {
    return type.head;
  }

  /** What the first frame carries. */
  public long value() {
    return value;
  }

  /** The source's own version, as every frame is to say. */
  public long sourceVersion() {
    return sourceVersion;
  }

  /** The source's capacity trim, as every frame is to say. */
  public double capacityIntegral() {
    return capacityIntegral;
  }

  /** Versions by column, as long as the vector; null for none. Not to be changed. */
  public long[] versions() {
    return versions;
  }

  public FrameKind versionsKind() {
    return type.carriesModel() ? FrameKind.MODEL_VERSIONS : FrameKind.DIFFERENCE_VERSIONS;
  }

  /** Whether the parameters are known to be fit to be sent, and do not change until they are. */
  public boolean isChecked() {
    return isChecked;
  }

  /** In place of parameters it carries words that stand for them. */
  public void markPacked() {
    isPacked = true;
  }

  /** The parameters have been looked at as a whole. */
  public void vouch() {
    isChecked = true;
  }

  /** Where the parameters lie; null where it carries none. */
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

  /** One for each thing that there is to say; {@link FrameKind} tells what. */
  public enum Type {
    REQUEST(FrameKind.REQUEST),
    GRANT(FrameKind.GRANT),
    REFUSAL(FrameKind.REFUSAL),
    MODEL(null),
    DIFFERENCE(FrameKind.DIFFERENCE),
    QUERY(FrameKind.QUERY),
    RECEIPT(FrameKind.RECEIPT),
    GONE(FrameKind.GONE),
    /** What a learner on its own clock shares. */
    SHARE(FrameKind.NUMBER),
    /** What one stage of a model gives the next. */
    PASS(null),
    /** What it hears back. */
    PASS_GRADIENT(null);

    private final FrameKind head;

    Type(FrameKind head) {
      this.head = head;
    }

    private boolean carriesModel() {
      return this == MODEL || this == SHARE;
    }
  }

  /** It stands for a push: links count it, and it may be dropped where the peer takes nothing. */
  public void markPush() {
    isPush = true;
  }

  public boolean isPush() {
    return isPush;
  }
}
