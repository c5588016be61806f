package dev.starling.topology;

import java.util.ArrayList;
import java.util.List;

/**
 * Exact averaging for any n with at most k neighbours each, in at most 2·log_(k+1)(n) + 2 rounds.
 * Source: Simple Base-(k+1) Graph (arXiv 2305.11420).
 *
 * <p>Written in base k + 1, n = a₁·(k+1)^p₁ + … + a_L·(k+1)^p_L cuts the members into parts V₁ …
 * V_L, and V_l into a_l blocks of (k+1)^p_l. First every part averages alone. Then, in round j,
 * each member of the later parts links with one member of every block of V_j, so that every block
 * of V_j holds the mean of all that are left; at last the blocks average alone. Who is left over in
 * V_j meanwhile forms cliques of up to k + 1, which changes no mean. Digits come from whole
 * numbers: the authors' program takes logarithms, which err at n = 244, k = 2.
 */
final class SimpleBaseGraph implements GroupRounds {
  private final int size;
  private final List<BasePart> parts = new ArrayList<>();

  /**
   * @param size no product of factors up to k + 1, for which {@link HyperHypercube} is the answer
   * @param peers k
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

  /** The rounds for any number of members. */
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

  /** Rounds after which the largest part, and so every part, holds its own mean. */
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

  /** The member of a later part that takes {@code member} of {@code part}. */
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
