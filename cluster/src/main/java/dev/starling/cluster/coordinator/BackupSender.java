package dev.starling.cluster.coordinator;

import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.churn.MembershipEvents;
import dev.starling.cluster.messages.ReporterMessage;
import dev.starling.cluster.messages.RunBackup;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.summary.RunEnd;
import java.util.List;
import org.agrona.concurrent.NanoClock;

/**
 * Replicates a {@link RunBackup} to all nodes of a run, for coordinator failover. Used by the
 * coordinator's thread.
 */
final class BackupSender {
  private static final long INTERVAL_NS = 1_000_000_000L;

  private final RunState run;
  private final NanoClock clock;
  private long sentNs;

  BackupSender(RunState run, NanoClock clock) {
    this.run = run;
    this.clock = clock;
  }

  /** Sends the current backup to every node. */
  void send() {
    sentNs = clock.nanoTime();
    run.tellNodes(new ReporterMessage.Remember(List.of(run.record()), run.isLast()));
  }

  /** Sends a backup at most once per interval; a successor recounts what the last one lacks. */
  void sendIfDue() {
    if (clock.nanoTime() - sentNs > INTERVAL_NS) {
      send();
    }
  }

  /** Clears the backup of a finished run, but keeps any request to shut down. */
  void clear() {
    run.tellNodes(new ReporterMessage.Remember(List.of(), run.isLast()));
  }

  static RunBackup of(
      RunState run,
      long sequence,
      ActorRef<RunEvent> submitter,
      MembershipEvents membershipEvents) {
    List<RunNode> all = List.copyOf(run.nodes());
    PlacementTable slots = run.learnerSlots();
    return new RunBackup(
        sequence,
        run.description(),
        run.secret(),
        submitter,
        run.phase() == RunPhase.ENDING,
        run.reason() == null ? RunEnd.STOPPED : run.reason(),
        slots.incarnations(),
        slots.lives(),
        slots.updates(),
        slots.accuracies(),
        slots.scoredSeconds(),
        all.stream().map(node -> NodeAddress.text(node.address())).toList(),
        slots.indicesIn(all),
        all.stream().map(RunNode::name).toList(),
        all.stream().map(node -> run.statistics().counted(node.name())).toList(),
        run.statistics().countedByGone(),
        membershipEvents,
        run.spared().addresses());
  }
}
