package dev.starling.ops.bench.simulation;

import dev.starling.data.DataSet;
import dev.starling.learning.settings.VersionSettings;
import dev.starling.ops.bench.comparison.LoopContender;
import java.util.SplittableRandom;

/**
 * Upper bound for training in virtual time: a random learner takes a logistic-regression SGD step
 * on one sample, then its model and version vector are mixed into another learner's. Has no clocks,
 * event ordering, protocol or counters, and checks the model once for finite values.
 */
final class BareLearners extends LoopContender {
  private static final int PUSHES_PER_CALL = 10_000;

  private static final float STEP_SIZE = 0.1f;

  private final int learners;
  private final int width;
  private final int weights;
  private final int origins;
  private final boolean learns;
  private final float[] features;
  private final DataSet data;
  private final float[] models;
  private final long[] versions;

  /** SplitMix64, the generator that Starling's side uses too. */
  private final SplittableRandom random = new SplittableRandom(1);

  private int insane;

  BareLearners(int learners, DataSet data, boolean learns) {
    super(BARE);
    this.learners = learners;
    this.data = data;
    this.learns = learns;
    width = data.features();
    weights = width + 1;
    origins =
        learners <= VersionSettings.DEFAULT_FULL_UP_TO ? learners : VersionSettings.DEFAULT_TRACKED;
    features = data.featureArray();
    models = new float[learners * weights];
    versions = new long[learners * origins];
  }

  @Override
  protected double runBatch() {
    for (int i = 0; i < PUSHES_PER_CALL; i++) {
      long bits = random.nextLong();
      int source = (int) (((bits >>> 32) * learners) >>> 32);
      int target = (int) (((bits & 0xFFFFFFFFL) * learners) >>> 32);
      if (learns) {
        step(source, (int) (random.nextLong() >>> 33) % data.size());
        versions[source * origins + source % origins]++;
      }
      mix(source * weights, target * weights);
      raise(source * origins, target * origins);
    }
    if (insane > 0) {
      throw new IllegalStateException(insane + " models diverged");
    }
    return PUSHES_PER_CALL;
  }

  private void step(int learner, int row) {
    int model = learner * weights;
    int sample = row * width;
    float z = models[model + width];
    for (int j = 0; j < width; j++) {
      z += models[model + j] * features[sample + j];
    }
    float delta = (float) (1 / (1 + StrictMath.exp(-z))) - data.target(row);
    for (int j = 0; j < width; j++) {
      models[model + j] -= STEP_SIZE * delta * features[sample + j];
    }
    models[model + width] -= STEP_SIZE * delta;
  }

  private void mix(int source, int target) {
    float sum = 0;
    for (int j = 0; j < weights; j++) {
      sum += Math.abs(models[source + j]);
    }
    insane += sum < Float.MAX_VALUE ? 0 : 1;
    for (int j = 0; j < weights; j++) {
      models[target + j] = 0.5f * (models[target + j] + models[source + j]);
    }
  }

  private void raise(int source, int target) {
    for (int k = 0; k < origins; k++) {
      versions[target + k] = Math.max(versions[target + k], versions[source + k]);
    }
  }
}
