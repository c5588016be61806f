package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.config.RunConfig;
import dev.starling.measure.LearnerScore;
import dev.starling.run.RunDescription;
import dev.starling.summary.NodeDeparture;
import dev.starling.summary.Problem;
import dev.starling.summary.RunMeasurements;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AbsenceDiagnosisTest {
  private static final NodeDeparture LOST =
      new NodeDeparture("n3", "lost", 5, 1, 1, Double.NaN, 1, 0, 0, 0, "");
  private static final NodeDeparture REPLACED =
      new NodeDeparture("n2", "lost", 2, 1, 1, 1, 1, 1, 0, 1, "");

  @Test
  void shouldNameTheAbsentLearnersAndTheNodeWithTheirData() {
    Problem problem = diagnose(3, List.of(REPLACED, LOST), "data.placement=local").orElseThrow();

    assertThat(problem.what())
        .isEqualTo(
            "learner 3 (1 of 4) was absent for the last 7.0 s of 10.0 s (70.0 % of the run), so the model may fit that partition less well");
    assertThat(problem.cause()).isEqualTo("node n3 dropped out, and no other node has those data");
  }

  @Test
  void shouldDateAnAbsenceFromTheLastMessageOfTheNode() {
    assertThat(what(2, List.of(lost(11.5, 1))))
        .startsWith("learners 2, 3 (2 of 4) were absent for the last 0.5 s of 10.0 s (5.0 %");
    assertThat(what(2, List.of(LOST, lost(11.5, 1)))).contains("for up to the last 7.0 s");
    assertThat(what(3, List.of(lost(13, 1))))
        .contains("after training had ended; no training was lost");
  }

  @Test
  void shouldClaimNoMoreThanIsKnownOfAnUndatedAbsence() {
    assertThat(what(3, List.of(lost(8, Double.NaN)))).contains("for at least the last 2.0 s");
    assertThat(what(3, List.of(lost(13, Double.NaN)))).contains("absent at the end");
    assertThat(what(3, List.of(lost(Double.NaN, Double.NaN)))).contains("absent at the end");
    assertThat(what(3, null)).contains("absent at the end");
  }

  @Test
  void shouldDateAScheduledAbsenceFromTheLastEventThatApplied() {
    String events = "churn.events=1s leave 3; 2s join 3; 6s crash 3; 7s leave 3; 15s join 3";

    assertThat(what(3, null, "run.seconds=20", "clock.kind=paced", events))
        .contains("for the last 4.0 s");
    assertThat(what(3, null, "run.seconds=20", "clock.kind=paced", "churn.events=15s join 3"))
        .contains("for the whole run, so the model lacks");
  }

  @Test
  void shouldSayThatTheRunEndedBeforeARestart() {
    assertThat(diagnose(3, List.of(LOST)).orElseThrow().cause())
        .contains("n3", "restarted elsewhere");
    assertThat(diagnose(3, null).orElseThrow().cause()).contains("restarting or moving");
  }

  @Test
  void shouldFindNoProblemIfAllLearnersHaveReturned() {
    assertThat(diagnose(4, List.of(REPLACED))).isEmpty();
  }

  @Test
  void shouldObjectToAScheduledAbsenceOnlyWithNonIidData() {
    assertThat(diagnose(3, null, "churn.events=1s leave 3", "data.split=iid")).isEmpty();
    assertThat(diagnose(3, null, "churn.events=1s leave 3").orElseThrow().cause())
        .contains("churn");
  }

  @Test
  void shouldCountALearnerWithoutAModelAsAbsentButNotADivergedOne() {
    List<LearnerScore> scores =
        List.of(
            new LearnerScore(0, 100, 0.5, Double.NaN, false),
            unscored(1, false),
            unscored(2, true));

    assertThat(AbsenceDiagnosis.absent(3, 1, scores).stream()).containsExactly(1);
  }

  @Test
  void shouldNoticeALostStageBesideASurvivingOne() {
    assertThat(AbsenceDiagnosis.absent(2, 2, List.of(unscored(0, false))).stream())
        .containsExactly(1);
  }

  private static NodeDeparture lost(double atSeconds, double detectionSeconds) {
    return new NodeDeparture(
        "n4", "lost", atSeconds, detectionSeconds, 1, Double.NaN, 1, 0, 0, 0, "");
  }

  private static String what(int present, List<NodeDeparture> departures, String... keys) {
    return diagnose(present, departures, keys).orElseThrow().what();
  }

  private static LearnerScore unscored(int learner, boolean hasDiverged) {
    return new LearnerScore(learner, 100, Double.NaN, Double.NaN, hasDiverged);
  }

  private static Optional<Problem> diagnose(
      int present, List<NodeDeparture> departures, String... keys) {
    RunDescription run =
        RunConfig.load(
                Optional.empty(),
                Stream.concat(Stream.of("run.learners=4", "data.source=digits"), Stream.of(keys))
                    .toList())
            .describe();
    return AbsenceDiagnosis.of(
        run,
        IntStream.range(0, present)
            .mapToObj(learner -> new LearnerScore(learner, 100, 0.5, 0.7, false))
            .toList(),
        new RunMeasurements.Host(
            "cluster", Map.of(), null, departures, null, null, null, null, null),
        10);
  }
}
