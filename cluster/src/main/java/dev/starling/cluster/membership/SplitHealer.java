package dev.starling.cluster.membership;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeAddress;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * Merges the parts of a split cluster, whether a network partition caused the split or starting
 * nodes formed separate clusters. The actor queries known non-members in turn for the members of
 * their part, which also informs them of this node.
 *
 * <p>Unless only one part has work to lose, the smaller part yields; on a tie, the part without the
 * lowest address. Its nodes terminate their actor systems, since Akka never readmits a removed
 * node, and join the other part as new members. The yielding part's training progress since the
 * split is lost; its learners continue from their state in the other part.
 */
public final class SplitHealer extends AbstractBehavior<SplitHealer.Command> {
  private static final Duration INTERVAL = Duration.ofSeconds(3);

  private final Membership membership;
  private final MemberQuery<Command> memberQuery;
  private final Cluster cluster;
  private final Logger log;
  private int turn;

  private SplitHealer(
      ActorContext<Command> context,
      TimerScheduler<Command> timers,
      Membership membership,
      Function<HostPort, Set<String>> nodesAround) {
    super(context);
    this.membership = membership;
    memberQuery = new MemberQuery<>(context, nodesAround, Answered::new);
    cluster = Cluster.get(context.getSystem());
    log = context.getLog();
    timers.startTimerWithFixedDelay(new Ask(), INTERVAL);
  }

  /**
   * Creates the actor; one per node.
   *
   * @param nodesAround see {@link MemberQuery}
   */
  public static Behavior<Command> create(
      Membership membership, Function<HostPort, Set<String>> nodesAround) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> new SplitHealer(context, timers, membership, nodesAround)));
  }

  /** Returns whether the part {@code ours} yields to the disjoint part {@code theirs}. */
  static boolean yields(Set<String> ours, Set<String> theirs) {
    if (ours.size() != theirs.size()) {
      return ours.size() < theirs.size();
    }
    return !ours.isEmpty() && Collections.min(theirs).compareTo(Collections.min(ours)) < 0;
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Ask.class, ask -> onAsk())
        .onMessage(Answered.class, answered -> onAnswered(answered.answer()))
        .build();
  }

  private Behavior<Command> onAsk() {
    boolean isUp = cluster.selfMember().status().equals(MemberStatus.up());
    List<HostPort> apart = isUp && !memberQuery.isAsking() ? apart() : List.of();
    if (!apart.isEmpty()) {
      memberQuery.ask(apart.get(turn++ % apart.size()));
    }
    return this;
  }

  private List<HostPort> apart() {
    Set<String> members = new HashSet<>();
    cluster.state().getMembers().forEach(each -> members.add(NodeAddress.text(each.address())));
    return membership.known().stream().filter(node -> !members.contains(node.toString())).toList();
  }

  private Behavior<Command> onAnswered(MemberQuery.Answer answer) {
    memberQuery.end();
    Set<String> ours = ours();
    if (answer.addresses().contains(NodeAddress.text(cluster.selfMember().address()))) {
      membership.forgetReported(answer.node());
    }
    boolean apart = !answer.addresses().isEmpty() && Collections.disjoint(ours, answer.addresses());
    if (!apart || !yields(ours, answer.addresses())) {
      return this;
    }
    log.warn(
        "the partition of node {} is reachable again: joining its {} nodes, because"
            + " this partition has {}",
        answer.node(),
        answer.addresses().size(),
        ours.size());
    NodeEnd.endAtOnce(getContext().getSystem(), new GivingWay(answer.node()));
    return Behaviors.stopped();
  }

  /** Terminates this node to join the part of node {@code to}, whatever the parts' sizes. */
  public static void giveWay(ActorSystem<?> system, HostPort to, String reason) {
    system.log().warn("{}: joining the partition of node {}", reason, to);
    NodeEnd.endAtOnce(system, new GivingWay(to));
  }

  private Set<String> ours() {
    ClusterEvent.CurrentClusterState state = cluster.state();
    Set<String> ours = new HashSet<>();
    for (Member member : state.getMembers()) {
      if (member.status().equals(MemberStatus.up()) && !state.getUnreachable().contains(member)) {
        ours.add(NodeAddress.text(member.address()));
      }
    }
    return ours;
  }

  /**
   * Returns a node of the part to which the terminated {@code system} yielded; empty if it did not
   * yield.
   */
  public static Optional<HostPort> partAfter(ActorSystem<?> system) {
    return CoordinatedShutdown.get(system)
        .getShutdownReason()
        .filter(GivingWay.class::isInstance)
        .map(reason -> ((GivingWay) reason).to());
  }

  /** The shutdown reason of a node that yields to the part of node {@code to}. */
  record GivingWay(HostPort to) implements CoordinatedShutdown.Reason {}

  interface Command {}

  private record Ask() implements Command {}

  private record Answered(MemberQuery.Answer answer) implements Command {}
}
