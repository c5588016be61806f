package dev.starling.learning.async;

import org.junit.jupiter.api.Tag;

/** Runs the tests of {@link AsyncChaosTest} over all seeds. */
@Tag("long")
class LongAsyncChaosTest extends AsyncChaosTest {
  @Override
  int schedules() {
    return SCHEDULES;
  }
}
