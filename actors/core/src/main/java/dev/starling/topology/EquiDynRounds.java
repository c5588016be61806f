package dev.starling.topology;

import dev.starling.random.RandomStream;

/**
 * At most one neighbour a round, drawn anew for each round by the seed, the same draw for all
 * learners. Source: EquiTopo (arXiv 2210.07881): W = (1 − η)·I + η·A(u) with the A(u) of {@link
 * EquiStaticGraphs}, so that a neighbour weighs η·(n−1)/n.
 *
 * <p>OD-EquiDyn, one way: i reads i + u. OU-EquiDyn, in pairs: see {@link EquiDynDraw#partner}. A
 * round shrinks the squared spread to (1−η)² + η²·(1 − 2/n) of it on average one way, and to about
 * a half in pairs; never to nothing.
 */
final class EquiDynRounds implements MixingRounds {
  /** η of the authors' plots. */
  static final double ETA = 0.5;

  private final int size;
  private final boolean isPaired;
  private final int[] offsets;
  private final double weight;
  private final long seed;

  /**
   * @param isPaired OU-EquiDyn
   * @param eta η, in (0, 1)
   * @param offsets u is one of these; any from 1 to n − 1 where there are none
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

  /** Whom {@code learner} reads when this was drawn. */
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
