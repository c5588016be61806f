package dev.starling.site;

import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.gossiprate.Placement;
import dev.starling.learning.ExchangedLearner;
import dev.starling.learning.exchange.Delegates;
import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.learning.exchange.ExchangeHost;
import dev.starling.learning.exchange.MachineExchange;
import dev.starling.learning.message.FrameKind;
import dev.starling.params.ParameterView;
import dev.starling.random.RandomStream;
import dev.starling.run.LearnerHost;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries the frames of a learner's {@link MachineExchange} to and from other sites, each of which
 * is a machine with one learner. Times are those of the run's clock. Used by one thread.
 */
final class SiteExchange implements ExchangeHost, AutoCloseable {
  private static final Map<String, FrameKind> KINDS =
      Stream.of(FrameKind.values())
          .filter(kind -> MachineExchange.handles(kind) || kind == FrameKind.SECOND_MOMENT)
          .collect(Collectors.toUnmodifiableMap(FrameKind::name, kind -> kind));

  private final String runId;
  private final RunPeers peers;
  private final LearnerHost host;
  private final SiteSlices slices;
  private final MachineExchange exchange;
  private final ExchangeFrame received = new ExchangeFrame();

  private long runNs;

  /**
   * @param random draws the times of the exchanges
   */
  SiteExchange(
      String runId,
      RunPeers peers,
      LearnerHost host,
      SiteSlices slices,
      NodeMeasurements measured,
      RandomStream random) {
    this.runId = runId;
    this.peers = peers;
    this.host = host;
    this.slices = slices;
    exchange =
        new MachineExchange(
            new ExchangedLearner(host.learner(), () -> runNs), this, measured, random);
  }

  /** Applies the linked sites and a decision of the controller. */
  void follow(Placement placement, NodeChoice choice, long nowNs) {
    exchange.follow(new Delegates(placement, peers.slots(), slot -> true), choice, nowNs);
  }

  /** Sends what is due, and returns when more is, unless a message arrives before. */
  long poll(long nowNs) {
    runNs = nowNs;
    exchange.poll(nowNs);
    // A learner that waits for a model has a deadline in the past.
    return exchange.deadlineNs() > nowNs ? exchange.deadlineNs() : Long.MAX_VALUE;
  }

  /** Hands a frame to the exchange or the learner, which validate it. Drops any other message. */
  void receive(RunPeer source, RunMessage.Push push, long nowNs) {
    runNs = nowNs;
    FrameKind kind = KINDS.get(push.kind());
    Optional<ParameterView> words = slices.wordsOf(push);
    if (kind == null || words.isEmpty()) {
      return;
    }
    received.aim(source.slot, peers.ownSlot(), push.sequence(), push.version(), push.integral());
    if (kind.payload() == FrameKind.Payload.VERSIONS) {
      long[] columns = slices.columns(push);
      received.carry(kind, columns, 0, columns.length);
    } else {
      received.carry(kind, push.offset(), words.get());
    }
    if (kind == FrameKind.SECOND_MOMENT) {
      deliver(received);
    } else {
      exchange.onFrame(received, nowNs);
    }
  }

  @Override
  public int maxPayloadBytes(int slot) {
    RunPeer peer = peers.at(slot);
    if (!peer.isLinked()) {
      return NOT_CONNECTED;
    }
    return peer.window.isOpen() ? SiteSlices.MAX_WORDS * Float.BYTES : FULL;
  }

  @Override
  public boolean send(ExchangeFrame frame) {
    boolean hasVersions = frame.carriesVersions();
    slices.send(
        peers.at(frame.target()),
        RunMessagePushBuilder.builder()
            .runId(runId)
            .kind(frame.kind().name())
            .sequence(frame.pushSequence())
            .version(frame.sourceVersion())
            .integral(frame.capacityIntegral())
            .versions(hasVersions ? slices.byName(column -> frame.allVersions()[column]) : Map.of())
            .offset(frame.offset())
            .build(),
        hasVersions ? null : frame.parameters());
    return true;
  }

  @Override
  public void deliver(ExchangeFrame frame) {
    host.onFrame(frame, runNs);
  }

  @Override
  public void deliverToOwn(ExchangeFrame frame) {
    deliver(frame);
  }

  @Override
  public void close() {
    exchange.close();
  }
}
