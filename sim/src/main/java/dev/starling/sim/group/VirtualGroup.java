package dev.starling.sim.group;

import dev.starling.learning.exchange.ExchangeFrame;
import dev.starling.random.RandomStream;
import dev.starling.sim.EventQueue;
import dev.starling.sim.FrameStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A group in virtual time, with one machine per member. The caller adds members and scripts their
 * trainers; the same seed and script give the same run.
 *
 * <p>Heartbeats and frames each keep their order on a path, as over TCP, but may be lost.
 * Heartbeats take no bandwidth. Used by one thread.
 */
public final class VirtualGroup implements AutoCloseable {
  private static final String PREFIX = "machine-";

  private final long seed;
  private final EventQueue events = new EventQueue();
  private final FrameStreams streams = new FrameStreams(events);
  private final GroupLink.Schedule links;
  private final RandomStream losses;
  private final VirtualNode[] nodes;
  private final long[] uplinkFreeNs;
  private final List<VirtualMember> members = new ArrayList<>();
  private int sessions;

  public VirtualGroup(int machines, GroupLink.Schedule links, long seed) {
    this.seed = seed;
    this.links = links;
    losses = RandomStream.named(seed, "losses", 0);
    nodes = new VirtualNode[machines];
    uplinkFreeNs = new long[machines];
  }

  /**
   * Starts a member now, on a machine that has no live node.
   *
   * @param parameters the trainer's model, of the same length on all members; not copied
   */
  public VirtualMember start(VirtualMember.Options options, float[] parameters) {
    RandomStream random = RandomStream.named(seed, "members", members.size());
    VirtualMember member = new VirtualMember(this, options, parameters, random);
    members.add(member);
    return member;
  }

  public long nowNs() {
    return events.nowNs();
  }

  public void after(long delayNs, Runnable action) {
    events.after(delayNs, action);
  }

  /** Runs until a condition holds, and returns false if it does not hold by {@code endNs}. */
  public boolean runUntil(BooleanSupplier isDone, long endNs) {
    while (!isDone.getAsBoolean()) {
      if (!events.runNext(endNs)) {
        return false;
      }
    }
    return true;
  }

  static String addressOf(int machine) {
    return PREFIX + machine;
  }

  static int machineOf(String address) {
    return Integer.parseInt(address, PREFIX.length(), address.length(), 10);
  }

  int machines() {
    return nodes.length;
  }

  void bind(int machine, VirtualNode node) {
    if (nodeAt(machine) != null) {
      throw new IllegalStateException(addressOf(machine) + " already has a node");
    }
    nodes[machine] = node;
  }

  /** Returns the live node of a machine; null if there is none. */
  VirtualNode nodeAt(int machine) {
    return nodes[machine] != null && nodes[machine].isAlive() ? nodes[machine] : null;
  }

  /** Whether a connection from one machine to a node on another would be accepted. */
  boolean isOpen(int from, int to) {
    return nodeAt(to) != null && link(from, to).loss() < 1 && link(to, from).loss() < 1;
  }

  /** Sends a control message to the node that the machine has when the message arrives. */
  void send(int from, int to, Consumer<VirtualNode> delivery) {
    GroupLink link = link(from, to);
    if (!loses(link)) {
      long arrivalNs = streams.inOrder(streamOf(from, to, false), nowNs() + link.latencyNs());
      after(arrivalNs - nowNs(), () -> Optional.ofNullable(nodeAt(to)).ifPresent(delivery));
    }
  }

  /**
   * Sends a frame to {@code node}, and not to a later node of the same machine.
   *
   * @return the time at which the frame will have left the sender's machine
   */
  long send(int from, int to, ExchangeFrame frame, int bytes, Consumer<FrameStreams.Copy> node) {
    GroupLink link = link(from, to);
    double seconds = (double) bytes * Byte.SIZE / link.bitsPerSecond();
    uplinkFreeNs[from] = Math.max(nowNs(), uplinkFreeNs[from]) + (long) (seconds * 1e9);
    if (!loses(link)) {
      long earliestNs = uplinkFreeNs[from] + link.latencyNs();
      streams.send(frame, streams.inOrder(streamOf(from, to, true), earliestNs), node);
    }
    return uplinkFreeNs[from];
  }

  private GroupLink link(int from, int to) {
    return links.between(from, to, nowNs());
  }

  private boolean loses(GroupLink link) {
    return link.loss() > 0 && losses.nextDouble() < link.loss();
  }

  private long streamOf(int from, int to, boolean isOfFrames) {
    return 2L * (from * nodes.length + to) + (isOfFrames ? 1 : 0);
  }

  int nextSession() {
    return ++sessions;
  }

  @Override
  public void close() {
    members.forEach(VirtualMember::close);
    streams.close();
  }
}
