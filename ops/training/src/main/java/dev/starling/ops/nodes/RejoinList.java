package dev.starling.ops.nodes;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.joining.SeedList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the seed list with which a downed node starts again: its {@code --join} list, plus the
 * former members that the list does not name. Those count towards the quorum because they may be
 * carrying on as the majority of a partition.
 *
 * <p>Members are matched to list entries while they are up. Once a pod has been replaced, its name
 * no longer resolves to its old address, and the two would count as two nodes. Not thread-safe.
 */
final class RejoinList {
  /** Lookups per member: allows for DNS lag, without querying for ever for an unlisted member. */
  private static final int MAX_LOOKUPS = 60;

  private final SeedList dns;
  private final List<HostPort> seeds;
  private final Optional<HostPort> self;
  private final Set<HostPort> listed = new HashSet<>();
  private final Map<HostPort, Integer> lookups = new HashMap<>();
  private List<HostPort> members = List.of();

  /**
   * @param self the local node; empty if its port changes with every start
   */
  RejoinList(SeedList dns, List<HostPort> seeds, Optional<HostPort> self) {
    this.dns = dns;
    this.seeds = seeds;
    this.self = self;
  }

  /** Records the canonical addresses of the other present and lost members; may query DNS. */
  void observe(List<HostPort> others) {
    members = Stream.concat(others.stream(), self.stream()).toList();
    listed.retainAll(members);
    lookups.keySet().retainAll(members);
    for (HostPort member : members) {
      if (!listed.contains(member)
          && lookups.merge(member, 1, Integer::sum) <= MAX_LOOKUPS
          && seeds.stream().anyMatch(seed -> denotes(seed, member))) {
        listed.add(member);
      }
    }
  }

  /** Returns one entry for each node, including the local one, in {@link SeedList#ORDER}. */
  List<HostPort> entries() {
    return Stream.concat(seeds.stream(), members.stream().filter(node -> !listed.contains(node)))
        .distinct()
        .sorted(SeedList.ORDER)
        .toList();
  }

  private boolean denotes(HostPort seed, HostPort member) {
    return self.equals(Optional.of(member))
        ? dns.isSelf(seed, member)
        : dns.isSameNode(seed, member);
  }
}
