package dev.starling.learning.round;

import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.MessageOutbox;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.PeerMessage;
import dev.starling.learning.message.Wake;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.RoundTimeout;
import dev.starling.learning.mixing.UpdateDrivenProtocol;
import dev.starling.learning.mixing.UpdateRateEstimator;
import dev.starling.learning.mixing.WholeModel;
import dev.starling.learning.settings.GossipSettings;
import dev.starling.params.Kernels;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.topology.Topology;
import dev.starling.version.VersionVector;

/**
 * The protocol for synchronous rounds. It delivers exactly the exchanges that the algorithm
 * specifies, despite lost or delayed messages.
 *
 * <ol>
 *   <li>A learner sends a REQUEST to its in-neighbours for the next exchange, while it is still
 *       running the preceding update. A neighbour whose own update is done replies with its
 *       published vector (MODEL).
 *   <li>Received frames are added with their weight, each once. A neighbour whose vector is
 *       complete gets an acknowledgement (RECEIPT).
 *   <li>The exchange completes when all neighbours' vectors have arrived. A published vector stays
 *       unchanged until all its readers have it, so the next exchange may begin before then, but
 *       cannot end.
 * </ol>
 *
 * <p>A learner waits only for earlier work, so there is no deadlock. After a {@link RoundTimeout},
 * which follows the time from MODEL to RECEIPT, it requests retransmission from the first missing
 * element, and queries readers that have not acknowledged (QUERY). When learners join or leave, the
 * live ones start a new membership epoch: they continue from their current models, and from the
 * latest of their rounds if the algorithm has a schedule, on a graph over the new members. Frames
 * carry their epoch, and requests and queries also the sender's membership view; a learner adopts a
 * higher epoch from any peer with the same view. A learner that has lost its model fetches a
 * complete one from a random peer, and starts an epoch with it.
 *
 * <p>Memory: two vectors of θ's length, in addition to the algorithm's. Used by one thread.
 */
public final class RoundsProtocol implements UpdateDrivenProtocol {
  /** Limit of the backoff, and the interval of ticks while the learner waits for nothing. */
  private static final long LONGEST_WAIT_NS = 1_000_000_000;

  private final LearnerCounters counters;
  private final FrameValidator validator;
  private final LivePeers peers;
  private final RoundTimeout timeout;
  private final RoundOffer offer;
  private final RoundSum sum;
  private final WholeModel whole;
  private final RoundSender sender;
  private final RoundStateMachine lifecycle;
  private boolean takesPart;
  private long tickNs;

  public RoundsProtocol(
      GossipSettings settings,
      RoundAlgorithm algorithm,
      Topology topology,
      LivePeers peers,
      MixedModel model) {
    this.peers = peers;
    counters = model.counters();
    validator = new FrameValidator(model.versions(), model.parameters(), algorithm.sendsArrays());
    timeout =
        settings.exchangeTimeoutNs() == GossipSettings.MEASURED
            ? RoundTimeout.measured(LONGEST_WAIT_NS)
            : RoundTimeout.fixed(settings.exchangeTimeoutNs(), LONGEST_WAIT_NS);
    offer = new RoundOffer(model.parameters(), model.versions().count(), algorithm.sendsArrays());
    sum =
        new RoundSum(
            model.parameters(), model.versions().count(), algorithm.attack(), algorithm.rule());
    whole = new WholeModel(model, sum.vector());
    int capacity = Math.max(MessageOutbox.CAPACITY, 8 * topology.size());
    MessageOutbox outbox = new MessageOutbox(counters, capacity);
    sender = new RoundSender(outbox, offer, whole, counters);
    lifecycle =
        new RoundStateMachine(model, algorithm, topology, peers, timeout, offer, sum, sender);
  }

  /** Does nothing: in synchronous rounds the learner's own count is everyone's progress. */
  @Override
  public void countHeard(UpdateRateEstimator rates, LivePeers peers, VersionVector versions) {}

  @Override
  public boolean isWaiting() {
    return lifecycle.isUpdateOpen();
  }

  @Override
  public boolean isBroken() {
    return lifecycle.isBroken();
  }

  @Override
  public boolean isBusy() {
    return false;
  }

  /** Always false: an update waits for the previous vector's readers, never for a send. */
  @Override
  public boolean isSending() {
    return false;
  }

  @Override
  public long sequence() {
    return lifecycle.label();
  }

  @Override
  public void onStart(boolean isFinished, long nowNs, LearnerEffects effects) {
    lifecycle.rest(isFinished);
    if (!takesPart) {
      takesPart = true;
      whole.forget();
      lifecycle.join();
    }
    timeout.hear(nowNs);
    goOn(nowNs, effects);
    scheduleTick(nowNs, effects);
  }

