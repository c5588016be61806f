package dev.starling.ops.bench.lan;

import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.lan.LanTrainer.Cost;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * Measures a {@link LanTrainer} with one seed per round. All rounds run at the first call, and the
 * trainer is then closed, because idle Starling nodes would take CPU time from PyTorch.
 */
final class LanContender extends Contender {
  private final Supplier<LanTrainer> trainers;
  private final Figure figure;
  private final int rounds;
  private final List<Double> figures = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private int round;

  /** The quantity that a round yields. */
  enum Figure {
    /** The time to the target accuracy. */
    SECONDS,
    /** That time with a straggler, divided by the time without one. */
    SLOWDOWN
  }

  /**
   * Creates a contender.
   *
   * @param shared closed with this contender, after all contenders have been measured
   */
  LanContender(
      String name, Supplier<LanTrainer> trainers, Figure figure, int rounds, AutoCloseable shared) {
    super(name);
    this.trainers = trainers;
    this.figure = figure;
    this.rounds = rounds;
    own(shared);
  }

  /** Returns the next seed's figure; {@code seconds} is the time limit of a run. */
  @Override
  public double measure(double seconds) {
    if (figures.isEmpty()) {
      try (LanTrainer trainer = trainers.get()) {
        for (int seed = 1; seed <= rounds; seed++) {
          figures.add(
              figure == Figure.SECONDS
                  ? time(trainer, seed, seconds)
                  : slowdown(trainer, seed, seconds));
        }
      }
    }
    return figures.get(round++);
  }

  private double time(LanTrainer trainer, int seed, double limitSeconds) {
    Cost cost = trainer.costToTarget(seed, false, limitSeconds);
    notes.add("seed " + seed + ": " + text(cost, limitSeconds));
    return cost.seconds();
  }

  private double slowdown(LanTrainer trainer, int seed, double limitSeconds) {
    Cost even = trainer.costToTarget(seed, false, limitSeconds);
    Cost slowed = trainer.costToTarget(seed, true, limitSeconds);
    notes.add(
        "seed %d: %s, then %s"
            .formatted(seed, text(even, limitSeconds), text(slowed, limitSeconds)));
    return slowed.seconds() / even.seconds();
  }

  /** Formats a cost as {@code ops/bench/figures} parses it. */
  private static String text(Cost cost, double limitSeconds) {
    return String.format(
        Locale.ROOT,
        "%s%.2f s and %.1f MB",
        cost.seconds() >= limitSeconds ? "more than " : "",
        cost.seconds(),
        cost.sentBytes() / 1e6);
  }

  @Override
  public String note() {
    return String.join("; ", notes);
  }
}
