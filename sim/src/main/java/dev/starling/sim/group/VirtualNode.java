package dev.starling.sim.group;

import dev.starling.group.HeartbeatPort;
import dev.starling.group.Member;
import dev.starling.group.MemberIdentity;
import dev.starling.group.MemberReport;
import dev.starling.group.MemberState;
import dev.starling.group.Peer;
import dev.starling.group.PeerTable;
import dev.starling.group.Roster;
import dev.starling.learning.external.ExternalLearner;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.random.RandomStream;
import dev.starling.sim.FrameStreams;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/**
 * One life of a simulated member's node: the production {@link Roster} and {@link Member} on the
 * event queue. A real lane polls all the time; here a duty cycle follows each input, so that idle
 * time costs nothing.
 */
final class VirtualNode implements HeartbeatPort {
  /** The time from an input to the duty cycle that sees it, as long as a busy lane parks. */
  static final long CYCLE_NS = 1_000_000;

  private static final long SEARCH_NS = 3_000_000_000L;
  private static final long NEVER = Long.MAX_VALUE;

  private final MemberIdentity self;
  private final int machine;
  private final SharedModel shared;
  private final VirtualGroup group;
  private final Runnable afterCycle;
  private final ExternalLearner learner;
  private final VirtualStreams streams;
  private final Member member;
  private final Roster roster;
  private final Queue<FrameStreams.Copy> received = new ArrayDeque<>();

  /** The machines to search: those listed, and those of former peers. */
  private final boolean[] isSearched;

  private PeerTable peers;
  private boolean hasViewChanged = true;
  private MemberState state;
  private long cycleNs = NEVER;
  private boolean isAlive = true;

  /**
   * Starts a node at the address of {@code self}.
   *
   * @param afterCycle lets a waiting trainer look at the shared memory
   */
  VirtualNode(
      MemberIdentity self,
      VirtualMember.Options options,
      SharedModel shared,
      VirtualGroup group,
      RandomStream random,
      Runnable afterCycle) {
    this.self = self;
    this.shared = shared;
    this.afterCycle = afterCycle;
    machine = options.machine();
    this.group = group;
    group.bind(machine, this);
    learner = new ExternalLearner(shared);
    streams = new VirtualStreams(this, learner, group);
    member = new Member(self, options.settings(), shared, learner, streams, random, group.nowNs());
    state = member.state();
    roster = new Roster(self, this);
    isSearched = new boolean[group.machines()];
    for (int other = 0; other < isSearched.length; other++) {
      isSearched[other] = options.isListed().test(other);
    }
    repeat(0, SEARCH_NS, this::search);
    repeat(Roster.TICK.toNanos(), Roster.TICK.toNanos(), this::tick);
  }

  private void repeat(long firstNs, long intervalNs, Runnable action) {
    group.after(
        firstNs,
        () -> {
          if (isAlive) {
            action.run();
            onViewChanged();
            repeat(intervalNs, intervalNs, action);
          }
        });
  }

  private void search() {
    List<String> open = new ArrayList<>();
    for (int other = 0; other < isSearched.length; other++) {
      if (isSearched[other] && other != machine && group.isOpen(machine, other)) {
        open.add(VirtualGroup.addressOf(other));
      }
    }
    roster.onFound(open);
  }

  private void tick() {
    roster.onTick();
    roster.peerAddresses().forEach(address -> isSearched[VirtualGroup.machineOf(address)] = true);
  }

  @Override
  public void sendHeartbeat(Collection<String> addresses, boolean arePeers) {
    if (!addresses.isEmpty()) {
      MemberReport heartbeat = VirtualHeartbeat.of(self, state, shared, roster.peerAddresses());
      addresses.forEach(address -> send(address, other -> other.onHeartbeat(heartbeat)));
    }
  }

  @Override
  public void sendLeave(String address) {
    send(address, other -> other.onLeave(self.address()));
  }

  private void send(String address, Consumer<VirtualNode> delivery) {
    group.send(machine, VirtualGroup.machineOf(address), delivery);
  }

  private void onHeartbeat(MemberReport heartbeat) {
    roster.onHeartbeat(heartbeat);
    onViewChanged();
  }

  private void onLeave(String address) {
    roster.onLeft(address);
    onViewChanged();
  }

  private void onViewChanged() {
    hasViewChanged = true;
    wake();
  }

  void onFrame(FrameStreams.Copy copy, int session) {
    copy.frame().inSession(session);
    if (isAlive) {
      received.add(copy);
      wake();
    } else {
      copy.release();
    }
  }

  void wake() {
    wakeAfter(CYCLE_NS);
  }

  /** Makes sure of a duty cycle within this time. Each cycle must ask anew for a later one. */
  void wakeAfter(long delayNs) {
    if (group.nowNs() + delayNs < cycleNs) {
      cycleNs = group.nowNs() + delayNs;
      group.after(delayNs, this::cycle);
    }
  }

  private void cycle() {
    if (!isAlive || group.nowNs() != cycleNs) {
      return;
    }
    cycleNs = NEVER;
    if (hasViewChanged) {
      hasViewChanged = false;
      peers = new PeerTable(roster.view(), peer -> true);
      member.onPeers(peers);
    }
    while (!received.isEmpty()) {
      FrameStreams.Copy copy = received.remove();
      if (copy.frame().target() == learner.id()) {
        member.onFrame(copy.frame(), group.nowNs());
      }
      copy.release();
    }
    member.poll(group.nowNs());
    member.writeStatistics();
    shared.add(HeaderWord.BYTES_SENT, streams.takeBytesSent());
    MemberState next = member.state();
    if (!next.equals(state)) {
      state = next;
      roster.broadcast();
      wake();
    }
    afterCycle.run();
  }

  /** Returns the live node that holds a slot in this node's view; null if there is none. */
  VirtualNode holderOf(int slot) {
    Peer peer = peers.at(slot);
    VirtualNode node =
        peer == null ? null : group.nodeAt(VirtualGroup.machineOf(peer.identity().address()));
    return node != null && node.self.equals(peer.identity()) ? node : null;
  }

  /** Tells the peers that the member leaves, and stops. */
  void leave() {
    if (isAlive) {
      roster.leave();
      kill();
    }
  }

  /** Stops without a word. Messages that have been sent still arrive. */
  void kill() {
    if (isAlive) {
      isAlive = false;
      member.close();
    }
  }

  boolean isAlive() {
    return isAlive;
  }

  int machine() {
    return machine;
  }

  MemberState state() {
    return state;
  }

  List<Peer> peers() {
    return roster.view().peers();
  }

  boolean hasAdopted() {
    return member.donor().isPresent();
  }

  long stepsOf(int slot) {
    return learner.meanStepsOf(slot);
  }
}
