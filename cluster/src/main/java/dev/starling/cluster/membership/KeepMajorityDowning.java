package dev.starling.cluster.membership;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.cluster.DowningProvider;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.Reachability;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import akka.cluster.sbr.KeepMajority;
import akka.cluster.sbr.SplitBrainResolver;
import akka.cluster.sbr.SplitBrainResolverProvider;
import akka.cluster.sbr.SplitBrainResolverSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import scala.Option;
import scala.collection.immutable.SortedSet;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;

/**
 * A downing provider that applies Akka's keep-majority split brain resolver, but ignores the
 * reachability observations of nodes that have since become unreachable themselves. If a node fails
 * just after marking another unreachable, Akka treats it as indirectly connected, cannot determine
 * the sides of the partition, and downs all nodes. Akka instantiates this class by name.
 */
public final class KeepMajorityDowning extends DowningProvider {
  /** The number of nodes that monitor each node in Akka, if the cluster is large enough. */
  private static final int MONITORS = 9;

  private final ActorSystem system;

  /** Called by Akka. */
  public KeepMajorityDowning(ActorSystem system) {
    this.system = system;
  }

  @Override
  public FiniteDuration downRemovalMargin() {
    return new SplitBrainResolverProvider(system).downRemovalMargin();
  }

  @Override
  public Option<Props> downingActorProps() {
    Cluster cluster = Cluster.get(system);
    SplitBrainResolverSettings settings =
        new SplitBrainResolverSettings(system.settings().config());
    return Option.apply(
        SplitBrainResolver.props(
            settings.DowningStableAfter(),
            new Strategy(cluster.selfDataCenter(), cluster.selfUniqueAddress())));
  }

  /**
   * Returns the reachability table without the observations of lost nodes. A node is lost if this
   * node, or more than half of its remaining monitors, cannot reach it.
   *
   * @param members the number of cluster members
   */
  static Reachability withoutStaleObservations(
      Reachability known, UniqueAddress self, int members) {
    Set<UniqueAddress> lost = new HashSet<>();
    Set<UniqueAddress> missed = CollectionConverters.asJava(known.allUnreachableOrTerminated());
    // Iterate to a fixed point: a lost node no longer counts as a monitor, so others may turn out
    // to be lost too.
    boolean isNew = true;
    while (isNew) {
      int watchers = Math.min(MONITORS, members - 1 - lost.size());
      isNew = false;
      for (UniqueAddress node : missed) {
        if (!node.equals(self) && !lost.contains(node)) {
          boolean isLost =
              !known.isReachable(self, node) || 2 * missedBy(known, node, lost) > watchers;
          isNew |= isLost && lost.add(node);
        }
      }
    }
    return known.filterRecords(observation -> !lost.contains(observation.observer()));
  }

  private static long missedBy(Reachability known, UniqueAddress node, Set<UniqueAddress> lost) {
    return CollectionConverters.asJava(known.records()).stream()
        .filter(observation ->
            observation.subject().equals(node) && !lost.contains(observation.observer()))
        .filter(observation -> !known.isReachable(observation.observer(), node))
        .count();
  }

  /** Akka's keep-majority strategy, fed the filtered reachability table. Used by one actor. */
  static final class Strategy extends DowningStrategy {
    private final KeepMajority majority;

    /** Members marked unreachable by any node, possibly only by a stale observation. */
    private final Map<UniqueAddress, Member> missed = new HashMap<>();

    private final UniqueAddress self;

    Strategy(String dataCenter, UniqueAddress self) {
      super(dataCenter, self);
      this.self = self;
      majority = new KeepMajority(dataCenter, Option.empty(), self);
    }

    @Override
    public Option<String> role() {
      return Option.empty();
    }

    @Override
    public void add(Member member) {
      super.add(member);
      majority.add(member);
    }

    @Override
    public void remove(Member member) {
      super.remove(member);
      majority.remove(member);
      missed.remove(member.uniqueAddress());
    }

    @Override
    public void addUnreachable(Member member) {
      super.addUnreachable(member);
      majority.addUnreachable(member);
      missed.put(member.uniqueAddress(), member);
    }

    @Override
    public void addReachable(Member member) {
      super.addReachable(member);
      majority.addReachable(member);
      missed.remove(member.uniqueAddress());
    }

    @Override
    public void setReachability(Reachability known) {
      SortedSet<Member> members = allMembersInDC();
      Reachability current = withoutStaleObservations(known, self, members.size());
      super.setReachability(current);
      majority.setReachability(current);
    }

    @Override
    public void setSeenBy(scala.collection.immutable.Set<Address> seen) {
      super.setSeenBy(seen);
      majority.setSeenBy(seen);
    }

    @Override
    public Decision decide() {
      for (Member member : missed.values()) {
        boolean isPresent =
            reachability().isReachable(member.uniqueAddress())
                && !member.status().equals(MemberStatus.down())
                && !member.status().equals(MemberStatus.exiting());
        if (isPresent) {
          majority.addReachable(member);
        } else {
          majority.addUnreachable(member);
        }
      }
      return majority.decide();
    }

    @Override
    public scala.collection.immutable.Set<UniqueAddress> nodesToDown(Decision decision) {
      return majority.nodesToDown(decision);
    }
  }
}
