package dev.starling.topology;

import java.util.ArrayList;
import java.util.List;

/**
 * The Simple Base-(k+1) Graph (arXiv 2305.11420): exact averaging for any n with maximum degree k,
 * in at most 2·log_(k+1)(n) + 2 rounds.
 *
 * <p>The base-(k+1) expansion n = a₁·(k+1)^p₁ + … + a_L·(k+1)^p_L splits the members into parts V₁
 * … V_L, and V_l into a_l blocks of (k+1)^p_l. First, every part averages internally. Then, in
 * round j, each member of the later parts links to one member of every block of V_j, so that every
 * block of V_j has the mean of all remaining members. Finally, the blocks average internally.
 * Meanwhile the unlinked members of V_j form cliques of up to k + 1, which changes no mean. The
 * digits are computed in integer arithmetic; the authors' code uses logarithms, which fail at n =
 * 244, k = 2.
 */
final class SimpleBaseGraph implements GroupRounds {
  private final int size;
  private final List<BasePart> parts = new ArrayList<>();

  /**
   * @param size must have a prime factor above k + 1; otherwise {@link HyperHypercube} applies
   * @param peers the maximum degree k
   */
  private SimpleBaseGraph(int size, int peers) {
    this.size = size;
    int blockSize = 1;
    while (blockSize <= size / (peers + 1)) {
      blockSize *= peers + 1;
    }
    for (int start = 0; start < size; blockSize /= peers + 1) {
      int blocks = (size - start) / blockSize;
      if (blocks > 0) {
        BasePart part = BasePart.of(start, blocks, blockSize, size, peers);
        parts.add(part);
        start = part.end();
      }
    }
  }

  /** Returns the schedule for any number of members. */
  static GroupRounds of(int size, int peers) {
    return Radices.canFactor(size, peers + 1)
        ? new HyperHypercube(size, peers)
        : new SimpleBaseGraph(size, peers);
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public int count() {
    return roundsAlone() + 1 + parts.get(0).block().count();
  }

  /** Returns the rounds after which the largest part, and so every part, holds its own average. */
  private int roundsAlone() {
    return parts.get(0).whole().count();
  }

  @Override
  public MixingRow row(int member, int round) {
    int own = 0;
    while (member >= parts.get(own).end()) {
      own++;
    }
    BasePart part = parts.get(own);
    int linked = round - roundsAlone();
    if (linked < 0) {
      return part.averaged(part.whole(), member, round);
    }
    if (own > linked) {
      return parts.get(linked).linksFrom(part.turn(member));
    }
    int last = parts.size() - 1;
    if (own == linked && own < last) {
      return part.isTaken(member) ? linkOf(part, member) : part.leftOver(member);
    }
    return part.averaged(part.block(), member, linked - Math.min(own + 1, last));
  }

  /**
   * Returns the row that links {@code member} of {@code part} to the later member that picks it.
   */
  private MixingRow linkOf(BasePart part, int member) {
    int turn = part.turnOfTaker(member);
    int taker = parts.size() - 1;
    while (turn >= parts.get(taker).later() + parts.get(taker).size()) {
      taker--;
    }
    BasePart later = parts.get(taker);
    return MixingRow.equal(part.linkWeight(), later.start() + turn - later.later());
  }
}
