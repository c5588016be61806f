package dev.starling.learning.async;

import dev.starling.algorithm.async.AsyncAlgorithm;
import dev.starling.algorithm.async.Contents;
import dev.starling.algorithm.async.CumulativeSums;
import dev.starling.algorithm.async.Outbox;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameValidator;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.learning.message.LearnerCounters;
import dev.starling.learning.message.LearnerEffects;
import dev.starling.learning.message.MessageOutbox;
import dev.starling.learning.message.Offer;
import dev.starling.learning.message.Wake;
import dev.starling.learning.mixing.GossipProtocol;
import dev.starling.learning.mixing.LivePeers;
import dev.starling.learning.mixing.MixedModel;
import dev.starling.learning.mixing.RoundTimeout;
import dev.starling.learning.mixing.WholeModel;
import dev.starling.learning.settings.LearnerSettings;
import dev.starling.params.Kernels;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.version.Version;

/**
 * Base class of protocols that carry the messages of an {@link AsyncAlgorithm}; a subclass decides
 * when to send. A message is delivered completely or not at all. Lost messages are not
 * retransmitted, because newer ones follow. A learner that has lost its model fetches a complete
 * one from a random peer. Used by one thread.
 */
abstract class MessageProtocol implements GossipProtocol {
  final MixedModel model;
  final AsyncSender sender;

  private final AsyncAlgorithm algorithm;
  private final LivePeers peers;
  private final LearnerCounters counters;
  private final FrameValidator check;
  private final RoundTimeout timeout;
  private final IncomingMessages arriving;
  private final WholeModel whole;
  private final BufferedMetadata kept;

  boolean hasModel;
  private boolean isAsking;

  /** Number of times that the learner has sent without an update, after finishing. */
  long rests;

  MessageProtocol(
      LearnerSettings settings,
      AsyncAlgorithm algorithm,
      LivePeers peers,
      MixedModel model,
      int incarnation) {
    this.algorithm = algorithm;
    this.peers = peers;
    this.model = model;
    counters = model.counters();
    kept = new BufferedMetadata(algorithm, model);
    check = new FrameValidator(model.versions(), model.parameters(), algorithm.sendsArrays());
    timeout = RoundTimeout.fixed(RoundTimeout.INITIAL_NS, settings.gossip().exchangeTimeoutNs());
    arriving = new IncomingMessages(settings.slotCount(), algorithm, model);
    Contents contents = new Contents(model.parameters(), algorithm.sendsArrays());
    whole = new WholeModel(model, contents.vector());
    MessageOutbox outbox = new MessageOutbox(counters, outboxLimit());
    sender = new AsyncSender(model, algorithm, peers, whole, outbox, contents, incarnation);
  }

  @Override
  public boolean keepsOwnTime() {
    return isAsking;
  }

  @Override
  public boolean isBroken() {
    return sender.isBroken();
  }

  @Override
  public long sequence() {
    return sender.sequence();
  }

  @Override
  public boolean isSending() {
    return sender.isSending();
  }

  @Override
  public void onStart(boolean isFinished, long nowNs, LearnerEffects effects) {
    hasModel = true;
    isAsking = false;
    whole.forget();
  }

  @Override
  public void onTick(long nowNs, LearnerEffects effects) {
    if (!hasModel && timeout.endsWait(nowNs)) {
      askForWhole(nowNs, effects);
    } else if (!hasModel) {
      effects.wakeAt(Wake.GOSSIP, timeout.nextNs(nowNs));
    }
  }

  @Override
  public void onModelLost(long nowNs, LearnerEffects effects) {
    hasModel = false;
    isAsking = true;
    timeout.hear(nowNs);
    askForWhole(nowNs, effects);
  }

  @Override
  public Mixed onFrame(FrameView frame, boolean replacing, long nowNs, LearnerEffects effects) {
    if (!check.isWellFormed(frame) || frame.pushSequence() < 0) {
      counters.increment(LearnerCounter.FRAMES_MALFORMED);
      return Mixed.NOTHING;
    }
    if (check.isSuperseded(frame)) {
      counters.increment(LearnerCounter.FRAMES_OUTLIVED);
      return Mixed.NOTHING;
    }
    if (frame.pushSequence() != AsyncSender.WHOLE_MODEL) {
      return hasModel ? takeFrame(frame, nowNs, effects) : Mixed.NOTHING;
    }
    if (frame.kind() == FrameKind.REQUEST && hasModel) {
      sender.give(frame.source());
      sender.sendNext(effects);
      return Mixed.NOTHING;
    }
    if (hasModel || !whole.isAwaited(frame)) {
      return Mixed.NOTHING;
    }
    timeout.hear(nowNs);
    return whole.take(frame, effects) ? Mixed.REPLACEMENT : Mixed.NOTHING;
  }

  @Override
  public void onSent(Offer outcome, long nowNs, LearnerEffects effects) {
    sender.onSent(outcome);
    sender.sendNext(effects);
  }

