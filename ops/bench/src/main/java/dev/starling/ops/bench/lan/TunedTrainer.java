package dev.starling.ops.bench.lan;

import java.util.Locale;

/**
 * Tunes a trainer before its first run, and in runs of that length, because the best
 * hyperparameters depend on the machine's speed. Used by one thread.
 */
final class TunedTrainer implements ScalingContender.Trainer {
  /** No measured round has this seed. */
  private static final int TUNING_SEED = 0;

  private final String name;
  private final Tuning start;
  private final Runs runs;
  private Tuning tuned;

  /** Trains a new model per call. */
  @FunctionalInterface
  interface Runs extends AutoCloseable {
    /** Returns the test loss; NaN if the run diverged. */
    double train(Tuning tuning, int seed, double seconds);

    @Override
    default void close() {}
  }

  TunedTrainer(String name, Tuning start, Runs runs) {
    this.name = name;
    this.start = start;
    this.runs = runs;
  }

  String name() {
    return name;
  }

  @Override
  public double loss(int seed, double seconds) {
    if (tuned == null) {
      tuned = start.search(point -> trial(point, seconds));
    }
    return runs.train(tuned, seed, seconds);
  }

  private double trial(Tuning point, double seconds) {
    double loss = runs.train(point, TUNING_SEED, seconds);
    System.err.printf(Locale.ROOT, "tuning %s: loss %.4f at %s%n", name, loss, point.text());
    return loss;
  }

  @Override
  public String note() {
    return tuned == null ? "" : tuned.text();
  }

  @Override
  public void close() {
    runs.close();
  }
}
