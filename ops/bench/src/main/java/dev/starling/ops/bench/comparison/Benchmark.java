package dev.starling.ops.bench.comparison;

import java.util.List;
import java.util.Optional;

/** A benchmark of {@code starling bench}. Stateless. */
public abstract class Benchmark {
  private static final Pace DEFAULT_PACE = new Pace(5, 2, 1, false);

  private final String name;
  private final String title;
  private final Pace pace;

  /**
   * @param name the name on the command line
   * @param title a one-line description
   */
  protected Benchmark(String name, String title) {
    this(name, title, DEFAULT_PACE);
  }

  /** Creates a benchmark that is slow or needs root, has its own pace, and runs only if named. */
  protected Benchmark(String name, String title, Pace pace) {
    this.name = name;
    this.title = title;
    this.pace = pace;
  }

  public final String name() {
    return name;
  }

  public final String title() {
    return title;
  }

  /** Returns whether {@code starling bench} without a name includes this benchmark. */
  public final boolean runsByDefault() {
    return pace.equals(DEFAULT_PACE);
  }

  /** Throws an exception with a one-line message if this machine cannot run the benchmark. */
  public void requireEnvironment() {}

  /** Returns the pace for the user's {@code --rounds} and {@code --seconds}, where given. */
  public final Pace pace(Optional<Integer> rounds, Optional<Double> seconds) {
    return new Pace(
        rounds.orElse(pace.rounds()), pace.warmups(), seconds.orElse(pace.seconds()), false);
  }

  /** Returns one line that says how the figures were taken. */
  public String describe(Pace pace) {
    return "median (min to max) of %d interleaved rounds of %s s"
        .formatted(pace.rounds(), Amount.text(pace.seconds()));
  }

  /** Returns the benchmark's cases without starting their contenders. */
  public abstract List<Comparison> comparisons(Pace pace);
}
