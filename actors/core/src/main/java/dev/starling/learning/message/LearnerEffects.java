package dev.starling.learning.message;

/**
 * The side effects that a learner requests from its host: sending, timers and measurements. Called
 * on the host's thread, during one of the learner's inputs. Calls allocate nothing, because an
 * object per call is too costly at a million inputs per second.
 */
public interface LearnerEffects {

  /**
   * Sends the whole model to {@code peer}. The host snapshots the version vector now and sends it
   * first; each parameter frame then reads θ as it is when that frame leaves. The host must call
   * {@code Learner.onPushSent} exactly once, after this input has returned or inside a later one.
   * Until then the learner requests no other push.
   */
  void push(int peer);

  /**
   * Sends {@code peerMessage}, for any protocol other than push gossip. As with a push, the host
   * must call {@code Learner.onPushSent} exactly once; until then it may read the message, and the
   * learner sends no other. A host that supports only pushes must not run such protocols.
   */
  default void send(PeerMessage peerMessage) {
    throw new UnsupportedOperationException(
        "this host carries pushes only, and was asked to send " + peerMessage);
  }

  /**
   * Schedules the learner's input of {@code kind} for {@code deadlineNs}, or immediately if that
   * time has passed. Each kind has one deadline; a new one replaces the old.
   */
  void wakeAt(Wake kind, long deadlineNs);

  void record(Measure measure, double value);

  /** Reports that the learner has diverged and is quarantined; {@code reason} is a single line. */
  void quarantined(String reason);

  /** The quantities measured inside the learner. */
  enum Measure {
    /** Nanoseconds by which an update missed its scheduled end (paced clock only). */
    UPDATE_LATENESS_NS,
    /** N_p[p] − N_self[p] when the first frame of a push from p arrived, in updates. */
    STALENESS_SAMPLE,
    /** Mean loss of one mini-batch, before its step. */
    BATCH_LOSS
  }
}
