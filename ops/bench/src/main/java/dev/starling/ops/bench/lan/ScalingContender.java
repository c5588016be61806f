package dev.starling.ops.bench.lan;

import dev.starling.ops.bench.comparison.Amount;
import dev.starling.ops.bench.comparison.Contender;
import dev.starling.sim.trial.SpeedUp;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;

/** Converts a trainer's test loss into a speed-up, with one seed per round. Used by one thread. */
final class ScalingContender extends Contender {
  private final Trainer trainer;
  private final IntFunction<SpeedUp> baselineBySeed;
  private final List<String> notes = new ArrayList<>();

  /** A way to train a {@link ScalingWorkload}. None of its processes outlives a run. */
  @FunctionalInterface
  interface Trainer extends AutoCloseable {
    /** Trains a new model with a whole learning-rate schedule, and returns its test loss. */
    double loss(int seed, double seconds);

    /** Returns the tuned hyperparameters, or an empty string. */
    default String note() {
      return "";
    }

    @Override
    default void close() {}
  }

  ScalingContender(String name, Trainer trainer, IntFunction<SpeedUp> baselineBySeed) {
    super(name);
    this.trainer = own(trainer);
    this.baselineBySeed = baselineBySeed;
  }

  @Override
  public double measure(double seconds) {
    int seed = notes.size() + 1;
    double loss = trainer.loss(seed, seconds);
    double speedUp = baselineBySeed.apply(seed).at(loss);
    notes.add(
        String.format(
            Locale.ROOT,
            "seed %d: loss %.4f in %s s, for which one learner needs %s s",
            seed,
            loss,
            Amount.text(seconds),
            Amount.text(speedUp * seconds)));
    return speedUp;
  }

  @Override
  public String note() {
    return String.join("; ", notes) + (trainer.note().isEmpty() ? "" : "; " + trainer.note());
  }
}
