package dev.starling.cluster.seal;

import java.security.SecureRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One node's state for the authenticated encryption of one run. Sender ids count up from a random
 * number drawn for each node and start, so that they are unique within a run. Thread-safe.
 */
public final class RunSeal {
  private final RunSecret secret;
  private final long run;
  private final long firstSender = new SecureRandom().nextLong();
  private final AtomicInteger senders = new AtomicInteger();

  /**
   * @param secret shared by all nodes of the run, or {@link RunSecret#NONE}
   * @param run the run key that frames carry
   */
  public RunSeal(RunSecret secret, long run) {
    this.secret = secret;
    this.run = run;
  }

  /** Returns whether frames between machines are encrypted. */
  public boolean isOn() {
    return !secret.isNone();
  }

  RunSecret secret() {
    return secret;
  }

  long run() {
    return run;
  }

  /** Returns whether the sender id belongs to a sealer of this node. */
  boolean isOwn(long sender) {
    long index = sender - firstSender;
    return index >= 0 && index < senders.get();
  }

  /**
   * Creates a sealer for a publication.
   *
   * @param stream Aeron stream id of the publication
   * @param session Aeron session id of the publication
   * @param maxBytes maximum length of a claim on the publication
   */
  public FrameSealer newSealer(int stream, int session, int maxBytes) {
    // Not earlier, because a run within one machine seals nothing.
    CipherWarmUp.start();
    return new FrameSealer(
        this, firstSender + senders.getAndIncrement(), stream, session, maxBytes);
  }
}
