package dev.starling.topology;

/**
 * The k-peer hyper-hypercube graph (arXiv 2305.11420): exact averaging in cliques of at most k + 1,
 * for n = f₁ · … · f_L with all factors from 2 to k + 1. A member's digits in the mixed radix f₁,
 * …, f_L are its coordinates in an L-dimensional cube. In round l, members that differ only in
 * digit l average with w = 1/f_l. With k = 1 this is the one-peer hypercube.
 */
final class HyperHypercube implements GroupRounds {
  private final int size;
  private final int[] factors;

  /** The stride of digit l: f₁ · … · f_(l−1). */
  private final int[] steps;

  /**
   * @param peers the maximum degree k
   * @throws IllegalArgumentException if n has a prime factor above k + 1
   */
  HyperHypercube(int size, int peers) {
    if (!Radices.canFactor(size, peers + 1)) {
      throw new IllegalArgumentException(size + " is no product of factors up to " + (peers + 1));
    }
    this.size = size;
    factors = Radices.of(size, peers + 1);
    steps = new int[factors.length];
    for (int round = 0, step = 1; round < steps.length; step *= factors[round++]) {
      steps[round] = step;
    }
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public int count() {
    return factors.length;
  }

  @Override
  public MixingRow row(int member, int round) {
    int step = steps[round];
    int factor = factors[round];
    int digit = member / step % factor;
    int[] others = new int[factor - 1];
    for (int index = 0; index < others.length; index++) {
      int other = index < digit ? index : index + 1;
      others[index] = member + (other - digit) * step;
    }
    return MixingRow.equal(1.0 / factor, others);
  }
}
