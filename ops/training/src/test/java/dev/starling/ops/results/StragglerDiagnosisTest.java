package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.metrics.MetricsColumn;
import dev.starling.metrics.MetricsRow;
import dev.starling.model.Criterion;
import dev.starling.run.RunDescription.Limits;
import dev.starling.run.ScoreTarget;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StragglerDiagnosisTest {
  private static final Limits PER_LEARNER = Limits.of(1000, 20);
  private static final List<MetricsRow> SPOILED = List.of(row(100, 0.6), row(500, 1), row(600, 1));

  @Test
  void shouldDiagnoseARunThatEndsBeforeTheStragglerHasFinished() {
    assertThat(StragglerDiagnosis.of(SPOILED, PER_LEARNER, false).orElseThrow().toString())
        .contains("only 100 of 1,000 updates", "--seconds");
  }

  @Test
  void shouldSeeARiseThatPrecedesTheFirstEvaluationAfterALearnerHasFinished() {
    List<MetricsRow> rows =
        List.of(row(90, 900, 0.6), row(110, 0.94), row(900, 0.87), row(1000, 0.87));
    assertThat(StragglerDiagnosis.of(rows, PER_LEARNER, false)).isPresent();
  }

  @Test
  void shouldIgnoreARunInWhichNoLearnerHasFinished() {
    assertThat(StragglerDiagnosis.of(SPOILED, Limits.of(2000, 20), false)).isEmpty();
  }

  @Test
  void shouldSuggestPacingUnderDpSgd() {
    assertThat(StragglerDiagnosis.of(SPOILED, PER_LEARNER, true).orElseThrow().toString())
        .contains("--update-rate")
        .doesNotContain("--seconds");
  }

  @Test
  void shouldIgnoreARiseThatOnlyTheWholeValidationSetShows() {
    List<MetricsRow> rows = List.of(row(100, 0.6), row(900, 0.6), row(1000, 0.8));
    assertThat(StragglerDiagnosis.of(rows, PER_LEARNER, false)).isEmpty();
  }

  @Test
  void shouldNotBlameALearnerThatIsOnlyALittleBehind() {
    List<MetricsRow> rows = List.of(row(750, 0.6), row(900, 1), row(1000, 1));
    assertThat(StragglerDiagnosis.of(rows, PER_LEARNER, false)).isEmpty();
  }

  @Test
  void shouldIgnoreRunsWhoseLearnersStopTogether() {
    assertThat(StragglerDiagnosis.of(SPOILED, Limits.of(0, 20), false)).isEmpty();
    assertThat(
            StragglerDiagnosis.of(
                SPOILED,
                new Limits(1000, 0, ScoreTarget.NONE, 0, true, false, Criterion.LOSS),
                false))
        .isEmpty();
  }

  /** Returns a row of two learners, of which the faster has made 1,000 updates. */
  private static MetricsRow row(int slowestUpdates, double loss) {
    return row(slowestUpdates, 1000, loss);
  }

  private static MetricsRow row(int slowestUpdates, int fastestUpdates, double loss) {
    return new MetricsRow(
        Map.of(
            MetricsColumn.SECONDS, slowestUpdates / 100.0,
            MetricsColumn.UPDATES_MIN, slowestUpdates,
            MetricsColumn.UPDATES_MEAN, (slowestUpdates + fastestUpdates) / 2.0,
            MetricsColumn.UPDATES_MAX, fastestUpdates,
            MetricsColumn.LOSS_MIN, loss,
            MetricsColumn.LOSS_MEDIAN, loss,
            MetricsColumn.LOSS_MAX, loss));
  }
}
