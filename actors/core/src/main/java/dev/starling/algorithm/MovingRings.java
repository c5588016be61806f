package dev.starling.algorithm;

import dev.starling.random.RandomStream;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A few models on one or more rings, each held by one learner, which moves to another in every
 * round: who holds it next reads it, and its neighbours on the ring, from their holders.
 *
 * @param size number of learners
 * @param rings models on each ring, at most {@code size} in all
 */
record MovingRings(int size, List<Integer> rings, long seed) implements MixingRounds {
  private static final SharedDraws<Holding> DRAWN = new SharedDraws<>();

  MovingRings {
    rings = List.copyOf(rings);
  }

  /** On which ring the model that {@code learner} holds is; −1 where it holds none. */
  int ringOf(int learner, long round) {
    int model = holding(round).models()[learner];
    return model < 0 ? -1 : ringOf(model);
  }

  private int ringOf(int model) {
    int ring = 0;
    for (int end = rings.get(0); end <= model; end += rings.get(ring)) {
      ring++;
    }
    return ring;
  }

  private Holding holding(long round) {
    return DRAWN.of(this, round, this::draw);
  }

  private Holding draw(long round) {
    int[] holders = IntStream.range(0, size).toArray();
    RandomStream.named(seed, "teleportation", round).shuffle(holders);
    int[] models = new int[size];
    Arrays.fill(models, -1);
    int held = rings.stream().mapToInt(Integer::intValue).sum();
    for (int model = 0; model < held; model++) {
      models[holders[model]] = model;
    }
    return new Holding(holders, models);
  }

  /** A model and its neighbours on its ring. */
  private int[] around(int model) {
    int ring = ringOf(model);
    int length = rings.get(ring);
    int first = rings.subList(0, ring).stream().mapToInt(Integer::intValue).sum();
    int at = model - first;
    return IntStream.of(at, (at + 1) % length, (at + length - 1) % length)
        .distinct()
        .map(each -> first + each)
        .toArray();
  }

  @Override
  public MixingRow row(int learner, long round) {
    int model = holding(round + 1).models()[learner];
    if (model < 0) {
      return MixingRow.alone();
    }
    int[] sources = around(model);
    return MixingRow.equal(1.0 / sources.length, holdersBut(learner, sources, round));
  }

  @Override
  public int[] readers(int learner, long round) {
    int model = holding(round).models()[learner];
    return model < 0 ? new int[0] : holdersBut(learner, around(model), round + 1);
  }

  private int[] holdersBut(int learner, int[] models, long round) {
    int[] holders = holding(round).holders();
    return IntStream.of(models).map(m -> holders[m]).filter(each -> each != learner).toArray();
  }

  @Override
  public boolean isSymmetric() {
    return false;
  }

  @Override
  public boolean keepsMean() {
    return true;
  }

  /**
   * @param holders by model; beyond the last model, learners that hold none
   * @param models by learner; −1 for none
   */
  private record Holding(int[] holders, int[] models) {}
}
