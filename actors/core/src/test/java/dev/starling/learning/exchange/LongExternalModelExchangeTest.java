package dev.starling.learning.exchange;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;

/** Runs the tests of {@link ExternalModelExchangeTest} over all seeds. */
@Tag("long")
class LongExternalModelExchangeTest extends ExternalModelExchangeTest {
  @Override
  LongStream seeds() {
    return LongStream.range(0, 16);
  }
}
