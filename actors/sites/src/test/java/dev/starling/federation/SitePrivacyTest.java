package dev.starling.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.starling.policy.RefusedException;
import dev.starling.policy.SitePolicy;
import dev.starling.privacy.DpSgdPlan;
import dev.starling.privacy.PrivacyLedger;
import dev.starling.privacy.StepAccount;
import dev.starling.run.PrivacyPlans;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SitePrivacyTest {
  private static final String BUDGET = "privacy { epsilon = 1, delta = 1e-4 }\n";
  private static final int ROWS = 1_000;
  private static final int STEPS = 40;

  @TempDir private Path folder;

  private PrivacyLedger ledger() {
    return new PrivacyLedger(folder.resolve(SitePrivacy.LEDGER_FILE), () -> 0);
  }

  private SitePrivacy site(String policy, String runId, double epsilon) {
    Map<String, String> keys =
        Map.of(
            "run.model",
            "logistic",
            "run.updates",
            Integer.toString(STEPS),
            "privacy.epsilon",
            Double.toString(epsilon),
            "privacy.delta",
            "1e-4");
    List<SiteRequest.Participant> sites = List.of(new SiteRequest.Participant("a", "", ROWS));
    SiteRequest request = SiteRequest.of(runId, Map.of(), sites);
    return new SitePrivacy(SitePolicy.parse(policy), ledger(), request.describe(keys));
  }

  /** Tries to take more steps than the run has, and returns how many were allowed. */
  private static int takeAll(SitePrivacy site) {
    StepAccount account = site.plan(ROWS).orElseThrow().accountOf(0, 0);
    return IntStream.range(0, 2 * STEPS).map(step -> account.charge() ? 1 : 0).sum();
  }

  /** Returns the ε that the refusal of a run without one names. */
  private double offered() {
    String refusal = catchThrowable(site(BUDGET, "unasked", 0)::requireWithinBudget).getMessage();
    assertThat(refusal).contains("needs --dp-epsilon");
    return Double.parseDouble(refusal.replaceAll(".*can ask for ε = (\\S+).*", "$1"));
  }

  @Test
  void shouldLetOneRunSpendTheWholeBudgetAfterAttemptsThatCameToNothing() {
    assertThat(offered()).isEqualTo(1);
    int stated = site(BUDGET, "first", 0).statedRows(ROWS);
    assertThat(site(BUDGET, "second", 1).statedRows(ROWS + 1)).isEqualTo(stated);

    assertThat(takeAll(site(BUDGET, "third", 1))).isEqualTo(STEPS);

    assertThat(ledger().spent().epsilon(1e-4)).isBetween(0.999, 1.0);
    for (double epsilon : new double[] {0, 0.1, 1}) {
      assertThatExceptionOfType(RefusedException.class)
          .isThrownBy(() -> site(BUDGET, "fourth", epsilon).requireWithinBudget())
          .withMessageContaining("nothing is left");
    }
  }

  @Test
  void shouldAdmitARunThatAsksForWhatWasOffered() {
    takeAll(site(BUDGET, "first", 0.6));
    double offered = offered();

    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(() -> site(BUDGET, "second", 1.1 * offered).plan(ROWS));
    assertThat(takeAll(site(BUDGET, "second", offered))).isEqualTo(STEPS);

    assertThat(offered).as("RDP composes better than the sum of the ε").isBetween(0.7, 0.8);
    assertThat(ledger().spent().epsilon(1e-4)).isBetween(0.99, 1.0);
  }

  @Test
  void shouldFitTheRowCountIntoTheRunsBudgetAtASiteWithoutOne() {
    takeAll(site("", "run", 0.5));

    assertThat(ledger().rowCountOf("run")).isPresent();
    assertThat(ledger().spent().epsilon(1e-4)).isBetween(0.499, 0.5);
  }

  @Test
  void shouldPlanWithTheStatedRowsAndNotWithTheExactOnes() {
    DpSgdPlan plan = site(BUDGET, "run", 1).plan(ROWS).orElseThrow().planOf(0);

    assertThat(site(BUDGET, "run", 1).plan(ROWS + 1).orElseThrow().planOf(0)).isEqualTo(plan);
    assertThat(plan.rows()).isEqualTo(ledger().firstRowCount().orElseThrow().rows());
  }

  @Test
  void shouldContinueARunWithItsNoiseAndItsRemainingSteps() {
    PrivacyPlans before = site(BUDGET, "run", 1).plan(ROWS).orElseThrow();
    StepAccount account = before.accountOf(0, 0);
    assertThat(IntStream.range(0, 30).allMatch(step -> account.charge())).isTrue();

    SitePrivacy returned = site(BUDGET, "run", 1);

    assertThat(returned.plan(ROWS).orElseThrow().planOf(0)).isEqualTo(before.planOf(0));
    assertThat(takeAll(returned)).isEqualTo(STEPS - 30);
  }

  @Test
  void shouldTrainWithoutNoiseOnlyIfNeitherRunNorPolicyHasABudget() {
    assertThat(site("", "run", 0).plan(ROWS)).isEmpty();
    assertThat(site("", "run", 0).statedRows(ROWS)).isEqualTo(ROWS);
    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(() -> site(BUDGET, "run", 0).plan(ROWS))
        .withMessageContaining("needs --dp-epsilon");
    assertThat(folder).isEmptyDirectory();
  }
}
