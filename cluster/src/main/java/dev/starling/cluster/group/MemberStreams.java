package dev.starling.cluster.group;

import dev.starling.cluster.frames.ExchangeSender;
import dev.starling.cluster.frames.FrameSender;
import dev.starling.group.ModelPort;
import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.message.Offer;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * A {@link ModelPort} over Aeron, with one {@link FrameSender} per peer for whole models. Used by
 * the lane's thread.
 */
final class MemberStreams implements ModelPort {
  /** Per peer, so that a model for a fast peer delays neither receiving nor the exchanges. */
  private static final int MAX_BYTES_PER_CYCLE = 1 << 20;

  private final FrameSender[] senders = new FrameSender[ExternalLearner.SLOTS];
  private Supplier<FrameSender> newSender;
  private ExchangeSender exchanges;

  /** Abandons everything in progress, and sets the senders of later frames. */
  void reset(Supplier<FrameSender> forModels, ExchangeSender forExchanges) {
    Arrays.fill(senders, null);
    newSender = forModels;
    exchanges = forExchanges;
  }

  @Override
  public int maxPayloadBytes(int slot) {
    return exchanges.maxPayloadBytes(slot);
  }

  @Override
  public boolean send(ExchangeFrame frame) {
    return exchanges.send(frame);
  }

  @Override
  public void begin(int slot) {
    if (senders[slot] == null) {
      senders[slot] = newSender.get();
    }
    senders[slot].push(slot);
  }

  @Override
  public int advance(int slot) {
    return senders[slot].advance(MAX_BYTES_PER_CYCLE);
  }

  @Override
  public Offer takeOutcome(int slot) {
    return senders[slot].takeOutcome();
  }

  @Override
  public void abandon(int slot) {
    senders[slot] = null;
  }
}
