package dev.starling.recording;

/**
 * The binary format of a recording of one learner's inputs and effects, big-endian:
 *
 * <pre>  header   int magic, int learner, int incarnation, int versions, int parameters
 *   entries  byte kind, then the fields of that kind; times are nanoseconds as long
 *   input    START, STEP, TICK, STOP: time          SENT: time, byte offer
 *            AWAIT: time, long updates made, nanoseconds elapsed
 *            STALL: time, nanoseconds left out of that time
 *            ANNEAL: time, long first and last update; only under a plateau schedule
 *            PEERS: time, int words, words          FRAME: time, frame
 *            PLAN: time, int update length; local pushes, remote pushes and rate as double;
 *            int neighbours, each as int
 *   frame    byte kind; int session, source, target; long sequence, source version,
 *            bits of the rate controller's integral term; int offset, length;
 *            versions or value as long, or float32 bits as int
 *   effect   PUSH: int peer                         WAKE: byte wake, long deadline
 *            RECORD: byte measure, long bits        QUARANTINED: int bytes, UTF-8
 *            SEND: int target, long sequence, value; int first, end parameter
 *   END      long fingerprint of θ, own version and all versions as long
 * </pre>
 *
 * Each input is followed by its effects, in order.
 */
final class InputLogFormat {
  /** The bytes "SIL" and the format version, which must change whenever the layout does. */
  static final int MAGIC = 0x53494C04;

  /** Version 3, which differs only in having no {@link #STALL}. */
  static final int MAGIC_WITHOUT_STALLS = 0x53494C03;

  /** Added to the kind of a recorded frame that was delayed. */
  static final int DELAYED = 0x40;

  static final byte START = 1;
  static final byte STEP = 2;
  static final byte TICK = 3;
  static final byte FRAME = 4;
  static final byte SENT = 5;
  static final byte PEERS = 6;
  static final byte STOP = 7;
  static final byte AWAIT = 8;
  static final byte PLAN = 9;
  static final byte STALL = 10;
  static final byte ANNEAL = 11;
  static final byte PUSH = 16;
  static final byte WAKE = 17;
  static final byte RECORD = 18;
  static final byte QUARANTINED = 19;
  static final byte SEND = 20;
  static final byte END = 32;

  private InputLogFormat() {}

  /** Returns the display name of an entry kind. */
  static String words(byte kind) {
    return switch (kind) {
      case START -> "start";
      case STEP -> "mini-batch";
      case TICK -> "gossip tick";
      case FRAME -> "frame";
      case SENT -> "outcome of a push";
      case PEERS -> "change of peers";
      case STOP -> "stop";
      case AWAIT -> "wait for a model";
      case PLAN -> "plan of the node";
      case STALL -> "stall of the lane";
      case ANNEAL -> "anneal";
      case PUSH -> "push";
      case WAKE -> "wake";
      case RECORD -> "measure";
      case QUARANTINED -> "quarantine";
      case SEND -> "message";
      case END -> "end";
      default -> "unknown entry " + kind;
    };
  }
}
