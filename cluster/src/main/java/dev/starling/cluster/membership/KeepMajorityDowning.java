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
 * Lets the part of a cluster go on that has more nodes, as Akka's own resolver does, but for what
 * nodes have said before they were cut off themselves. When a node is lost that had just missed
 * another one, Akka takes it for a node that some still hear, finds no way to tell the parts, and
 * takes down all. Made by Akka, which finds it by its name.
 */
public final class KeepMajorityDowning extends DowningProvider {
  /** By how many others Akka has a node watched, unless there are fewer. */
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
   * What is known of who cannot be reached, without the word of those who cannot be reached
   * themselves: this node misses them, or more than half of the others do that could.
   *
   * @param members of the cluster
   */
  static Reachability withoutOldWord(Reachability known, UniqueAddress self, int members) {
    Set<UniqueAddress> lost = new HashSet<>();
    Set<UniqueAddress> missed = CollectionConverters.asJava(known.allUnreachableOrTerminated());
    // Whoever is lost watches nobody any more, so that others may turn out to be lost too.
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
    return known.filterRecords(word -> !lost.contains(word.observer()));
  }

  private static long missedBy(Reachability known, UniqueAddress node, Set<UniqueAddress> lost) {
    return CollectionConverters.asJava(known.records()).stream()
        .filter(word -> word.subject().equals(node) && !lost.contains(word.observer()))
        .filter(word -> !known.isReachable(word.observer(), node))
        .count();
  }

  /** Akka's, which is told less. Used by one actor. */
  static final class Strategy extends DowningStrategy {
    private final KeepMajority majority;

    /** Whom somebody misses, perhaps by old word alone. */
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
      Reachability current = withoutOldWord(known, self, members.size());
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
        boolean isThere =
            reachability().isReachable(member.uniqueAddress())
                && member.status() != MemberStatus.down()
                && member.status() != MemberStatus.exiting();
        if (isThere) {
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
