package dev.starling.cluster.membership;

import akka.actor.Address;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.UniqueAddress;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Downs a node immediately when its process has died without leaving the cluster. The evidence is
 * that its machine refuses connections to the control port, which does not happen for a hung, slow
 * or partitioned node. A node's port is probed when its heartbeat is late, which also marks it
 * unreachable sooner ({@link NodeFailureDetector}); all ports are probed while any node is
 * unreachable. A node that does not refuse is left to the cluster's own timeouts, unless a new
 * process answers at its address. That counts as a refusal, since the node has restarted.
 *
 * <p>A firewall that starts rejecting connections looks the same from outside. Nodes are therefore
 * downed only if at least half of all nodes are present: this one and those that currently accept
 * connections. If such a firewall splits a cluster into two equal halves, each continues alone.
 */
public final class LostNodeRemover extends AbstractBehavior<LostNodeRemover.Command> {
  private static final Duration LOOK = Duration.ofMillis(250);

  /** Longer, because probes fill a hung node's accept backlog, ahead of Akka's own connections. */
  private static final Duration LOOK_AGAIN = Duration.ofMillis(500);

  /** Maximum backoff, in checks, between probes of unreachable nodes that do not refuse. */
  private static final int MAX_REST = 8;

  /** One refusal is not enough: a leaving node closes its port before all nodes know. */
  private static final int REFUSALS = 2;

  private static final Duration IDENTITY_TIMEOUT = Duration.ofSeconds(3);

  private final Membership membership;
  private final Function<HostPort, PortAnswer> tryPort;
  private final TimerScheduler<Command> timers;
  private final Cluster cluster;
  private final CoordinatedShutdown ending;
  private final Executor blocking;
  private final Logger log;
  private final Map<UniqueAddress, Integer> refusals = new HashMap<>();
  private final Set<UniqueAddress> restarted = new HashSet<>();
  private Set<UniqueAddress> missed = Set.of();
  private int rest;
  private int looks;

  private LostNodeRemover(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Membership membership,
      Function<HostPort, PortAnswer> tryPort) {
    super(context);
    this.membership = membership;
    this.tryPort = tryPort;
    this.timers = timers;
    cluster = Cluster.get(context.getSystem());
    ending = CoordinatedShutdown.get(context.getSystem());
    log = context.getLog();
    blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
    timers.startSingleTimer(new Look(), LOOK);
  }

