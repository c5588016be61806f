package dev.starling.cluster.membership;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.event.EventStream;
import akka.remote.DefaultFailureDetectorRegistry;
import akka.remote.FailureDetector;
import akka.remote.PhiAccrualFailureDetector;
import com.typesafe.config.Config;
import java.util.Optional;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Akka's phi accrual failure detector for one node, extended by port probes. Akka waits about 4 s
 * for a heartbeat, since a busy node sends it late. If the node's machine also refuses connections,
 * the process is gone, and 1.5 heartbeat intervals of silence suffice. A refusal alone does not: a
 * firewall may reject new connections while heartbeats arrive on the existing one.
 *
 * <p>Akka creates one for each node that this node monitors. Thread-safe.
 */
public final class NodeFailureDetector implements FailureDetector {
  /** A heartbeat counts as late after this many heartbeat intervals. */
  private static final double LATE_INTERVALS = 1.1;

  private static final double REFUSED_INTERVALS = 1.5;

  private final PhiAccrualFailureDetector heartbeats;
  private final NanoClock clock;
  private final long lateNs;
  private final long refusedNs;
  private volatile long lastHeartbeatNs;

  /** Whether the latest probe since the last heartbeat was refused. */
  private volatile boolean refused;

  /** Called by Akka with the settings under {@code akka.cluster.failure-detector}. */
  public NodeFailureDetector(Config settings, EventStream warnings) {
    this(settings, warnings, SystemNanoClock.INSTANCE);
  }

  NodeFailureDetector(Config settings, EventStream warnings, NanoClock clock) {
    heartbeats = new PhiAccrualFailureDetector(settings, warnings);
    this.clock = clock;
    long intervalNs = settings.getDuration("heartbeat-interval").toNanos();
    lateNs = (long) (LATE_INTERVALS * intervalNs);
    refusedNs = (long) (REFUSED_INTERVALS * intervalNs);
    lastHeartbeatNs = clock.nanoTime();
  }

  /** Returns the detector for {@code node}; empty if {@code system} does not monitor that node. */
  static Optional<NodeFailureDetector> of(ActorSystem<?> system, Address node) {
    // Akka has no public API for the detector of one node.
    var registry =
        (DefaultFailureDetectorRegistry<Address>)
            Cluster.get(Adapter.toClassic(system)).failureDetector();
    return registry.failureDetector(node).getOrElse(() -> null)
            instanceof NodeFailureDetector detector
        ? Optional.of(detector)
        : Optional.empty();
  }

  /** Records the result of probing the control port of {@code node}. */
  void onAnswer(Address node, PortAnswer answer) {
    // Warnings name this address, and Akka sets it only on its own detectors.
    heartbeats.address_$eq(node.toString());
    refused = answer == PortAnswer.REFUSES;
  }

  /** Returns whether the next heartbeat is overdue. */
  boolean isLate() {
    return silentNs() >= lateNs;
  }

  @Override
  public boolean isAvailable() {
    return heartbeats.isAvailable() && !(refused && silentNs() >= refusedNs);
  }

  @Override
  public boolean isMonitoring() {
    return heartbeats.isMonitoring();
  }

  @Override
  public void heartbeat() {
    lastHeartbeatNs = clock.nanoTime();
    refused = false;
    heartbeats.heartbeat();
  }

  private long silentNs() {
    return clock.nanoTime() - lastHeartbeatNs;
  }
}
