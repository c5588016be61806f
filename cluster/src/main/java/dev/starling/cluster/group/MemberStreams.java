package dev.starling.cluster.group;

import dev.starling.cluster.frames.FrameSender;
import dev.starling.group.ModelPort;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.message.Offer;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * A {@link ModelPort} over Aeron, with one {@link FrameSender} per peer. Used by the lane's thread.
 */
final class MemberStreams implements ModelPort {
  /** Per peer, so that a push to a fast peer delays neither receiving nor the other pushes. */
  private static final int MAX_BYTES_PER_CYCLE = 1 << 20;

  private final Supplier<FrameSender> newSender;
  private final IntPredicate isConnected;
  private final FrameSender[] senders = new FrameSender[ExternalLearner.SLOTS];

  MemberStreams(Supplier<FrameSender> newSender, IntPredicate isConnected) {
    this.newSender = newSender;
    this.isConnected = isConnected;
  }

  /** Abandons everything in progress; later frames come from new senders. */
  void reset() {
    Arrays.fill(senders, null);
  }

  @Override
  public boolean isConnected(int slot) {
    return isConnected.test(slot);
  }

  @Override
  public void begin(int slot, int bits) {
    if (senders[slot] == null) {
      senders[slot] = newSender.get();
    }
    senders[slot].push(slot, bits);
  }

  @Override
  public int advance(int slot, BooleanSupplier isIntact) {
    return senders[slot].advance(MAX_BYTES_PER_CYCLE, isIntact);
  }

  @Override
  public Offer takeOutcome(int slot) {
    return senders[slot].takeOutcome();
  }

  @Override
  public void abandon(int slot) {
    senders[slot] = null;
  }

  @Override
  public long encodingNs(int slot) {
    return senders[slot].encodingNs();
  }
}