  /**
   * Creates the actor; one per node.
   *
   * @param tryPort probes a control port, normally {@link PortAnswer#of}; may block
   */
  public static Behavior<Command> create(
      Membership membership, Function<HostPort, PortAnswer> tryPort) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> new LostNodeRemover(context, timers, membership, tryPort)));
  }

  /** Returns whether {@code present} of {@code all} nodes are enough to down the dead ones. */
  static boolean mayContinue(int present, int all) {
    return 2 * present >= all;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Look.class, look -> onLook())
        .onMessage(Tried.class, this::onTried)
        .onMessage(Identified.class, this::onIdentified)
        .build();
  }

  private Behavior<Command> onLook() {
    Set<UniqueAddress> now = missed();
    if (!now.equals(missed)) {
      missed = now;
      rest = 0;
      looks = 0;
    }
    List<Member> others = others();
    List<Member> late = others.stream().filter(this::isLate).toList();
    refusals.keySet().removeIf(node -> !now.contains(node) && isNoneOf(late, node));
    restarted.removeIf(node -> isNoneOf(others, node));
    boolean isEveryone = !now.isEmpty() && (!refusals.isEmpty() || looks++ >= rest);
    List<Member> tried =
        isEveryone
            ? others
            : late.stream().filter(member -> !now.contains(member.uniqueAddress())).toList();
    if (tried.isEmpty() || ending.getShutdownReason().isPresent()) {
      timers.startSingleTimer(new Look(), now.isEmpty() ? LOOK : LOOK_AGAIN);
      return this;
    }
    List<CompletableFuture<Port>> ports = tried.stream().map(this::tryPortOf).toList();
    getContext()
        .pipeToSelf(
            CompletableFuture.allOf(ports.toArray(CompletableFuture<?>[]::new)),
            (done, fault) ->
                new Tried(isEveryone, ports.stream().map(CompletableFuture::join).toList()));
    return this;
  }

  private CompletableFuture<Port> tryPortOf(Member member) {
    if (restarted.contains(member.uniqueAddress())) {
      return CompletableFuture.completedFuture(new Port(member, PortAnswer.REFUSES));
    }
    return CompletableFuture.supplyAsync(
            () -> new Port(member, tryPort.apply(portOf(member))), blocking)
        .exceptionally(fault -> new Port(member, PortAnswer.NONE));
  }

  private static HostPort portOf(Member member) {
    return HostPort.parse(NodeAddress.text(member.address()), 0);
  }

  private void identify(Member member) {
    getContext()
        .pipeToSelf(
            NodeIdentity.ask(getContext().getSystem(), portOf(member), IDENTITY_TIMEOUT),
            (found, never) -> new Identified(member.uniqueAddress(), found));
  }

  private Behavior<Command> onIdentified(Identified answer) {
    if (answer
        .found()
        .filter(found -> found.incarnation() != answer.node().longUid())
        .isPresent()) {
      restarted.add(answer.node());
      rest = 0;
    }
    return this;
  }

  private static boolean isNoneOf(List<Member> members, UniqueAddress node) {
    return members.stream().noneMatch(member -> member.uniqueAddress().equals(node));
  }

  private List<Member> others() {
    return up().stream()
        .filter(member -> !member.uniqueAddress().equals(cluster.selfMember().uniqueAddress()))
        .toList();
  }

  private boolean isLate(Member member) {
    return NodeFailureDetector.of(getContext().getSystem(), member.address())
        .filter(NodeFailureDetector::isLate)
        .isPresent();
  }

  private List<Member> up() {
    List<Member> up = new ArrayList<>();
    for (Member member : cluster.state().getMembers()) {
      if (member.status().equals(MemberStatus.up())) {
        up.add(member);
      }
    }
    return up;
  }

  private Set<UniqueAddress> missed() {
    Set<Member> unreachable = cluster.state().getUnreachable();
    return up().stream()
        .filter(unreachable::contains)
        .map(Member::uniqueAddress)
        .collect(Collectors.toSet());
  }

  private Behavior<Command> onTried(Tried tried) {
    Set<UniqueAddress> stillMissed = missed();
    List<Member> ended = new ArrayList<>();
    int present = 1;
    for (Port port : tried.ports()) {
      UniqueAddress node = port.member().uniqueAddress();
      Address address = port.member().address();
      NodeFailureDetector.of(getContext().getSystem(), address)
          .ifPresent(detector -> detector.onAnswer(address, port.answer()));
      present += port.answer() == PortAnswer.ACCEPTS ? 1 : 0;
      if (port.answer() == PortAnswer.ACCEPTS
          && (stillMissed.contains(node) || isLate(port.member()))) {
        identify(port.member());
      }
      if (port.answer() != PortAnswer.REFUSES) {
        refusals.remove(node);
      } else if (refusals.merge(node, 1, Integer::sum) >= REFUSALS && stillMissed.contains(node)) {
        ended.add(port.member());
      }
    }
    if (tried.isEveryone()
        && ending.getShutdownReason().isEmpty()
        && mayContinue(present, 1 + tried.ports().size())) {
      ended.forEach(this::giveUp);
    }
    if (tried.isEveryone()) {
      rest = refusals.isEmpty() ? Math.min(Math.max(1, 2 * rest), MAX_REST) : 0;
      looks = 0;
    }
    timers.startSingleTimer(new Look(), refusals.isEmpty() ? LOOK_AGAIN : LOOK);
    return this;
  }

  private void giveUp(Member ended) {
    refusals.remove(ended.uniqueAddress());
    log.warn(
        "node {} exited without leaving the cluster: {}",
        membership.whois(NodeAddress.text(ended.address())),
        restarted.contains(ended.uniqueAddress())
            ? "a new process has its address"
            : "its machine refuses connections");
    cluster.manager().tell(new Down(ended.address()));
  }

  interface Command {}

  private record Look() implements Command {}

  private record Tried(boolean isEveryone, List<Port> ports) implements Command {}

  private record Identified(UniqueAddress node, Optional<NodeIdentity> found) implements Command {}

  private record Port(Member member, PortAnswer answer) {}
}
