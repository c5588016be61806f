package dev.starling.learning.clock;

import org.junit.jupiter.api.Tag;

/** Runs the tests of {@link ClockChaosTest} over all seeds. */
@Tag("system")
class LongClockChaosTest extends ClockChaosTest {
  @Override
  int schedules() {
    return SCHEDULES;
  }
}
