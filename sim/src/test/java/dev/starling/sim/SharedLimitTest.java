package dev.starling.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.learning.message.LearnerCounter;
import dev.starling.rundir.LearnerRow;
import dev.starling.summary.RunEnd;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs under {@code run.updates = auto}, with the default seed 7. */
@Tag("compute")
class SharedLimitTest {
  private static final String RUN =
      "algorithm.name=anchored-gossip data.source=synthetic:linear run.model=linear data.split=iid ";
  private static final long LIMIT = 2000;

  @ParameterizedTest
  @ValueSource(ints = {2, 16})
  @Tag("long")
  void shouldEndOnTimeWithOtherNumbersOfLearners(int learners) {
    shouldEndJustAfterTheLearnersTogetherHaveMadeTheUpdates(learners);
  }

  @ParameterizedTest
  @ValueSource(ints = 3)
  void shouldEndJustAfterTheLearnersTogetherHaveMadeTheUpdates(int learners) {
    VirtualOutcome outcome = Configured.run(RUN + "run.learners=" + learners);

    assertFinished(outcome);
    assertThat(total(outcome)).isBetween(learners * LIMIT, learners * (LIMIT + 10));
  }

  @Test
  void shouldLetASlowLearnerMakeFewerUpdatesUnlessANumberIsGiven() {
    String uneven = RUN + "run.learners=4 clock.speeds=[0.25,1,1,1] clock.lead=0";
    VirtualOutcome shared = Configured.run(uneven);
    VirtualOutcome each = Configured.run(uneven + " run.updates=" + LIMIT);

    assertFinished(shared);
    assertThat(total(shared)).isBetween(4 * LIMIT, 4 * (LIMIT + 10));
    // The slow learner's share is 0.25/3.25 of 8,000 updates, or 615.
    assertThat(shared.learners().get(0).updates()).isBetween(580L, 650L);
    assertThat(each.learners()).allMatch(learner -> learner.updates() == LIMIT);
    assertThat(shared.seconds()).isLessThan(each.seconds() / 3);
  }

  @Test
  void shouldExceedTheLimitOnlyByTheDelayOfTheVersions() {
    // A step takes 1 ms, so versions arrive 100 steps late.
    VirtualOutcome outcome =
        Configured.run(
            RUN
                + "run.learners=4 clock.speeds=[0.25,1,1,1] clock.lead=0 network.latency=fixed:0.1");

    assertFinished(outcome);
    assertThat(total(outcome)).isBetween(4 * LIMIT, 4 * (LIMIT + 100));
  }

  @ParameterizedTest
  @ValueSource(strings = {"leave", "crash"})
  void shouldMakeUpForALearnerThatIsGone(String event) {
    VirtualOutcome outcome =
        Configured.run(RUN + "run.learners=4 churn.events=0.5s\t" + event + "\t3");

    assertFinished(outcome);
    assertThat(outcome.learners()).hasSize(3).allMatch(learner -> learner.updates() > 2400);
    assertThat(total(outcome)).isBetween(4 * LIMIT, 4 * (LIMIT + 10));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0s", "200ms"})
  void shouldEndOnTimeThoughHalfOfTheLearnersRestart(String checkpoint) {
    VirtualOutcome outcome =
        Configured.run(
            RUN
                + "run.learners=8 run.seconds=100 measuring.evaluation=50ms"
                + " churn.events=1s\tcrash\t4-7;1.2s\tjoin\t4-7 churn.checkpoint="
                + checkpoint);

    assertFinished(outcome);
    assertThat(total(outcome)).isBetween(8 * LIMIT - 40, 8 * (LIMIT + 50));
  }

  @Test
  void shouldStopAtItsOwnCountWhenALearnerHearsNobody() {
    VirtualOutcome outcome = Configured.run(RUN + "run.learners=3 network.latency=fixed:100");

    assertFinished(outcome);
    assertThat(outcome.learners()).allMatch(learner -> learner.updates() == LIMIT);
  }

  @Test
  void shouldEstimateTheTotalFromASampleOfOrigins() {
    VirtualOutcome outcome =
        Configured.run(RUN + "run.learners=24 versions.full-up-to=8 versions.tracked=8");

    assertFinished(outcome);
    assertThat(total(outcome)).isBetween(24 * (LIMIT - 10), 24 * (LIMIT + 10));
  }

  private static void assertFinished(VirtualOutcome outcome) {
    assertThat(outcome.measured().end()).isEqualTo(RunEnd.UPDATES);
    assertThat(LearnerRow.of(outcome.measured(), null))
        .allMatch(row -> row.state().equals("finished"));
  }

  private static long total(VirtualOutcome outcome) {
    return outcome.counters().get(LearnerCounter.UPDATES);
  }
}
