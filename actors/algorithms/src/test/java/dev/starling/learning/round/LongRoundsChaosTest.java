package dev.starling.learning.round;

import org.junit.jupiter.api.Tag;

/** Runs the tests of {@link RoundsChaosTest} over all seeds. */
@Tag("long")
class LongRoundsChaosTest extends RoundsChaosTest {
  @Override
  int schedules() {
    return SCHEDULES;
  }
}
