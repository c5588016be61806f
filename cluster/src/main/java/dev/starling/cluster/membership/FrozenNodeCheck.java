package dev.starling.cluster.membership;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;

/**
 * Detects that the cluster removed this node while its process was paused, as on a suspended laptop
 * or in a paused container. After such a pause, the actor asks other nodes whether this node is
 * still a member. If not, it terminates the actor system, so that the node can rejoin as a new
 * member.
 *
 * <p>Without this check the node would see only that the others do not respond. It might consider
 * itself the majority, down the rest, and continue the run as a split brain.
 */
public final class FrozenNodeCheck extends AbstractBehavior<FrozenNodeCheck.Command> {
  /** Shortest pause that triggers the check; a merely unresponsive node is not downed sooner. */
  static final long MIN_NS = TimeUnit.SECONDS.toNanos(5);

  /** After this many queries, the cluster's own failure handling has decided. */
  private static final int MAX_ASKED = 12;

  /**
   * Consecutive answers without this node that prove its removal. One is not enough: a node that
   * could not reach this one lists it again within a second or two, and a node that was paused too
   * has stale information.
   */
  private static final int DENIALS = 2;

  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final NanoClock clock;
  private final MemberQuery<Command> memberQuery;
  private final Cluster cluster;
  private final Logger log;
  private long lastNs;
  private int toAsk;
  private int turn;
  private int denials;

  private FrozenNodeCheck(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      NanoClock clock,
      Function<HostPort, Set<String>> nodesAround) {
    super(context);
    this.clock = clock;
    memberQuery = new MemberQuery<>(context, nodesAround, Answered::new);
    cluster = Cluster.get(context.getSystem());
    log = context.getLog();
    lastNs = clock.nanoTime();
    timers.startTimerWithFixedDelay(new Tick(), INTERVAL);
  }

  /**
   * Creates the actor; one per node.
   *
   * @param nodesAround see {@link MemberQuery}; returns all nodes that the given node counts as its
   *     cluster
   */
  public static Behavior<Command> create(
      NanoClock clock, Function<HostPort, Set<String>> nodesAround) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> new FrozenNodeCheck(context, timers, clock, nodesAround)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Tick.class, tick -> onTick())
        .onMessage(Answered.class, answered -> onAnswered(answered.answer()))
        .build();
  }

  private Behavior<Command> onTick() {
    long nowNs = clock.nanoTime();
    List<HostPort> others = others();
    boolean isUp = cluster.selfMember().status().equals(MemberStatus.up());
    if (nowNs - lastNs >= MIN_NS && isUp) {
      toAsk = MAX_ASKED;
      denials = 0;
    }
    lastNs = nowNs;
    if (toAsk > 0 && !memberQuery.isAsking() && !others.isEmpty()) {
      toAsk--;
      turn = (turn + 1) % others.size();
      memberQuery.ask(others.get(turn));
    }
    return this;
  }

  private Behavior<Command> onAnswered(MemberQuery.Answer answer) {
    memberQuery.end();
    if (answer.addresses().isEmpty()) {
      return this;
    }
    boolean isListed =
        answer.addresses().contains(NodeAddress.text(cluster.selfMember().address()));
    denials = isListed ? 0 : denials + 1;
    if (denials < DENIALS) {
      return this;
    }
    log.warn("this node was paused, and the cluster of node {} has removed it", answer.node());
    NodeEnd.endAtOnce(getContext().getSystem(), CoordinatedShutdown.clusterDowningReason());
    return Behaviors.stopped();
  }

  private List<HostPort> others() {
    List<HostPort> others = new ArrayList<>();
    for (Member member : cluster.state().getMembers()) {
      if (!member.uniqueAddress().equals(cluster.selfMember().uniqueAddress())) {
        others.add(HostPort.parse(NodeAddress.text(member.address()), 0));
      }
    }
    return others;
  }

  interface Command {}

  private record Tick() implements Command {}

  private record Answered(MemberQuery.Answer answer) implements Command {}
}
