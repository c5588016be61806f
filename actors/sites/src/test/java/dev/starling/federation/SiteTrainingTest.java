package dev.starling.federation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.baseline.LocalOnlyBaseline;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.policy.SitePolicy;
import dev.starling.run.DataPlacement;
import dev.starling.run.RunDescription;
import dev.starling.saved.ModelDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class SiteTrainingTest {
  private static final int ROWS = 50;

  private static RunDescription run(Map<String, String> keys) {
    List<SiteRequest.Participant> sites =
        List.of(
            new SiteRequest.Participant("a", "", ROWS), new SiteRequest.Participant("b", "", 0));
    return SiteRequest.of("id", Map.of(), sites).describe(keys);
  }

  /** Returns a site whose target is 3·x in units of 10. */
  private static SiteTraining site(long seed) {
    float[] features = new float[ROWS];
    float[] targets = new float[ROWS];
    for (int row = 0; row < ROWS; row++) {
      features[row] = row / 25f - 1;
      targets[row] = 3 * features[row];
    }
    DataSet rows = new DataSet("rows", 1, 0, features, targets);
    DataSchema schema =
        DataSchema.ofNumbers("x", 1, Scale.NONE, Target.ofNumber("y", new Scale(5, 10)));
    return new SiteTraining(
        run(Map.of("run.model", "linear", "steps.batch", "8")),
        ModelDescription.of("test", "linear", schema),
        rows,
        new SiteHoldOut(
            0,
            1,
            0,
            ReadingVersion.LATEST.number(),
            SiteHoldOutTest.ofSingleRows(rows, Optional.of(rows))),
        () -> seed,
        Optional.empty());
  }

  private static float[] trained(SiteTraining site) {
    return new LocalOnlyBaseline(site.assembly(new float[0]), 1).model(0, 3);
  }

  @Test
  void shouldDrawItsBatchesWithASeedThatTheSubmitterDoesNotKnow() {
    assertThat(trained(site(1))).isEqualTo(trained(site(1))).isNotEqualTo(trained(site(2)));
  }

  @Test
  void shouldTrainTheBaselineOfASlowSiteForTheMeanUpdatesOfASharedLimit() {
    RunDescription shared = run(Map.of("run.model", "tabular", "run.updates", "30"));
    RunDescription own = run(Map.of("run.model", "linear", "run.updates", "30"));
    SiteProgress slow = SiteProgress.NONE.withSteps(6);

    assertThat(SiteTraining.baselineUpdates(shared, slow.withMeanUpdates(31))).isEqualTo(30);
    assertThat(SiteTraining.baselineUpdates(shared, slow.withMeanUpdates(20))).isEqualTo(20);
    assertThat(SiteTraining.baselineUpdates(own, slow)).isEqualTo(6);
  }

  @Test
  void shouldReportTheErrorOfARegressionInTheUnitOfTheTarget() {
    SiteReport report =
        site(1).report("a", new float[0], new float[] {3, 0.5f}, () -> new float[2], 0, false);

    assertThat(report.together().rmse()).isCloseTo(5, Offset.offset(1e-4));
    assertThat(report.together().accuracy()).isNaN();
  }

  @Test
  void shouldHoldOutRowsOnlyForEarlyStoppingAndOnlyIfEnoughRemain() {
    RunDescription stopsEarly = run(Map.of("run.patience", "3"));

    SitePolicy policy = SitePolicy.parse("min-rows = 20, min-count = 5");

    assertThat(SiteTraining.validationRows(run(Map.of()), 50, policy, true)).isZero();
    assertThat(SiteTraining.validationRows(stopsEarly, 50, policy, true)).isEqualTo(10);
    assertThat(SiteTraining.validationRows(stopsEarly, 50, policy, false)).isZero();
    assertThat(SiteTraining.validationRows(stopsEarly, 50, SitePolicy.parse("min-rows = 45"), true))
        .isZero();
    assertThat(SiteTraining.validationRows(stopsEarly, 24, SitePolicy.parse("min-rows = 10"), true))
        .isZero();
  }

  @Test
  void shouldAdmitOnlyJoinersThatEverySiteAccepts() {
    SiteRequest closed =
        SiteRequest.of("id", Map.of(), List.of(new SiteRequest.Participant("a", "", 0)));
    SiteRequest open = closed.openTo(List.of(List.of("*"), List.of("d", "e"), List.of("d", "f")));

    assertThat(List.of("a", "d", "e", "f", "g").stream().filter(open::admits))
        .containsExactly("a", "d");
    assertThat(closed.admits("d")).isFalse();
    assertThat(open.withExcluded(List.of("d")).admits("d")).isFalse();
    assertThat(closed.openTo(List.of(List.of("*"), List.of("*"))).admits("g")).isTrue();
  }

  @Test
  void shouldCountASiteThatWithholdsItsRowsAsAnAverageOne() {
    assertThat(run(Map.of()).data().placement().shares())
        .containsExactly(
            new DataPlacement.Share("a", 0, 1, ROWS), new DataPlacement.Share("b", 1, 1, ROWS));
  }
}
