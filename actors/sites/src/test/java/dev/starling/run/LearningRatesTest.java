package dev.starling.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.Scale;
import dev.starling.data.SparseRows;
import dev.starling.data.Target;
import dev.starling.federation.SitePrivacy;
import dev.starling.federation.SiteRequest;
import dev.starling.policy.SitePolicy;
import dev.starling.privacy.PrivacyLedger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LearningRatesTest {
  private static final float[] TARGETS = {0, 1};
  private static final DataSet DENSE = new DataSet("rows", 1, 0, new float[] {1, 2}, TARGETS);
  private static final DataSet SPARSE =
      new DataSet(
          "rows",
          0,
          new SparseRows(1, new int[] {0, 1, 2}, new int[] {0, 0}, new float[] {1, 2}),
          TARGETS);

  @TempDir private Path folder;

  private double baselineRate(DataSet rows, PrivacySettings privacy) {
    RunDescription run =
        SiteRequest.of(
                "id",
                Map.of(),
                List.of(
                    new SiteRequest.Participant("a", "", 2),
                    new SiteRequest.Participant("b", "", 2)))
            .describe(
                Map.of(
                    "run.model",
                    "linear",
                    "algorithm.name",
                    "anchored-gossip",
                    "steps.optimizer",
                    "sgd",
                    "steps.size",
                    "3"))
            .withPrivacy(privacy);
    DataSchema schema = DataSchema.ofNumbers("x", 1, Scale.NONE, Target.ofNumber("y", Scale.NONE));
    Optional<PrivacyPlans> plans =
        new SitePrivacy(
                SitePolicy.parse("privacy.public = [rows]"),
                new PrivacyLedger(folder.resolve("ledger"), () -> 0),
                run)
            .plan(rows.size());
    RunAssembly assembly =
        RunAssembly.ofSite(
            run,
            new DataSplit(rows, rows, rows, schema),
            List.of(),
            Optional.empty(),
            task -> task,
            plans);
    return LearningRates.ofBaselines(assembly).schedule().initialRate();
  }

  @Test
  void shouldDependOnTheDensityOfTheRowsOnlyWithoutDifferentialPrivacy() {
    PrivacySettings dpSgd = new PrivacySettings(1, 1e-5, 1, 1, 0);

    assertThat(baselineRate(SPARSE, PrivacySettings.OFF))
        .isGreaterThan(baselineRate(DENSE, PrivacySettings.OFF));
    assertThat(baselineRate(SPARSE, dpSgd)).isEqualTo(baselineRate(DENSE, dpSgd));
  }
}
