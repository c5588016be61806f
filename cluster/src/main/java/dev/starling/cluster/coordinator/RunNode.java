package dev.starling.cluster.coordinator;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import dev.starling.cluster.NodeAddress;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.membership.Membership;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.messages.CoordinatorMessage;
import dev.starling.cluster.messages.NodeState;
import dev.starling.cluster.messages.ReporterMessage;
import java.util.List;
import java.util.Optional;

/** The coordinator's view of one node. Used by one thread. */
final class RunNode {
  private static final double NANOS = 1e9;

  /** Missed reports after which a node counts as silent. */
  private static final double MISSED = 3;

  private static final double LEAST_SILENCE_SECONDS = 3;

  private final ActorRef<ReporterMessage> reporter;
  private final Address address;
  private String name;
  private Route route;
  private State state = State.PREPARING;
  private long heardNs = Membership.NEVER;
  private double arrivedSeconds;
  private boolean isUnfit;
  private boolean isLeaving;
  private boolean isReachable = true;
  private NodeState latest;
  private CoordinatorMessage.Blocked blocked;
  private long blockedNs;

  RunNode(ActorRef<ReporterMessage> reporter, Address address) {
    this.reporter = reporter;
    this.address = address;
    name = NodeAddress.text(address);
  }

  /** A node's progress through the run. */
  enum State {
    /** The node is loading the data. */
    PREPARING,
    /** The node can host learners. */
    PREPARED,
    /** Its streams to the other nodes are open. */
    CONNECTED,
    /** Its clocks are running. */
    RUNNING,
    /** Its clocks have stopped and its scores have arrived. */
    ENDED
  }

  ActorRef<ReporterMessage> reporter() {
    return reporter;
  }

  /** Returns the node's name, or its address until the name is known. */
  String name() {
    return name;
  }

  void named(String itsName) {
    name = itsName;
  }

  /** Returns the address of the node's actor system. */
  Address address() {
    return address;
  }

  Route route() {
    return route;
  }

  State state() {
    return state;
  }

  boolean isAtLeast(State least) {
    return state.compareTo(least) >= 0;
  }

  void prepared(Route itsRoute) {
    route = itsRoute;
    named(itsRoute.node());
    reach(State.PREPARED);
  }

  /** Advances the state, and ignores duplicate or late answers. */
  void reach(State next) {
    if (!isAtLeast(next)) {
      state = next;
    }
  }

  /** Withdraws the confirmation that the streams are open, because the plan has changed. */
  void disconnect() {
    if (state == State.CONNECTED) {
      state = State.PREPARED;
    }
  }

  /**
   * Records the invitation to the run.
   *
   * @param knownAs the name to use until the node reports one, which a leaving node never does
   */
  void arrives(String knownAs, double nowSeconds) {
    named(knownAs);
    arrivedSeconds = nowSeconds;
  }

  /**
   * Returns the run time of the invitation; meaningless if that preceded the start of the clocks.
   */
  double arrivedSeconds() {
    return arrivedSeconds;
  }

  /** Records the time of a message from the node. */
  void heard(long nowNs) {
    heardNs = nowNs;
  }

  /**
   * Returns the time since a running node's last message if it has missed several reports;
   * otherwise 0.
   *
   * @param interval seconds between two reports
   */
  double silentSeconds(long nowNs, double interval) {
    double seconds = (nowNs - heardNs) / NANOS;
    boolean isSilent =
        state == State.RUNNING
            && heardNs != Membership.NEVER
            && seconds > Math.max(LEAST_SILENCE_SECONDS, MISSED * interval);
    return isSilent ? seconds : 0;
  }

  void onBlocked(CoordinatorMessage.Blocked report, long nowNs) {
    blocked = report;
    blockedNs = nowNs;
  }

  /** Returns the slow call that the node keeps reporting, if any. */
  List<ClusterStatus.SlowCall> slowCall(long nowNs) {
    return blocked == null || (nowNs - blockedNs) / NANOS > LEAST_SILENCE_SECONDS
        ? List.of()
        : List.of(new ClusterStatus.SlowCall(blocked.call(), blocked.seconds()));
  }

  /** Marks the node as failed, and returns whether it was not marked before. */
  boolean becomesUnfit() {
    boolean isNew = !isUnfit;
    isUnfit = true;
    return isNew;
  }

  /** Adds the time of the last message, and any failure, to a departure. */
  Membership.Absence dated(Membership.Absence absence) {
    return isUnfit ? absence.heardAt(heardNs).of("failed") : absence.heardAt(heardNs);
  }

  boolean isUnfit() {
    return isUnfit;
  }

  void markLeaving() {
    isLeaving = true;
  }

  boolean isLeaving() {
    return isLeaving || isUnfit;
  }

  void setReachable(boolean reachable) {
    isReachable = reachable;
  }

  boolean isReachable() {
    return isReachable;
  }

  /** Keeps a state unless a newer one has overtaken it, and returns whether it was kept. */
  boolean accept(NodeState next) {
    boolean isNewer = latest == null || next.sequence() > latest.sequence();
    if (isNewer) {
      latest = next;
    }
    return isNewer;
  }

  /** Returns the node's newest state; empty before the first. */
  Optional<NodeState> latest() {
    return Optional.ofNullable(latest);
  }
}
