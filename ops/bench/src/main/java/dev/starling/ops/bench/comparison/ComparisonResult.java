package dev.starling.ops.bench.comparison;

import java.util.List;

/**
 * The result of a comparison.
 *
 * @param benchmark name of the benchmark
 * @param comparison the case that was measured
 * @param lines one per contender, Starling's first
 */
public record ComparisonResult(String benchmark, Comparison comparison, List<Line> lines) {

  /**
   * One contender's result.
   *
   * @param figure the measurements, in the comparison's unit
   * @param ratio Starling's measurement divided by this contender's, per round; 1 for Starling
   *     itself
   * @param note remark on the last round; may be empty
   */
  public record Line(String contender, Samples figure, Samples ratio, String note) {}

  public ComparisonResult {
    lines = List.copyOf(lines);
  }
}
