package dev.starling.ops.bench.comparison;

import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;

/** A contender that needs no state of its own. */
public final class SimpleContender extends Contender {
  private final DoubleUnaryOperator measurement;
  private final Supplier<String> remark;

  /**
   * @param measurement takes the seconds to run, and returns the figure
   * @param remark on the last measurement
   * @param resources closed with the contender
   */
  public SimpleContender(
      String name,
      DoubleUnaryOperator measurement,
      Supplier<String> remark,
      AutoCloseable resources) {
    super(name);
    this.measurement = measurement;
    this.remark = remark;
    own(resources);
  }

  @Override
  public double measure(double seconds) {
    return measurement.applyAsDouble(seconds);
  }

  @Override
  public String note() {
    return remark.get();
  }
}
