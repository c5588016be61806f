package dev.starling.ops.bench.comparison;

import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/**
 * A contender that needs no state of its own.
 *
 * @param measurement takes the seconds to run, and returns the figure
 * @param remark on the last measurement
 * @param resources closed with the contender
 */
public record SimpleContender(
    String name, DoubleUnaryOperator measurement, Supplier<String> remark, AutoCloseable resources)
    implements Contender {
  /** Creates a contender without a remark. */
  public SimpleContender(String name, DoubleUnaryOperator measurement, AutoCloseable resources) {
    this(name, measurement, () -> "", resources);
  }

  @Override
  public double measure(double seconds) {
    return measurement.applyAsDouble(seconds);
  }

  @Override
  public String note() {
    return remark.get();
  }

  @Override
  public void close() {
    CloseHelper.close(resources);
  }
}
