package dev.starling.learning.async;

import org.junit.jupiter.api.Tag;

/** Runs the tests of {@link ClockChaosTest} over all seeds. */
@Tag("system")
class LongClockChaosTest extends ClockChaosTest {
  @Override
  int schedules() {
    return SCHEDULES;
  }
}
