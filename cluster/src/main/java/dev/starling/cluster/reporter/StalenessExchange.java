package dev.starling.cluster.reporter;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.lane.PreparedRun;
import dev.starling.cluster.measure.OwnProgress;
import dev.starling.cluster.messages.LinksRead;
import dev.starling.cluster.messages.MessageParts;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.measure.LinkPart;
import dev.starling.measure.LinkTotals;
import dev.starling.measure.OwnVersions;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The messages between reporters with which a run measures exact staleness and the loss on each
 * link. A single node sends none. Used by the reporter.
 */
final class StalenessExchange {
  private static final Duration MOST_INTERVAL = Duration.ofMillis(250);
  private static final Duration LEAST_INTERVAL = Duration.ofMillis(20);

  /** Number of messages from another node for which a row waits before it is dropped. */
  private static final int TIMES_HEARD = 4;

  private final ActorRef<ReporterMessage> self;
  private final MessageParts parts;
  private final Map<ActorRef<ReporterMessage>, LinkTotals> heard = new HashMap<>();
  private Set<ActorRef<ReporterMessage>> others = Set.of();
  private PreparedRun run;
  private NodeAccumulator accumulator;
  private MeasuringStart<ActorRef<ReporterMessage>> start = new MeasuringStart<>();

  StalenessExchange(ActorRef<ReporterMessage> self, MessageParts parts) {
    this.self = self;
    this.parts = parts;
  }

  /** Resets the exchange for a new run, and returns the run's accumulator. */
  NodeAccumulator prepare(PreparedRun next, String node) {
    run = next;
    heard.clear();
    start = new MeasuringStart<>();
    accumulator = new NodeAccumulator(node, next, start);
    return accumulator;
  }

  /** Sets the reporters of all nodes. */
  void meet(Set<ActorRef<ReporterMessage>> reporters) {
    others = new HashSet<>(reporters);
    others.remove(self);
    start.retain(others);
  }

  /** Returns the interval between two messages with rows; requires the grid. */
  Duration interval() {
    Duration wanted = Duration.ofNanos(run.grid().timeoutNs() / TIMES_HEARD);
    Duration most = wanted.compareTo(MOST_INTERVAL) < 0 ? wanted : MOST_INTERVAL;
    return most.compareTo(LEAST_INTERVAL) < 0 ? LEAST_INTERVAL : most;
  }

  /** Sends the versions recorded since the last call to the other nodes. */
  void tellVersions(long nowNs) {
    if (others.isEmpty()) {
      return;
    }
    boolean isOver = !run.isMeasuring();
    OwnVersions own = run.grid().takeOwn();
    if (isOver && own.isEmpty()) {
      tell(recorded(true, own, nowNs));
    }
    while (!own.isEmpty()) {
      tell(recorded(isOver, own, nowNs));
      own = run.grid().takeOwn();
    }
  }

  /** Sends the progress of a lane's learners to the other nodes. */
  void tellProgress(OwnProgress progress, long nowNs) {
    run.limits().hear(progress, nowNs);
    tell(new ReporterMessage.Advanced(run.description().id(), progress));
  }

  /** Records the progress of another node's learners. */
  void hear(ReporterMessage.Advanced advanced, long nowNs) {
    if (run != null) {
      run.limits().hear(advanced.progress(), nowNs);
    }
  }

  /** Sends the other nodes the traffic to learners that are not {@code hosted} here. */
  void tellLinks(BitSet hosted) {
    if (!others.isEmpty()) {
      LinkTotals totals = run.links().totals(hosted);
      tell(new ReporterMessage.LinkTraffic(run.description().id(), self, totals));
    }
  }

  /**
   * Records another node's rows, after its proposal, which may complete the agreement on the first
   * row.
   */
  void hear(ReporterMessage.Recorded recorded, long nowNs) {
    if (run == null || run.grid() == null) {
      return;
    }
    run.grid().catchUp(recorded.gridElapsedNs(), nowNs);
    start.hear(recorded.from(), recorded.measuredFrom());
    accumulator.beginMeasuringWhenAgreed();
    run.grid().recordOwn(recorded.own());
    if (recorded.isOver()) {
      run.endMeasuring();
    }
  }

  /** Records the traffic on another node's links. */
  void hear(ReporterMessage.LinkTraffic traffic) {
    if (run != null) {
      LinkTotals before = heard.put(traffic.from(), traffic.totals());
      run.links().hear(traffic.totals(), before == null ? LinkTotals.NONE : before);
    }
  }

  /** Answers a request for links; meant for after the clocks have stopped. */
  void answer(ReporterMessage.ReadLinks read) {
    boolean isKnown =
        run != null && run.grid() != null && run.description().id().equals(read.runId());
    read.replyTo()
        .tell(
            new LinksRead(
                isKnown
                    ? run.grid().linkPart(run.links(), read.from())
                    : LinkPart.none(read.from(), 0)));
  }

  private ReporterMessage recorded(boolean isOver, OwnVersions own, long nowNs) {
    return new ReporterMessage.Recorded(
        run.description().id(), self, run.grid().elapsedNs(nowNs), start.rowToSend(), isOver, own);
  }

  private void tell(ReporterMessage message) {
    parts.tell(others, message, run.description().learners());
  }
}
