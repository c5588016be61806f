package dev.starling.cluster.membership;

import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import dev.starling.cluster.CapacityRole;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.NodeName;
import dev.starling.run.NodeCapacity;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;

/**
 * This node's record of when each cluster node became unreachable and when it was removed, so that
 * a run's next coordinator can report what happened to its predecessor. One actor writes these
 * times; any thread may read them, and report what it has heard.
 */
public final class Membership {
  /** The timestamp of an event that has not happened or was not observed here. */
  public static final long NEVER = Long.MIN_VALUE;

  private static final int MAX_KEPT = 64;

  /**
   * How long a removed node is reported as lost: long enough for an alert to be noticed, but
   * bounded, so that a node that returned elsewhere does not keep the alert firing.
   */
  private static final long LOST_REPORTED_NS = TimeUnit.HOURS.toNanos(1);

  private final NanoClock clock;

  /** Names by address, for members and for nodes with a recorded absence. */
  private final Map<String, String> names = new ConcurrentHashMap<>();

  private final Map<String, NodeCapacity> capacities = new ConcurrentHashMap<>();
  private final Map<String, Long> lastHeardNsByNode = new ConcurrentHashMap<>();
  private final Map<String, String> stoppers = new ConcurrentHashMap<>();
  private final Set<String> failed = ConcurrentHashMap.newKeySet();
  private final Deque<HostPort> others = new ConcurrentLinkedDeque<>();
  private final Set<HostPort> heardOf = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Map<String, Absence>> absences = new AtomicReference<>(Map.of());

  public Membership(NanoClock clock) {
    this.clock = clock;
  }

  /**
   * The record of a node's absence.
   *
   * @param heardNs when the last message from the node arrived, or {@link #NEVER}
   * @param unreachableNs when the node became unreachable, on this node's clock, or {@link #NEVER}
   * @param removedNs when the cluster removed the node, or {@link #NEVER}
   * @param cause {@code left} for a graceful leave, {@code lost}, or {@code failed} if the node
   *     left because it could not do its part
   * @param stoppedBy who has asked the node to leave; empty if nobody has
   */
  public record Absence(
      long heardNs, long unreachableNs, long removedNs, String cause, String stoppedBy) {
    public static final Absence UNSEEN = new Absence(NEVER, NEVER, NEVER, "lost", "");

    /** Returns whether the node has left gracefully, or is about to. */
    public boolean isGraceful() {
      return cause.equals("left");
    }

    private boolean hasLeft() {
      return removedNs != NEVER && isGraceful();
    }

    /**
     * Returns whether the node counts as lost: it did not leave gracefully, and was removed less
     * than an hour ago or not yet.
     */
    boolean isMissedAt(long nowNs) {
      return cause.equals("lost") && (removedNs == NEVER || nowNs - removedNs < LOST_REPORTED_NS);
    }

    /** Returns a copy with another cause. */
    public Absence of(String other) {
      return new Absence(heardNs, unreachableNs, removedNs, other, stoppedBy);
    }

    /** Returns a copy with another last-heard time, which may be {@link #NEVER}. */
    public Absence heardAt(long ns) {
      return new Absence(ns, unreachableNs, removedNs, cause, stoppedBy);
    }
  }

  /** Returns the name of the node at an address, or the address if the node is unknown. */
  public String nameOf(String address) {
    return names.getOrDefault(address, address);
  }

  /** Returns the capacity of the node at an address; none if the node is unknown. */
  public NodeCapacity capacityOf(String address) {
    return capacities.getOrDefault(address, NodeCapacity.NONE);
  }

  /** Returns whether this node has learned the name of the node at an address. */
  public boolean knows(String address) {
    return names.containsKey(address);
  }

  /** Formats the node at an address for logs, by name and address. */
  public String whois(String address) {
    return NodeName.withAddress(nameOf(address), address);
  }

  private String whois(Address node) {
    return whois(NodeAddress.text(node));
  }

  /** Returns the other past and present members that have not left gracefully, newest first. */
  public List<HostPort> others() {
    return others.stream().filter(node -> !absenceOf(node.toString()).hasLeft()).toList();
  }

