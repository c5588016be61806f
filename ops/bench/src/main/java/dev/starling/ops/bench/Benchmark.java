package dev.starling.ops.bench;

import java.util.List;

/** A benchmark of {@code starling bench}. Stateless. */
interface Benchmark {

  /** Returns the name used on the command line. */
  String name();

  /** Returns a one-line description. */
  String title();

  /** Returns the benchmark's cases without starting their contenders. */
  List<Comparison> comparisons(Pace pace);
}
