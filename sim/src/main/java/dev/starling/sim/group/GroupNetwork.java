package dev.starling.sim.group;

import dev.starling.random.RandomStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * The machines of a simulated group, each with at most one node, and the paths between them.
 * Heartbeats and frames each keep their order on a path, as over TCP, but may be lost. Heartbeats
 * take no bandwidth.
 */
final class GroupNetwork implements AutoCloseable {
  private static final String PREFIX = "machine-";

  private final EventQueue events;
  private final GroupLink.Schedule links;
  private final RandomStream losses;
  private final VirtualNode[] nodes;
  private final long[] uplinkFreeNs;
  private final long[][] lastMessageNs;
  private final long[][] lastFrameNs;
  private final List<GroupFrame> frames = new ArrayList<>();
  private final Deque<GroupFrame> unused = new ArrayDeque<>();

  GroupNetwork(int machines, GroupLink.Schedule links, EventQueue events, RandomStream losses) {
    this.events = events;
    this.links = links;
    this.losses = losses;
    nodes = new VirtualNode[machines];
    uplinkFreeNs = new long[machines];
    lastMessageNs = new long[machines][machines];
    lastFrameNs = new long[machines][machines];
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
    travel(
        from,
        to,
        events.nowNs(),
        lastMessageNs,
        () -> {
          if (nodeAt(to) != null) {
            delivery.accept(nodeAt(to));
          }
        });
  }

  /**
   * Sends a frame, which only that very node can receive.
   *
   * @return the time at which the frame will have left the sender's machine
   */
  long send(int from, VirtualNode to, GroupFrame frame, int bytes) {
    double seconds = (double) bytes * Byte.SIZE / link(from, to.machine()).bitsPerSecond();
    uplinkFreeNs[from] = Math.max(events.nowNs(), uplinkFreeNs[from]) + (long) (seconds * 1e9);
    if (!travel(from, to.machine(), uplinkFreeNs[from], lastFrameNs, () -> to.onFrame(frame))) {
      release(frame);
    }
    return uplinkFreeNs[from];
  }

  private boolean travel(int from, int to, long leavesNs, long[][] lastNs, Runnable arrival) {
    GroupLink link = link(from, to);
    if (link.loss() > 0 && losses.nextDouble() < link.loss()) {
      return false;
    }
    lastNs[from][to] = Math.max(lastNs[from][to], leavesNs + link.latencyNs());
    events.after(lastNs[from][to] - events.nowNs(), arrival);
    return true;
  }

  private GroupLink link(int from, int to) {
    return links.between(from, to, events.nowNs());
  }

  /** Returns a frame to fill, which must be sent or released. */
  GroupFrame borrow() {
    if (unused.isEmpty()) {
      frames.add(new GroupFrame());
      return frames.get(frames.size() - 1);
    }
    return unused.pop();
  }

  void release(GroupFrame frame) {
    unused.push(frame);
  }

  @Override
  public void close() {
    frames.forEach(GroupFrame::close);
  }
}
