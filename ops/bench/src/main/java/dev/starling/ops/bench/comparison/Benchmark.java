package dev.starling.ops.bench.comparison;

import java.util.List;
import java.util.Optional;

/** A benchmark of {@code starling bench}. Stateless. */
public interface Benchmark {

  /** Returns the name used on the command line. */
  String name();

  /** Returns a one-line description. */
  String title();

  /** Returns whether {@code starling bench} without a name includes this benchmark. */
  default boolean runsByDefault() {
    return true;
  }

  /** Throws an exception with a one-line message if this machine cannot run the benchmark. */
  default void requireEnvironment() {}

  /** Returns the pace for the user's {@code --rounds} and {@code --seconds}, where given. */
  default Pace pace(Optional<Integer> rounds, Optional<Double> seconds) {
    return Pace.of(rounds.orElse(5), seconds.orElse(1.0));
  }

  /** Returns one line that says how the figures were taken. */
  default String describe(Pace pace) {
    return "median (min to max) of %d interleaved rounds of %s s"
        .formatted(pace.rounds(), Amount.text(pace.seconds()));
  }

  /** Returns the benchmark's cases without starting their contenders. */
  List<Comparison> comparisons(Pace pace);
}
