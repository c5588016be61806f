package dev.starling.ops.bench.comparison;

/** One implementation of the workload in a {@link Comparison}. Used by one thread. */
public interface Contender extends AutoCloseable {

  /** Name of the contender under test. */
  String STARLING = "starling";

  /** Returns a short label, such as {@code bare loop}. */
  String name();

  /**
   * Runs the workload for about {@code seconds}.
   *
   * @return the measurement, in the comparison's unit
   */
  double measure(double seconds);

  /** Returns a one-line remark on the last measurement, or an empty string. */
  default String note() {
    return "";
  }

  @Override
  default void close() {}
}
