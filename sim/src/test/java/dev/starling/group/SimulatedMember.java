package dev.starling.group;

import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.InboxReader;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import dev.starling.random.RandomStream;
import dev.starling.sim.group.VirtualHeartbeat;
import dev.starling.sim.group.VirtualIdentity;
import dev.starling.wire.FrameFlyweight;
import dev.starling.wire.FrameWriter;
import java.nio.ByteBuffer;
import java.nio.FloatBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/** The parts of a {@link Member}, for tests that deliver each heartbeat and frame themselves. */
final class SimulatedMember {
  /** Two blocks, the second one padded. */
  static final int LENGTH = 5_000;

  /** Does not divide a block. */
  private static final int FRAME_LENGTH = 3_000;

  private static final HeartbeatPort SILENT =
      new HeartbeatPort() {
        @Override
        public void sendHeartbeat(Collection<String> addresses, boolean arePeers) {}

        @Override
        public void sendLeave(String address) {}
      };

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
  private MemberIdentity self;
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
    self = new VirtualIdentity(id, id, starts, address());
    learner = new ExternalLearner(shared);
    lifecycle = new MemberLifecycle(self, shared, learner, random);
    gauges = new MemberGauges(shared, learner, maxLead);
    roster = new Roster(self, SILENT);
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

  MemberReport heartbeat() {
    return VirtualHeartbeat.of(self, lifecycle.state(), shared, List.of());
  }

  /** Runs the node's duty cycle without the sending. */
  void cycle(long nowNs) {
    PeerTable peers = new PeerTable(roster.view(), peer -> false);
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
    ModelRequest request = peer == null ? ModelRequest.NONE : peer.state().request();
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