  @Override
  public void sendUpdate(boolean isLast, long nowNs, LearnerEffects effects) {
    lifecycle.rest(isLast);
    lifecycle.onUpdate();
    timeout.hear(nowNs);
    goOn(nowNs, effects);
  }

  @Override
  public void onModelLost(long nowNs, LearnerEffects effects) {
    abandonAll();
    timeout.hear(nowNs);
    askForWhole(nowNs, effects);
    scheduleTick(nowNs, effects);
  }

  @Override
  public void onTick(long nowNs, LearnerEffects effects) {
    if (!takesPart) {
      if (timeout.endsWait(nowNs)) {
        askForWhole(nowNs, effects);
      }
    } else if (lifecycle.isUpdated() && timeout.endsWait(nowNs)) {
      lifecycle.remind();
      goOn(nowNs, effects);
    }
    scheduleTick(nowNs, effects);
  }

  @Override
  public void begin(int peer, long nowNs, LearnerEffects effects) {
    throw new IllegalStateException("synchronous learners do not gossip at random times");
  }

  @Override
  public Mixed onFrame(FrameView frame, boolean replacing, long nowNs, LearnerEffects effects) {
    if (!validator.isWellFormed(frame) || frame.pushSequence() < 0) {
      counters.increment(LearnerCounter.FRAMES_MALFORMED);
      return Mixed.NOTHING;
    }
    if (frame.kind().payload() == FrameKind.Payload.PARAMETERS
        && frame.kind() != FrameKind.PACKED_MODEL
        && !Kernels.isSane(frame.parameters(), Float.MAX_VALUE)) {
      counters.increment(LearnerCounter.FRAMES_INSANE);
      return Mixed.NOTHING;
    }
    if (!takesPart) {
      return takeWhole(frame, nowNs, effects);
    }
    if (frame.kind() == FrameKind.REQUEST && frame.pushSequence() == RoundSender.WHOLE_MODEL) {
      sender.addOnce(PeerMessage.Type.MODEL, frame.source(), RoundSender.WHOLE_MODEL, 0);
    } else {
      lifecycle.onFrame(frame, nowNs);
    }
    goOn(nowNs, effects);
    return Mixed.NOTHING;
  }

  @Override
  public void onSent(Offer outcome, long nowNs, LearnerEffects effects) {
    sender.onSent(outcome);
    goOn(nowNs, effects);
  }

  @Override
  public void onPeersChanged(LivePeers changed, long nowNs, LearnerEffects effects) {
    if (takesPart && lifecycle.regroup()) {
      timeout.hear(nowNs);
      goOn(nowNs, effects);
    }
  }

  @Override
  public void abandonAll() {
    takesPart = false;
    lifecycle.abandon();
    sender.clear();
  }

  /** Saves no epoch number: a restarted learner starts its own epoch and then learns its peers'. */
  @Override
  public void save(StateWriter out) {
    out.putLong(lifecycle.position());
    out.putLong(0);
  }

  @Override
  public void restore(StateReader in) {
    lifecycle.restore(in.getLong());
    in.getLong();
  }

  @Override
  public void close() {
    offer.close();
    sum.close();
  }

  private void goOn(long nowNs, LearnerEffects effects) {
    if (takesPart) {
      lifecycle.advance();
    }
    sender.sendNext(nowNs, effects);
    if (timeout.isMeasured() && isAwaitingPeers() && timeout.deadlineNs() - tickNs < 0) {
      scheduleTick(nowNs, effects);
    }
  }

  /**
   * Schedules a tick at the deadline of a measured timeout. A fixed one is polled at its interval.
   */
  private void scheduleTick(long nowNs, LearnerEffects effects) {
    if (!timeout.isMeasured()) {
      tickNs = timeout.nextNs(nowNs);
    } else if (isAwaitingPeers()) {
      tickNs = nowNs + Math.max(0, timeout.deadlineNs() - nowNs);
    } else {
      tickNs = nowNs + LONGEST_WAIT_NS;
    }
    effects.wakeAt(Wake.GOSSIP, tickNs);
  }

  private boolean isAwaitingPeers() {
    return !takesPart || lifecycle.isUpdated();
  }

  private void askForWhole(long nowNs, LearnerEffects effects) {
    int donor = peers.draw();
    if (donor >= 0) {
      whole.expectFrom(donor);
      sender.addOnce(PeerMessage.Type.REQUEST, donor, RoundSender.WHOLE_MODEL, 0);
      sender.sendNext(nowNs, effects);
    }
  }

  private Mixed takeWhole(FrameView frame, long nowNs, LearnerEffects effects) {
    lifecycle.hearOf(frame.pushSequence());
    if (frame.pushSequence() != RoundSender.WHOLE_MODEL || !whole.isAwaited(frame)) {
      return Mixed.NOTHING;
    }
    timeout.hear(nowNs);
    return whole.take(frame, effects) ? Mixed.REPLACEMENT : Mixed.NOTHING;
  }
}
