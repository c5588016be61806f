package dev.starling.cluster.group;

import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.SendStream;
import dev.starling.cluster.frames.ExchangeSender;
import dev.starling.cluster.frames.FrameReceiver;
import dev.starling.cluster.frames.FrameSender;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.cluster.messages.GroupMessage.Identity;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.group.Member;
import dev.starling.group.MemberState;
import dev.starling.group.PeerTable;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.random.RandomStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * The one worker thread of a member's node, which runs a {@link Member} over Aeron. The control
 * plane hands it a {@link Routing} and reads its state and totals; everything else is confined to
 * the lane's thread.
 */
final class MemberLane implements Agent {
  private static final int LANE = 0;
  private static final long REPORT_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Identity self;
  private final SharedModel shared;
  private final Runnable standIn;
  private final DataPlane plane;
  private final NanoClock clock;
  private final ExternalLearner learner;
  private final MemberStreams streams = new MemberStreams();
  private final Member member;
  private final FrameReceiver receiver;
  private final LaneLog log = new LaneLog();
  private final Directory directory = new Directory();
  private final CompletableFuture<Optional<String>> joined;

  /** Null until the control plane has started. */
  private volatile Routing offered;

  private volatile MemberState state;
  private volatile CounterTotals totals = CounterTotals.none();
  private volatile Runnable onStateChanged = () -> {};
  private Routing routing;
  private MemberLinks links;
  private long reportedNs;

  /**
   * The peers, and how frames reach them.
   *
   * @param nodeBySlot the table for a {@link Directory}
   */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Routing(PeerTable peers, int[] nodeBySlot, RunSecret secret) {}

  /**
   * @param standIn serves the queues for a trainer that does not
   * @param joined completed when the trainer may start, with the address of its model's donor
   * @param random must differ between members and between starts of a node
   */
  MemberLane(
      Identity self,
      GroupSettings settings,
      SharedModel shared,
      Runnable standIn,
      DataPlane plane,
      NanoClock clock,
      RandomStream random,
      CompletableFuture<Optional<String>> joined) {
    this.self = self;
    this.shared = shared;
    this.standIn = standIn;
    this.plane = plane;
    this.clock = clock;
    this.joined = joined;
    learner = new ExternalLearner(shared);
    receiver = new FrameReceiver(plane, LANE, clock, log);
    reportedNs = clock.nanoTime();
    member = new Member(self, settings.member(), shared, learner, streams, random, reportedNs);
    state = member.state();
  }

  /** Sets the peers from the next cycle on. */
  void follow(Routing next) {
    offered = next;
  }

  /** Sets an action that runs on the lane whenever {@link #state()} has changed. */
  void onStateChanged(Runnable action) {
    onStateChanged = action;
  }

  MemberState state() {
    return state;
  }

  CounterTotals totals() {
    return totals;
  }

  /** Returns the bytes of all frames sent and received so far. Called on the lane's thread. */
  long transferredBytes() {
    return log.get(LaneCounter.BYTES_SENT) + receiver.receivedBytes();
  }

  /** Returns how long the lane may park. Called on the lane's thread. */
  long toleratedDelayNs() {
    return member.toleratedDelayNs();
  }

  @Override
  public int doWork() {
    shared.add(HeaderWord.HEARTBEAT, 1);
    if (offered == null) {
      return 0;
    }
    plane.gates().enter(LANE);
    try {
      return cycle(clock.nanoTime());
    } finally {
      plane.gates().leave(LANE);
    }
  }

  @SuppressWarnings("ReferenceEquality") // Each routing is a new object.
  private int cycle(long nowNs) {
    if (offered != routing) {
      onRouting(offered);
    }
    standIn.run();
    int frames = receiver.poll();
    frames += member.poll(nowNs);
    if (frames > 0) {
      member.onBusy(clock.nanoTime() - nowNs);
    }
    if (nowNs - reportedNs >= REPORT_NS) {
      report(nowNs);
    }
    MemberState next = member.state();
    if (!next.equals(state)) {
      state = next;
      onStateChanged.run();
    }
    if (!joined.isDone() && member.hasJoined()) {
      joined.complete(member.donor());
    } else if (!joined.isDone() && member.hasMissedEnd()) {
      String problem = "group %s has finished while this member restarted".formatted(self.group());
      joined.completeExceptionally(new NodeException(problem, null));
    }
    return frames;
  }

  private void onRouting(Routing next) {
    boolean isNewSecret = routing == null || !next.secret().equals(routing.secret());
    routing = next;
    directory.publish(routing.nodeBySlot());
    member.onPeers(routing.peers());
    if (isNewSecret) {
      long key = self.layoutHash() + self.group().hashCode();
      links = new MemberLinks(member, learner, clock, key, routing.secret());
      receiver.listenTo(links);
      streams.reset(this::newSender, new ExchangeSender(this::streamTo, links, log, clock));
      member.onPortReset();
    }
  }

  private void report(long nowNs) {
    log.add(LaneCounter.LEARNER_NS, nowNs - reportedNs);
    reportedNs = nowNs;
    long bytesBefore = totals.get(LaneCounter.BYTES_SENT);
    totals = log.copyTotals().addAll(learner.counters());
    member.writeStatistics();
    plane.tolerateDelay(member.toleratedDelayNs());
    shared.add(HeaderWord.BYTES_SENT, totals.get(LaneCounter.BYTES_SENT) - bytesBefore);
    shared.add(HeaderWord.BYTES_RECEIVED, links.takeBytesReceived());
  }

  private SendStream streamTo(int slot) {
    return plane.streamTo(directory.nodeOf(slot), slot, LANE);
  }

  private FrameSender newSender() {
    return new FrameSender(learner, plane, directory, LANE, links, log, clock);
  }

  @Override
  public String roleName() {
    return "member-lane";
  }

  @Override
  public void onClose() {
    shared.set(HeaderWord.STEP_LIMIT, Long.MAX_VALUE);
    receiver.listenTo(null);
    member.close();
  }
}
