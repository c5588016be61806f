package dev.starling.cluster.group;

import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.messages.GroupMessage.Heartbeat;
import dev.starling.cluster.messages.GroupMessage.Identity;
import dev.starling.cluster.messages.GroupMessage.Request;
import dev.starling.cluster.messages.GroupMessage.Secret;
import dev.starling.cluster.messages.GroupMessage.Statistics;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.InboxReader;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import dev.starling.measure.CounterTotals;
import dev.starling.random.RandomStream;
import dev.starling.wire.FrameFlyweight;
import dev.starling.wire.FrameWriter;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/** A trainer and the deciding parts of its node, without threads, clocks or a network. */
final class SimulatedMember {
  /** Two blocks, the second one padded. */
  static final int LENGTH = 5_000;

  /** Does not divide a block. */
  private static final int FRAME_LENGTH = 3_000;

  final float[] parameters = new float[LENGTH];
  final SharedModel shared = SharedModel.allocate(TensorLayout.ofVector(LENGTH));
  final InboxReader reader = new InboxReader(shared, FloatBuffer.wrap(parameters));
  ExternalLearner learner;
  MemberLifecycle lifecycle;
  Roster roster;

  /** The number of parameters after which each of the next answers breaks off. */
  final Queue<Integer> breaks = new ArrayDeque<>();

  private final long id;
  private final RandomStream random;
  private final Set<Long> answered = new HashSet<>();
  private final UnsafeBuffer wire = new UnsafeBuffer(ByteBuffer.allocateDirect(16_384));
  private Identity self;
  private MemberGauges gauges;

  /**
   * @param id a lower id is more senior
   */
  SimulatedMember(long id, float value, RandomStream random) {
    this.id = id;
    this.random = random;
    set(value);
    shared.set(HeaderWord.LOADED, 1);
    startNode(0);
  }

  /** Starts the first node, or replaces a node that was killed. */
  void startNode(long maxLead) {
    shared.add(HeaderWord.NODE_STARTS, 1);
    long starts = shared.get(HeaderWord.NODE_STARTS);
    self = new Identity(id, id, starts, "g", address(), "", 0, Route.local("n", "h", 1, 1));
    learner = new ExternalLearner(shared);
    lifecycle = new MemberLifecycle(self, shared, learner, random);
    gauges = new MemberGauges(shared, learner, maxLead);
    roster = new Roster(self, Secret.NONE);
  }

  String address() {
    return "host:" + id;
  }

  void set(float value) {
    Arrays.fill(parameters, value);
    reader.publish();
  }

  void step() {
    shared.add(HeaderWord.STEPS, 1);
    learner.poll();
  }

  void finish() {
    shared.add(HeaderWord.FINISH, 1);
  }

  void giveUp() {
    shared.set(HeaderWord.WITHDRAWN, shared.get(HeaderWord.FINISH));
  }

  boolean hasFinished() {
    return shared.get(HeaderWord.FINISHED) == shared.get(HeaderWord.FINISH);
  }

  Heartbeat heartbeat() {
    Statistics statistics =
        new Statistics(shared.get(HeaderWord.STEPS), false, 1, 0, 0, CounterTotals.none());
    return new Heartbeat(self, lifecycle.state(), statistics, List.of(), List.of(), Secret.NONE);
  }

  /** Runs the node's duty cycle without the sending. */
  void cycle(long nowNs) {
    PeerTable peers = new PeerTable(roster.view(), Map.of(), route -> false);
    learner.onPeersChanged(peers.incarnations());
    learner.poll();
    lifecycle.poll(peers.view(), nowNs);
    if (lifecycle.phase().hasModel()) {
      gauges.writePosition(peers);
      shared.set(HeaderWord.JOINED, 1);
    }
  }

  /** Sends the model if the last heartbeat heard from {@code other} requests it. */
  void answer(SimulatedMember other) {
    Peer peer = roster.view().peer(other.id).orElse(null);
    Request request = peer == null ? Request.NONE : peer.state().request();
    if (request.donor() == id
        && lifecycle.holds(request)
        && lifecycle.checkModel()
        && answered.add(request.number())) {
      learner.beginAnswer(request.number());
      send(other, peer.slot(), breaks.isEmpty() ? Integer.MAX_VALUE : breaks.remove());
    }
  }

  /** Pushes without the sender's own check for divergence, and stops after {@code maxLength}. */
  void push(SimulatedMember other, int maxLength) {
    learner.beginPush();
    send(other, other.learner.id(), maxLength);
  }

  private void send(SimulatedMember other, int slot, int maxLength) {
    FrameWriter writer =
        new FrameWriter()
            .push(1, learner.id(), slot, learner.pushSequence(), learner.versions().own(), 0);
    long[] versions = learner.versions().lendColumns();
    deliver(other, writer.encodeVersions(wire, 0, versions, 0, versions.length));
    int end = Math.min(maxLength, learner.parameters().length());
    for (int at = 0; at < end; at += FRAME_LENGTH) {
      int count = Math.min(FRAME_LENGTH, end - at);
      deliver(other, writer.encodeParameters(wire, 0, learner.parameters(), at, count));
    }
    other.learner.poll();
  }

  private void deliver(SimulatedMember other, int bytes) {
    FrameFlyweight frame = new FrameFlyweight();
    frame.wrap(wire, 0, bytes, (int) (id << 8 | self.nodeStarts()), 1);
    if (frame.target() == other.learner.id()) {
      other.learner.onFrame(frame);
    }
  }
}
