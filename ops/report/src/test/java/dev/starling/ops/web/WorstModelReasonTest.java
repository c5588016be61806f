package dev.starling.ops.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.measure.WorstModel;
import dev.starling.rundir.SplitTable;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorstModelReasonTest {
  private static final double[] FRESH = {1, 1, 1};
  private static final RunFacts FACTS =
      new RunFacts(
          "a-run",
          3,
          List.of(),
          0,
          false,
          0,
          new SplitTable(
              "classes:1", List.of("elm", "fir"), new int[][] {{90, 90}, {90, 90}, {180, 0}}));

  @Test
  void shouldSayWhatANewcomerUnderstands() {
    assertThat(why(new WorstModel(0, true, true, 0, 0, 600, 9, 9), FRESH)).startsWith("diverged");
    assertThat(why(found(0, 0.01, 100), FRESH))
        .startsWith("none stands out; ")
        .contains("within 2.4 points of the others", "600 samples");
    assertThat(why(found(0, 0.1, 50), FRESH))
        .isEqualTo(
            "10.0 points behind the others; slow: it has made 50 updates, and the median learner 100");
    assertThat(why(found(0, 0.1, 100), new double[] {4, 1, 1}))
        .contains("stale: its staleness is 4");
    assertThat(why(found(2, 0.1, 100), FRESH))
        .endsWith("its local data differ: it has 180 samples of 1 of 2 classes");
    assertThat(why(found(1, 0.1, 100), FRESH)).endsWith("its class distribution is typical");
  }

  @Test
  void shouldNotTakeFewSamplesForUnusualOnes() {
    RunFacts few =
        new RunFacts(
            "a-run",
            3,
            List.of(),
            0,
            false,
            0,
            new SplitTable("iid", List.of("elm", "fir"), new int[][] {{1, 4}, {4, 1}, {2, 3}}));
    assertThat(few.hasUnusualData(0)).isFalse();
  }

  private static WorstModel found(int learner, double behind, long updates) {
    return new WorstModel(learner, false, true, behind, 0.024, 600, updates, 100);
  }

  private static String why(WorstModel worst, double[] staleness) {
    return WorstModelReason.of(worst, staleness, FACTS);
  }
}