  @Override
  public void onPeersChanged(LivePeers changed, long nowNs, LearnerEffects effects) {
    kept.settle(effects);
    for (int learner = 0; learner < model.versions().origins().learners(); learner++) {
      if (!changed.contains(learner)) {
        algorithm.forget(learner);
      }
    }
    kept.settle(effects);
  }

  @Override
  public void abandonAll() {
    arriving.abandonAll();
    sender.clear();
  }

  @Override
  public void save(StateWriter out) {
    out.putLong(sender.sequence());
    out.putLong(rests);
    kept.save(out);
  }

  @Override
  public void restore(StateReader in) {
    if (sender.restore(in.getLong())) {
      algorithm.onReturned();
    }
    rests = in.getLong();
    kept.restore(in);
  }

  @Override
  public void close() {
    arriving.close();
    sender.close();
  }

  /** Returns a limit with room for one message of each kind and one whole model per learner. */
  private int outboxLimit() {
    long most = (1L + algorithm.kinds()) * model.versions().origins().learners();
    return (int) Math.max(MessageOutbox.CAPACITY, Math.min(most, 1 << 20));
  }

  final void share(long nowNs, LearnerEffects effects) {
    Outbox out = model.silence().isActive(nowNs) ? Outbox.DISCARDING : sender;
    algorithm.onUpdate(model.theta(), Version.count(model.versions().own()) + rests, out);
    model.check().forget();
    kept.settle(effects);
    sender.sendNext(effects);
  }

  private Mixed takeFrame(FrameView frame, long nowNs, LearnerEffects effects) {
    IncomingMessage peerMessage = arriving.of(frame);
    if (peerMessage == null || !isTakenInto(peerMessage, frame)) {
      counters.increment(LearnerCounter.FRAMES_OUT_OF_ORDER);
      return Mixed.NOTHING;
    }
    if (!peerMessage.isWhole()) {
      return Mixed.NOTHING;
    }
    counters.increment(LearnerCounter.MESSAGES_RECEIVED);
    long version = peerMessage.metadata().sourceVersion();
    peerMessage.contents().setVersion(version, Version.incarnation(version));
    if (!isOpened(peerMessage)) {
      arriving.finish(peerMessage);
      sender.sendNext(effects);
      return Mixed.NOTHING;
    }
    // Merge the metadata of models mixed at the start of the update before a newer model replaces
    // it.
    kept.settle(effects);
    if (algorithm.needsLag()) {
      peerMessage.contents().setLag(peerMessage.metadata().lagBehind(model.versions()));
    }
    if (model.silence().isActive(nowNs)
        && algorithm.catchUp(model.theta(), peerMessage.contents())) {
      model.silence().end();
    }
    algorithm.receive(model.theta(), peerMessage.source(), peerMessage.contents(), sender);
    kept.onTaken(peerMessage, effects);
    model.check().forget();
    arriving.finish(peerMessage);
    sender.sendNext(effects);
    return Mixed.MODEL;
  }

  private boolean isTakenInto(IncomingMessage peerMessage, FrameView frame) {
    return switch (frame.kind()) {
      case NUMBER -> peerMessage.takeNumber(frame);
      case MODEL_VERSIONS -> !check.claimsFutureVersion(frame) && peerMessage.takeVersions(frame);
      case PACKED_MODEL -> {
        counters.increment(LearnerCounter.FRAMES_MIXED);
        yield algorithm.isPacked(peerMessage.contents().kind())
            && peerMessage.takeParameters(frame);
      }
      case MODEL_PARAMETERS -> {
        counters.increment(LearnerCounter.FRAMES_MIXED);
        // A cumulative sum may exceed the bound for models, so its increment is checked instead.
        boolean isSane =
            algorithm.sumsOf(peerMessage.contents().kind()) == null
                ? model.guard().isSane(frame.offset(), frame.parameters())
                : Kernels.isSane(frame.parameters(), Float.MAX_VALUE);
        yield isSane
            && !algorithm.isPacked(peerMessage.contents().kind())
            && peerMessage.takeParameters(frame);
      }
      default -> false;
    };
  }

  /**
   * Decompresses a message or reduces a cumulative sum to its increment; false if it is unusable.
   */
  private boolean isOpened(IncomingMessage peerMessage) {
    if (algorithm.sendsArrays()) {
      return peerMessage.contents().decodeArrays();
    }
    if (algorithm.isPacked(peerMessage.contents().kind())) {
      return algorithm.unpack(peerMessage.source(), model.theta(), peerMessage.contents(), sender)
          && model.guard().isSane(peerMessage.contents().vector());
    }
    CumulativeSums sums = algorithm.sumsOf(peerMessage.contents().kind());
    return sums == null
        || (sums.open(peerMessage.source(), peerMessage.contents())
            && model.guard().isSane(peerMessage.contents().vector()));
  }

  private void askForWhole(long nowNs, LearnerEffects effects) {
    int donor = peers.draw();
    if (donor >= 0 && !sender.isSending()) {
      whole.expectFrom(donor);
      sender.ask(donor);
      sender.sendNext(effects);
    }
    effects.wakeAt(Wake.GOSSIP, timeout.nextNs(nowNs));
  }
}
