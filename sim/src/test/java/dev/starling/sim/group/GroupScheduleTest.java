package dev.starling.sim.group;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Random schedules of crashes, restarts, splits, delays and lost messages over the production code
 * of a group; {@link ScheduleRun} has the properties. A seed that fails is printed; {@code
 * -Dstarling.fuzz.seed=SEED} runs it alone, and {@code -Dstarling.fuzz.schedules=NUMBER} runs more.
 */
class GroupScheduleTest {
  private static final int SCHEDULES = Integer.getInteger("starling.fuzz.schedules", 1_000);
  private static final Long ONLY = Long.getLong("starling.fuzz.seed");
  private static final Logger LOG = (Logger) LoggerFactory.getLogger("dev.starling.group");

  /** One in so many schedules is run twice. */
  private static final int REPEATED = 50;

  @BeforeAll
  static void hideWarningsOfInjectedFaults() {
    LOG.setLevel(Level.ERROR);
  }

  @AfterAll
  static void showWarnings() {
    LOG.setLevel(null);
  }

  @Test
  @Tag("compute")
  void shouldKeepItsPromisesUnderAnySchedule() {
    checkSchedules(SCHEDULES / 10);
  }

  @Test
  @Tag("long")
  void shouldKeepItsPromisesInALongRun() {
    checkSchedules(SCHEDULES);
  }

  /** In this schedule, a member once took the age of a checkpoint whose model it had not copied. */
  @Test
  void shouldKeepItsPromisesWhenTwoCheckpointsArriveDuringAConsensus() {
    check(GroupSchedule.of(1_295));
  }

  /** In this schedule, diverged members once held a mean and refused to pass it on. */
  @Test
  void shouldKeepItsPromisesWhenDivergedMembersTakeTheMeanOfAnotherCheckpoint() {
    check(821);
  }

  /** In this schedule, the drift correction once made the last trainer's model oscillate. */
  @Test
  void shouldKeepItsPromisesWhenOneMemberTrainsAmongFinishedOnesOfEqualWeight() {
    check(859);
  }

  private static void checkSchedules(int schedules) {
    if (ONLY != null) {
      check(ONLY);
      return;
    }
    int pairs = 0;
    int newcomers = 0;
    int catchUps = 0;
    int lateRestarts = 0;
    int jumps = 0;
    for (long seed = 1; seed <= schedules; seed++) {
      ScheduleRun.Outcome outcome = check(seed);
      pairs += outcome.pairs();
      newcomers += outcome.newcomers();
      catchUps += outcome.catchUps();
      lateRestarts += outcome.lateRestarts();
      jumps += outcome.jumps();
      if (seed % REPEATED == 0) {
        assertThat(check(seed)).as("the repetition of schedule %d", seed).isEqualTo(outcome);
      }
    }
    // The conditions of the properties must not exclude most of the cases.
    assertThat(pairs).isGreaterThan(schedules);
    assertThat(newcomers).isGreaterThan(schedules / 5);
    assertThat(catchUps).isGreaterThan(schedules / 5);
    assertThat(lateRestarts).isGreaterThan(schedules / 50);
    assertThat(jumps).isGreaterThan(schedules / 10);
  }

  private static ScheduleRun.Outcome check(long seed) {
    return check(GroupSchedule.of(seed).withRareFaults());
  }

  private static ScheduleRun.Outcome check(GroupSchedule schedule) {
    long seed = schedule.seed();
    try {
      return ScheduleRun.check(schedule);
    } catch (RuntimeException | AssertionError fault) {
      throw new AssertionError(
          "schedule %d failed: %s%nto run it alone: -Dtest=GroupScheduleTest -Dstarling.fuzz.seed=%d%n%s"
              .formatted(seed, fault, seed, schedule),
          fault);
    }
  }
}
