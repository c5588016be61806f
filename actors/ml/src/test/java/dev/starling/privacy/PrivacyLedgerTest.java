package dev.starling.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivacyLedgerTest {
  private static final PrivacyBudget BUDGET = new PrivacyBudget(1, 1e-4);
  private static final SampledGaussian PLAN = RdpAccountant.calibrate(BUDGET, 1, 100);

  @TempDir Path folder;

  private Path file() {
    return folder.resolve("site/ledger.jsonl");
  }

  /** Opens the ledger anew, as a process does after a crash. */
  private PrivacyLedger ledger() {
    return new PrivacyLedger(file(), () -> 0);
  }

  private static int take(StepAccount account, int most) {
    int taken = 0;
    while (taken < most && account.charge()) {
      taken++;
    }
    return taken;
  }

  @Test
  void shouldHaveEveryStepOnDiskBeforeItIsTaken() {
    StepAccount account = ledger().account("a", PLAN, Optional.of(BUDGET));

    for (long taken = 1; taken <= 100; taken++) {
      assertThat(account.charge()).isTrue();
      assertThat(ledger().stepsOf("a").orElseThrow().steps()).isBetween(taken, taken + 4);
    }

    assertThat(account.charge()).isFalse();
    assertThat(ledger().spent().epsilon(1e-4)).isBetween(0.999, 1.0);
  }

  @Test
  void shouldAllowOnlyTheRemainingStepsAfterACrash() {
    int before = take(ledger().account("a", PLAN, Optional.empty()), 42);
    int after = take(ledger().account("a", PLAN, Optional.empty()), 100);

    assertThat(before + after).isEqualTo(97);
    assertThat(ledger().stepsOf("a")).contains(PLAN);
  }

  @Test
  void shouldStopALaterRunWhereTheBudgetOfAllRunsEnds() {
    take(ledger().account("a", PLAN, Optional.of(BUDGET)), 60);

    assertThat(take(ledger().account("b", PLAN, Optional.of(BUDGET)), 100)).isEqualTo(40);
    assertThat(ledger().chargeRowCount("c", new NoisyCount(9, 20), Optional.of(BUDGET))).isFalse();
    assertThat(ledger().rowCountOf("c")).isEmpty();
  }

  @Test
  void shouldChargeAndRememberARowCount() {
    NoisyCount count = new NoisyCount(123, 20);

    assertThat(ledger().chargeRowCount("a", count, Optional.of(BUDGET))).isTrue();

    assertThat(ledger().rowCountOf("a")).contains(count);
    assertThat(ledger().stepsOf("a")).isEmpty();
    assertThat(ledger().spent().epsilon(1e-4))
        .isEqualTo(RdpAccountant.EMPTY.plus(count.mechanism()).epsilon(1e-4));
  }

  @Test
  void shouldKeepEveryWholeLineWhereverAWriteIsTorn() throws IOException {
    take(ledger().account("a", PLAN, Optional.empty()), 10);
    byte[] twoLines = Files.readAllBytes(file());

    for (int length = twoLines.length / 2; length < twoLines.length; length++) {
      Files.write(file(), Arrays.copyOf(twoLines, length));
      take(ledger().account("a", PLAN, Optional.empty()), 1);

      boolean lacksOnlyTheNewline = length == twoLines.length - 1;
      assertThat(ledger().stepsOf("a")).contains(PLAN.withSteps(lacksOnlyTheNewline ? 15 : 10));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{}", "garbage", "{\"run\":\"a\",\"steps\":-5}"})
  void shouldChargeNothingToADamagedLedger(String line) throws IOException {
    take(ledger().account("a", PLAN, Optional.empty()), 1);
    Files.writeString(file(), line + "\n" + Files.readString(file()));

    assertThatIllegalStateException()
        .isThrownBy(() -> ledger().account("b", PLAN, Optional.empty()).charge())
        .withMessageContaining("ledger.jsonl:1: the privacy ledger is damaged");
  }
}
