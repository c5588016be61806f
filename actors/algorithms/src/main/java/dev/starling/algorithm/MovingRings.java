package dev.starling.algorithm;

import dev.starling.random.RandomStream;
import dev.starling.topology.MixingRounds;
import dev.starling.topology.MixingRow;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The time-varying graph of {@link Teleportation}. Models sit on one or more virtual rings. Each
 * model is held by one learner and is reassigned in every round; the new holder reads the model and
 * its ring neighbours from their previous holders.
 *
 * @param size number of learners
 * @param rings number of models on each ring, at most {@code size} in total
 */
record MovingRings(int size, List<Integer> rings, long seed) implements MixingRounds {
  private static final SharedDraws<Holding> DRAWN = new SharedDraws<>();

  MovingRings {
    rings = List.copyOf(rings);
  }

  /** Returns the ring of the model that {@code learner} holds; −1 if it holds none. */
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
    int[] holders = RandomStream.named(seed, "teleportation", round).permutation(size);
    int[] models = new int[size];
    Arrays.fill(models, -1);
    int held = rings.stream().mapToInt(Integer::intValue).sum();
    for (int model = 0; model < held; model++) {
      models[holders[model]] = model;
    }
    return new Holding(holders, models);
  }

  /** Returns the model and its ring neighbours, without duplicates. */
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
  public boolean keepsMean() {
    return true;
  }

  /**
   * @param holders learner by model index; the entries past the last model are the idle learners
   * @param models model index by learner; −1 for none
   */
  private record Holding(int[] holders, int[] models) {}
}
