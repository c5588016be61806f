package dev.starling.ops.bench.simulation;

import dev.starling.ops.bench.comparison.LoopContender;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Upper bound for pushes among many learners: one of n models, drawn at random, is validated and
 * mixed into another with Starling's kernels, and their version vectors are merged. Has no clocks,
 * event ordering, protocol or counters. Models and versions have the same cache locality as
 * Starling's.
 */
final class BareModels extends LoopContender {
  private static final int PUSHES_PER_CALL = 1_000;
  private static final float WEIGHT = 0.5f;

  private final ParameterVector[] models;
  private final long[][] versions;
  private final ParameterView pushed = new ParameterView();

  /** SplitMix64, the generator that Starling's side uses too. */
  private final SplittableRandom random = new SplittableRandom(1);

  /**
   * @param parameters number of parameters per model
   * @param origins length of each learner's version vector
   */
  BareModels(String name, int learners, int parameters, int origins) {
    super(name);
    models = new ParameterVector[learners];
    Arrays.setAll(models, i -> own(ParameterVector.allocate(parameters)));
    versions = new long[learners][origins];
  }

  @Override
  protected double runBatch() {
    for (int i = 0; i < PUSHES_PER_CALL; i++) {
      long bits = random.nextLong();
      int source = (int) (((bits >>> 32) * models.length) >>> 32);
      int target = (int) (((bits & 0xFFFFFFFFL) * models.length) >>> 32);
      pushed.wrap(models[source], 0, models[source].length());
      if (!Kernels.isSane(pushed, Float.MAX_VALUE)) {
        throw new IllegalStateException("model " + source + " diverged");
      }
      Kernels.mix(models[target], 0, pushed, WEIGHT);
      raise(versions[target], versions[source]);
    }
    return PUSHES_PER_CALL;
  }

  private static void raise(long[] known, long[] received) {
    for (int k = 0; k < known.length; k++) {
      known[k] = Math.max(known[k], received[k]);
    }
  }
}
