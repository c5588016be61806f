package dev.starling.site;

import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeDemand;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.learning.Learner;
import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.message.FrameKind;
import dev.starling.learning.message.FrameView;
import dev.starling.learning.message.Offer;
import dev.starling.learning.push.LagSampler;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.SliceQuantizer;
import dev.starling.run.LearnerHost;
import dev.starling.version.VersionVector;
import java.util.Map;
import java.util.Optional;

/**
 * Carries a learner's pushes to and from other sites, in quantized slices, and measures them for
 * the controller. Used by one thread.
 */
final class SitePushes implements AutoCloseable {
  private final Site site;
  private final String runId;
  private final RunPeers peers;
  private final LearnerHost host;
  private final Learner learner;
  private final NodeMeasurements measured;
  private final SliceQuantizer quantizer = new SliceQuantizer();
  private final SiteSlices slices;
  private final ParameterVector decoded =
      ParameterVector.allocate(SliceQuantizer.capacity(SiteSlices.MAX_WORDS, Byte.SIZE));
  private final ParameterView view = new ParameterView();

  /** The receiver of the push in progress; null if there is none. */
  private RunPeer target;

  /** The next slice of that push, without its values. */
  private RunMessage.Push next;

  private int bits;

  SitePushes(
      Site site,
      String runId,
      RunPeers peers,
      LearnerHost host,
      SiteSlices slices,
      NodeMeasurements measured) {
    this.site = site;
    this.runId = runId;
    this.peers = peers;
    this.host = host;
    this.slices = slices;
    learner = host.learner();
    this.measured = measured;
  }

  /** Estimates the bytes of one push among so many sites. */
  static double pushBytes(int sites, int parameters, int bits) {
    double slices =
        Math.ceil((double) parameters / SliceQuantizer.capacity(SiteSlices.MAX_WORDS, bits));
    return slices * SiteSlices.HEADER_BYTES
        + sites * SiteSlices.VERSION_BYTES
        + (double) Float.BYTES * SliceQuantizer.words(parameters, bits);
  }

  boolean isSending() {
    return target != null;
  }

  /** Returns the bits per parameter of the latest push; 0 before the first. */
  int bits() {
    return bits;
  }

  /** Begins a push to the learner with that id, which must be a peer's. */
  void begin(int slot, NodeChoice choice) {
    target = peers.at(slot);
    bits = choice.bits();
    VersionVector known = learner.versions();
    next =
        RunMessagePushBuilder.builder()
            .runId(runId)
            .sequence(learner.pushSequence())
            .version(known.own())
            .integral(learner.capacityIntegral())
            .demand(choice.demand().encode())
            .versions(slices.byName(known::column))
            .kind("")
            .build();
  }

  /**
   * Sends as many slices as the peer's window allows, and returns the outcome if the push is over.
   */
  Optional<Offer> advance() {
    int parameters = learner.parameters().length();
    while (target.isLinked() && target.window.isOpen() && next.offset() < parameters) {
      sendSlice(
          Math.min(
              parameters - next.offset(), SliceQuantizer.capacity(SiteSlices.MAX_WORDS, bits)));
    }
    if (next.offset() < parameters && target.isLinked()) {
      return Optional.empty();
    }
    target = null;
    return Optional.of(
        next.offset() == parameters
            ? Offer.SENT
            : next.offset() == 0 ? Offer.NOT_CONNECTED : Offer.ABANDONED);
  }

  private void sendSlice(int count) {
    ParameterView words = slices.room(SliceQuantizer.words(count, bits));
    long startNs = site.nanos().nanoTime();
    quantizer.encode(learner.parameters(), next.offset(), count, bits, words);
    if (bits < Float.SIZE) {
      measured.addEncoded(count, site.nanos().nanoTime() - startNs);
    }
    slices.send(target, next, words);
    next = next.with().offset(next.offset() + count).versions(Map.of()).build();
  }

  /**
   * Hands a slice to the learner, which validates it. A slice that cannot be decoded is dropped.
   */
  void receive(RunPeer source, RunMessage.Push push, long learnerNs) {
    Optional<ParameterView> words = slices.wordsOf(push);
    int count = words.map(SliceQuantizer::count).orElse(-1);
    if (count < 0 || push.offset() > learner.parameters().length() - count) {
      return;
    }
    ExchangeFrame frame =
        new ExchangeFrame()
            .aim(source.slot, learner.id(), push.sequence(), push.version(), push.integral());
    if (push.offset() == 0) {
      long[] columns = slices.columns(push);
      FrameView versions = frame.carry(FrameKind.PUSH_VERSIONS, columns, 0, columns.length);
      LagSampler.sample(versions, learner.versions(), true, measured);
      if (NodeDemand.isValid(push.demand())) {
        measured.addDemand(push.demand());
      }
      host.onFrame(versions, learnerNs);
    }
    ParameterVector own = learner.state().isActive() ? learner.parameters() : null;
    quantizer.decode(words.get(), own, push.offset(), decoded);
    view.wrap(decoded, 0, count);
    host.onFrame(frame.carry(FrameKind.PUSH_PARAMETERS, push.offset(), view), learnerNs);
  }

  @Override
  public void close() {

    decoded.close();
  }
}