  /** Records a node reported to belong to this cluster; its canonical address may differ. */
  public void hearOf(HostPort node) {
    if (heardOf.size() < MAX_KEPT) {
      heardOf.add(node);
    }
  }

  /** Forgets a reported address that turned out to denote a current member. */
  void forgetReported(HostPort node) {
    heardOf.remove(node);
  }

  /** Stops looking for a former member, whose address now belongs to another cluster. */
  public void forgetFormer(HostPort node) {
    others.remove(node);
    heardOf.remove(node);
  }

  /** Returns the addresses of the past and present members, including this node. */
  public List<HostPort> addresses() {
    return names.keySet().stream().map(address -> HostPort.parse(address, 0)).toList();
  }

  /** Returns all other past, present and reported members of this cluster. */
  public Set<HostPort> known() {
    Set<HostPort> known = new LinkedHashSet<>(others);
    known.addAll(heardOf);
    return known;
  }

  /**
   * Returns the addresses of nodes that did not leave gracefully and have not returned. A node is
   * dropped from the list an hour after its removal.
   */
  public List<String> lost() {
    long nowNs = clock.nanoTime();
    return absences.get().entrySet().stream()
        .filter(absence -> absence.getValue().isMissedAt(nowNs))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the absence record of a node, or {@link Absence#UNSEEN}. */
  public Absence absenceOf(String node) {
    Absence seen = absences.get().getOrDefault(node, Absence.UNSEEN);
    return new Absence(
        seen.heardNs(),
        seen.unreachableNs(),
        seen.removedNs(),
        seen.isGraceful() && failed.contains(node) ? "failed" : seen.cause(),
        stoppers.getOrDefault(node, ""));
  }

  /** Records that a user has asked the node at an address to leave. */
  public void hearOfStop(String node, String user) {
    stoppers.put(node, user);
  }

  /** Records a fatal error of the node at an address, after which Akka still leaves in order. */
  public void hearOfFailure(String node) {
    failed.add(node);
  }

  /** Returns whether a node is in the process of leaving, gracefully or after a failure. */
  public boolean isLeaving(String node) {
    Absence absence = absences.get().getOrDefault(node, Absence.UNSEEN);
    return absence.isGraceful() && absence.removedNs() == NEVER;
  }

  /** Records a message from another node; the last message dates the node's absence. */
  public void hear(Address node) {
    lastHeardNsByNode.put(NodeAddress.text(node), clock.nanoTime());
  }

  /** Returns the actor that keeps this record current and logs one line per membership change. */
  public Behavior<ClusterEvent.ClusterDomainEvent> watcher() {
    return Behaviors.setup(context -> {
      Cluster.get(context.getSystem())
          .subscriptions()
          .tell(Subscribe.create(context.getSelf(), ClusterEvent.ClusterDomainEvent.class));
      Address self = Cluster.get(context.getSystem()).selfMember().address();
      CoordinatedShutdown ending = CoordinatedShutdown.get(context.getSystem());
      Logger log = context.getLog();
      return Behaviors.receive(ClusterEvent.ClusterDomainEvent.class)
          .onMessage(ClusterEvent.MemberJoined.class, event -> same(() -> noteName(event)))
          .onMessage(ClusterEvent.MemberWeaklyUp.class, event -> same(() -> noteName(event)))
          .onMessage(ClusterEvent.MemberUp.class, event -> same(() -> onUp(event, self, log)))
          .onMessage(ClusterEvent.MemberLeft.class, event -> same(() -> onLeaving(event)))
          .onMessage(
              ClusterEvent.UnreachableMember.class, event -> same(() -> onUnreachable(event, log)))
          .onMessage(
              ClusterEvent.ReachableMember.class, event -> same(() -> onReachable(event, log)))
          .onMessage(
              ClusterEvent.MemberRemoved.class,
              event -> {
                // A node that shuts down sees all other members removed.
                if (ending.getShutdownReason().isEmpty()) {
                  onRemoved(event, log);
                }
                return Behaviors.same();
              })
          .onAnyMessage(event -> Behaviors.same())
          .build();
    });
  }

  private static Behavior<ClusterEvent.ClusterDomainEvent> same(Runnable action) {
    action.run();
    return Behaviors.same();
  }

  /**
   * The receptionist lists a member's actors before the member is up, so its name is needed early.
   */
  private void noteName(ClusterEvent.MemberEvent event) {
    String address = NodeAddress.text(event.member().address());
    capacities.put(address, CapacityRole.read(event.member()));
    names.put(address, NodeName.of(event.member()));
  }

  private void onUp(ClusterEvent.MemberUp event, Address self, Logger log) {
    Address node = event.member().address();
    noteName(event);
    log.info("node {} has joined the cluster", whois(node));
    forget(NodeAddress.text(node));
    forgetReasons(NodeAddress.text(node));
    dropEarlierAddresses(NodeName.of(event.member()));
    if (!node.equals(self)) {
      HostPort other = HostPort.parse(NodeAddress.text(node), 0);
      others.remove(other);
      others.addFirst(other);
      if (others.size() > MAX_KEPT) {
        others.removeLast();
      }
    }
  }

  /**
   * A node that returns with the same name at another address is the same node, and no longer lost.
   */
  private void dropEarlierAddresses(String name) {
    others.removeIf(node ->
        nameOf(node.toString()).equals(name) && absenceOf(node.toString()).removedNs() != NEVER);
  }

  /** Records the leave early, because the node's work stops before the cluster removes it. */
  private void onLeaving(ClusterEvent.MemberLeft event) {
    String name = NodeAddress.text(event.member().address());
    put(name, new Absence(lastHeardNs(name), NEVER, NEVER, "left", ""));
  }

  private void onUnreachable(ClusterEvent.UnreachableMember event, Logger log) {
    Address node = event.member().address();
    if (event.member().status().equals(MemberStatus.exiting())) {
      return;
    }
    log.warn("node {} is unreachable", whois(node));
    recordUnreachable(NodeAddress.text(node));
  }

  /** Records that the node at an address has just become unreachable. Only for the one writer. */
  public void recordUnreachable(String node) {
    put(node, new Absence(lastHeardNs(node), clock.nanoTime(), NEVER, "lost", ""));
  }

  private void onReachable(ClusterEvent.ReachableMember event, Logger log) {
    log.warn("node {} is reachable again", whois(event.member().address()));
    forget(NodeAddress.text(event.member().address()));
  }

  private void onRemoved(ClusterEvent.MemberRemoved event, Logger log) {
    Address node = event.member().address();
    boolean inOrder = event.previousStatus().equals(MemberStatus.exiting());
    if (inOrder) {
      log.info("node {} has left the cluster", whois(node));
    } else {
      log.warn("node {} has been removed from the cluster", whois(node));
    }
    recordRemoval(NodeAddress.text(node), inOrder);
  }

  /** Records that the cluster has just removed the node at an address. Only for the one writer. */
  public void recordRemoval(String node, boolean isGraceful) {
    String cause = isGraceful ? "left" : "lost";
    put(
        node,
        new Absence(
            lastHeardNs(node), absenceOf(node).unreachableNs(), clock.nanoTime(), cause, ""));
  }

  private long lastHeardNs(String node) {
    return lastHeardNsByNode.getOrDefault(node, NEVER);
  }

  private void put(String node, Absence absence) {
    Map<String, Absence> updated = new LinkedHashMap<>(absences.get());
    updated.remove(node);
    updated.put(node, absence);
    if (updated.size() > MAX_KEPT) {
      String oldest = updated.keySet().iterator().next();
      if (updated.remove(oldest).removedNs() != NEVER) {
        names.remove(oldest);
        capacities.remove(oldest);
        forgetReasons(oldest);
      }
    }
    absences.set(Collections.unmodifiableMap(updated));
  }

  private void forgetReasons(String node) {
    stoppers.remove(node);
    failed.remove(node);
  }

  private void forget(String node) {
    Map<String, Absence> updated = new LinkedHashMap<>(absences.get());
    if (updated.remove(node) != null) {
      absences.set(Collections.unmodifiableMap(updated));
    }
  }
}
