package dev.starling.topology;

import dev.starling.random.RandomStream;

/**
 * EquiDyn: at most one neighbour per round, resampled for each round from the shared seed. Source:
 * EquiTopo (arXiv 2210.07881): W = (1 − η)·I + η·A(u) with the A(u) of {@link EquiGraphs}, so a
 * neighbour has weight η·(n−1)/n.
 *
 * <p>In OD-EquiDyn (directed), i reads i + u. OU-EquiDyn (undirected) is a matching: see {@link
 * EquiDynDraw#partner}. In expectation a round multiplies the squared consensus distance by (1−η)²
 * + η²·(1 − 2/n) for OD and by about ½ for OU; consensus is never exact.
 */
final class EquiDynRounds implements MixingRounds {
  /** The η used in the paper's plots. */
  static final double ETA = 0.5;

  private final int size;
  private final boolean isPaired;
  private final int[] offsets;
  private final double weight;
  private final long seed;

  /**
   * @param isPaired true for OU-EquiDyn
   * @param eta η, in (0, 1)
   * @param offsets the candidates for u; if empty, all of 1 to n − 1
   */
  EquiDynRounds(int size, boolean isPaired, double eta, long seed, int... offsets) {
    this.size = size;
    this.isPaired = isPaired;
    this.offsets = offsets.clone();
    this.weight = eta * (size - 1) / size;
    this.seed = seed;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public MixingRow row(int learner, long round) {
    return size == 1 ? MixingRow.alone() : row(learner, draw(round));
  }

  @Override
  public int[] readers(int learner, long round) {
    return isPaired || size == 1
        ? row(learner, round).neighbours()
        : new int[] {(int) ((learner + (long) size - draw(round).offset()) % size)};
  }

  @Override
  public boolean isSymmetric() {
    return isPaired || size <= 2;
  }

  @Override
  public boolean keepsMean() {
    return true;
  }

  @Override
  public boolean isExact() {
    return size == 1;
  }

  /** Returns the row of {@code learner} for the given sample. */
  MixingRow row(int learner, EquiDynDraw draw) {
    int other =
        isPaired ? draw.partner(learner, size) : (int) ((learner + (long) draw.offset()) % size);
    return other < 0 ? MixingRow.alone() : MixingRow.equal(weight, other);
  }

  private EquiDynDraw draw(long round) {
    RandomStream random = RandomStream.named(seed, "equi-dyn", round);
    int offset =
        offsets.length == 0
            ? 1 + random.nextInt(size - 1)
            : offsets[random.nextInt(offsets.length)];
    return new EquiDynDraw(offset, random.nextInt(size));
  }
}
