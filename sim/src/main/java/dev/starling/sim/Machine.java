package dev.starling.sim;

import dev.starling.gossiprate.NodeChoice;
import dev.starling.gossiprate.NodeMeasurements;
import dev.starling.gossiprate.NodeSum;
import dev.starling.measure.CounterTotals;
import dev.starling.run.NodeControl;

/**
 * One simulated machine. Its worker threads and its link are FIFO queues, each kept as the time at
 * which it is free again. It measures what a real node measures, for the same controller. Used by
 * one thread.
 */
final class Machine {
  private static final double NS_PER_SECOND = 1e9;

  final int[] learners;
  final NodeControl control;
  final NodeMeasurements measured = new NodeMeasurements();

  /** The choice that the learners follow. */
  NodeChoice choice = NodeChoice.NONE;

  private final MachineOptions options;
  private final long[] threadFreeNs;

  /** By thread: the work for gossip that has been queued behind its last mini-batch. */
  private final long[] queuedGossipNs;

  private final double slowdown;
  private long linkFreeNs;
  private long blockedUntilNs;
  private long reportedNs;
  private long updates;
  private long stepNs;
  private long gossipNs;

  Machine(MachineOptions options, int[] learners, NodeControl control) {
    this.options = options;
    this.learners = learners;
    this.control = control;
    threadFreeNs = new long[threads(options, learners.length)];
    queuedGossipNs = new long[threadFreeNs.length];
    slowdown = Math.max(1, threadFreeNs.length / options.cores());
  }

  /** Returns the number of worker threads of a machine with that many learners. */
  static int threads(MachineOptions options, int learners) {
    return (int) Math.min(learners, Math.ceil(options.cores()));
  }

  /** Queues a mini-batch that takes {@code workNs} on a whole core, and returns when it ends. */
  long compute(int learner, long workNs, long nowNs) {
    queuedGossipNs[threadOf(learner)] = 0;
    stepNs += (long) (workNs * slowdown);
    return occupy(learner, workNs, nowNs);
  }

  /** Charges the learner's thread for sending or mixing, which delays its later mini-batches. */
  void gossip(int learner, double workSeconds, long nowNs) {
    long workNs = (long) (workSeconds * NS_PER_SECOND);
    gossipNs += (long) (workNs * slowdown);
    queuedGossipNs[threadOf(learner)] += (long) (workNs * slowdown);
    occupy(learner, workNs, nowNs);
  }

  /**
   * Returns the first time from now on at which the learner's thread can send. Frames leave before
   * their CPU time has passed, so without a limit the exchanges could queue work faster than the
   * thread does it, and no mini-batch would get a turn.
   */
  long readyNs(int learner, long nowNs) {
    int thread = threadOf(learner);
    long backlogNs = Math.min(queuedGossipNs[thread], threadFreeNs[thread] - nowNs);
    return backlogNs > NodeControl.REPORT_NS ? threadFreeNs[thread] : nowNs;
  }

  /** Queues {@code bytes} for the link, and returns when they have left. */
  long transmit(long bytes, long nowNs) {
    linkFreeNs =
        Math.max(linkFreeNs, nowNs) + linkNs(bytes * options.transport().wireOverhead, nowNs);
    measured.add(NodeSum.LINK_BYTES, bytes);
    return linkFreeNs;
  }

  /** Returns when little enough of the last transmission is unsent for its sender to go on. */
  long release(long nowNs) {
    long releaseNs = roomNs(nowNs);
    measured.add(NodeSum.BLOCKED_NS, Math.max(0, releaseNs - Math.max(nowNs, blockedUntilNs)));
    blockedUntilNs = Math.max(blockedUntilNs, releaseNs);
    return releaseNs;
  }

  /** Returns the first time from now on at which the link takes more. */
  long roomNs(long nowNs) {
    MachineTransport transport = options.transport();
    long unsentNs = Math.max(linkNs(transport.unsentBytes, nowNs), transport.unsentNs);
    return Math.max(nowNs, linkFreeNs - unsentNs);
  }

  /** Counts updates, and reports to the controller if that is due. */
  void onUpdates(long made, long nowNs, CounterTotals counters) {
    updates += made;
    if (nowNs - reportedNs >= NodeControl.REPORT_NS) {
      measured.addWork(updates, stepNs, gossipNs, nowNs - reportedNs);
      NodeControl.count(choice, updates, counters::add);
      control.report(measured, nowNs);
      reportedNs = nowNs;
      updates = 0;
      stepNs = 0;
      gossipNs = 0;
    }
  }

  private long occupy(int learner, long workNs, long nowNs) {
    int thread = threadOf(learner);
    threadFreeNs[thread] = Math.max(threadFreeNs[thread], nowNs) + (long) (workNs * slowdown);
    return threadFreeNs[thread];
  }

  private int threadOf(int learner) {
    return learner % threadFreeNs.length;
  }

  private long linkNs(double bytes, long nowNs) {
    return (long) (bytes * NS_PER_SECOND / options.bandwidthAt(nowNs / NS_PER_SECOND));
  }
}
