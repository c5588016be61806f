package dev.starling.topology;

/**
 * The Base-(k+1) Graph (arXiv 2305.11420): finite-time exact averaging with maximum degree k, in no
 * more rounds than {@link SimpleBaseGraph}. Let p be the largest divisor of n whose prime factors
 * are at most k + 1, and q = n/p. First, p groups of q consecutive members average by {@link
 * SimpleBaseGraph}. Then the j-th members of all groups average by {@link HyperHypercube}, for all
 * j in parallel. The simple graph over all n is used instead if it is strictly shorter.
 */
record BaseGraph(GroupRounds group, GroupRounds across) implements GroupRounds {

  /**
   * Returns the schedule for any number of members.
   *
   * @param peers the maximum degree k, at least 1
   */
  static GroupRounds of(int size, int peers) {
    GroupRounds simple = SimpleBaseGraph.of(size, peers);
    int groups = Radices.smoothPart(size, peers + 1);
    GroupRounds split =
        new BaseGraph(SimpleBaseGraph.of(size / groups, peers), new HyperHypercube(groups, peers));
    return simple.count() < split.count() ? simple : split;
  }

  @Override
  public int size() {
    return group.size() * across.size();
  }

  @Override
  public int count() {
    return group.count() + across.count();
  }

  @Override
  public MixingRow row(int member, int round) {
    int place = member % group.size();
    return round < group.count()
        ? group.row(place, round).placed(member - place, 1)
        : across.row(member / group.size(), round - group.count()).placed(place, group.size());
  }
}
