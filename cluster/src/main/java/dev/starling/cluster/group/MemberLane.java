package dev.starling.cluster.group;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.Directory;
import dev.starling.cluster.aeron.SendStream;
import dev.starling.cluster.frames.FrameReceiver;
import dev.starling.cluster.frames.FrameSender;
import dev.starling.cluster.measure.LaneLog;
import dev.starling.cluster.messages.GroupMessage.Identity;
import dev.starling.cluster.messages.GroupMessage.State;
import dev.starling.cluster.seal.RunSecret;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.PushSchedule;
import dev.starling.learning.external.SharedModel;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import dev.starling.random.RandomStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * The one worker thread of a member's node. Each duty cycle receives frames, catches up with the
 * trainer, advances the {@link MemberLifecycle} and sends. The control plane hands it a {@link
 * PeerTable} and reads its state and totals; everything else is confined to the lane's thread.
 */
final class MemberLane implements Agent {
  private static final int LANE = 0;
  private static final long REPORT_NS = TimeUnit.MILLISECONDS.toNanos(20);

  private final Identity self;
  private final GroupSettings settings;
  private final SharedModel shared;
  private final DataPlane plane;
  private final NanoClock clock;
  private final ExternalLearner learner;
  private final MemberLifecycle lifecycle;
  private final MemberSender sender;
  private final MemberGauges gauges;
  private final FrameReceiver receiver;
  private final LaneLog log = new LaneLog();
  private final Directory directory = new Directory();
  private final CompletableFuture<Boolean> joined;

  /** Null until the control plane has started. */
  private volatile PeerTable offered;

  private volatile State state;
  private volatile CounterTotals totals = CounterTotals.none();
  private volatile Runnable onStateChanged = () -> {};
  private PeerTable peers;
  private RunSecret secret;
  private MemberLinks links;
  private long cycleNs;
  private long reportedNs;

  /**
   * @param joined completed when the trainer may start, with whether it has a peer's model
   * @param random must differ between members and between starts of a node
   */
  MemberLane(
      Identity self,
      GroupSettings settings,
      SharedModel shared,
      DataPlane plane,
      NanoClock clock,
      RandomStream random,
      CompletableFuture<Boolean> joined) {
    this.self = self;
    this.settings = settings;
    this.shared = shared;
    this.plane = plane;
    this.clock = clock;
    this.joined = joined;
    learner = new ExternalLearner(shared);
    lifecycle = new MemberLifecycle(self, shared, learner, random);
    gauges = new MemberGauges(shared, learner, settings.maxLead());
    receiver = new FrameReceiver(plane, LANE, clock, log);
    sender =
        new MemberSender(
            self.id(),
            shared,
            learner,
            new PushSchedule(
                settings.pushesPerStep(), RandomStream.named(random.nextLong(), "peers", 0)),
            settings.bits(),
            this::newSender,
            this::isConnected,
            lifecycle);
    state = lifecycle.state();
    // The limit of a node that was killed would hold the trainer during this node's search.
    shared.set(HeaderWord.STEP_LIMIT, Long.MAX_VALUE);
    cycleNs = clock.nanoTime();
    reportedNs = cycleNs;
  }

  /** Sets the peers from the next cycle on. */
  void follow(PeerTable next) {
    offered = next;
  }

  /** Sets an action that runs on the lane whenever {@link #state()} has changed. */
  void onStateChanged(Runnable action) {
    onStateChanged = action;
  }

  State state() {
    return state;
  }

  CounterTotals totals() {
    return totals;
  }

  /** Returns the bytes of all frames sent and received so far. Called on the lane's thread. */
  long transferredBytes() {
    return log.get(LaneCounter.BYTES_SENT) + receiver.receivedBytes();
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

  @SuppressWarnings("ReferenceEquality") // Each table is a new object.
  private int cycle(long nowNs) {
    if (offered != peers) {
      onPeers(offered);
    }
    int frames = receiver.poll();
    long steps = learner.poll();
    lifecycle.poll(peers.view(), nowNs);
    if (lifecycle.phase().hasModel()) {
      frames += sender.poll(peers, steps, nowNs - cycleNs);
      gauges.writePosition(peers);
    }
    cycleNs = nowNs;
    if (nowNs - reportedNs >= REPORT_NS) {
      report(nowNs);
    }
    State next = lifecycle.state();
    if (!next.equals(state)) {
      state = next;
      onStateChanged.run();
    }
    if (!joined.isDone() && mayStart()) {
      shared.set(HeaderWord.JOINED, 1);
      joined.complete(lifecycle.hasAdopted());
    }
    return frames;
  }

  private void onPeers(PeerTable next) {
    peers = next;
    directory.publish(peers.nodeByLearner());
    learner.onPeersChanged(peers.incarnations());
    gauges.sampleStaleness(peers);
    if (!peers.view().secret().equals(secret)) {
      secret = peers.view().secret();
      links = new MemberLinks(learner, self.layoutHash() + self.group().hashCode(), secret);
      receiver.listenTo(links);
      sender.reset();
    }
  }

  /** Counts slots and not members, so that the ranks are distinct when the trainers start. */
  private boolean mayStart() {
    int members = Long.bitCount(peers.joined() | 1L << learner.id());
    return lifecycle.phase().hasModel()
        && (members >= settings.minMembers() || shared.get(HeaderWord.JOINED) != 0);
  }

  private void report(long nowNs) {
    log.add(LaneCounter.LEARNER_NS, nowNs - reportedNs);
    reportedNs = nowNs;
    totals = log.copyTotals().addAll(learner.counters());
    gauges.writeCounts(totals);
    shared.add(HeaderWord.BYTES_RECEIVED, links.takeBytesReceived());
    shared.set(HeaderWord.BITS, peers.remote() == 0 ? Float.SIZE : sender.bits());
  }

  private boolean isConnected(int slot) {
    SendStream stream = plane.streamTo(directory.nodeOf(slot), slot, LANE);
    return stream != null && stream.isConnected();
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
    learner.close();
  }
}
