package dev.starling.learning.exchange;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;

/** Runs the tests of {@link MachineExchangeTest} over all seeds. */
@Tag("long")
class LongMachineExchangeTest extends MachineExchangeTest {
  /** Covers every pair of a model size and a precision. */
  @Override
  LongStream seeds() {
    return LongStream.range(0, 24);
  }
}
