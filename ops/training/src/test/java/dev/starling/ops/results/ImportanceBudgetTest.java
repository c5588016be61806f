package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ImportanceBudgetTest {
  @Test
  void shouldAllowImportancesUpToATenthOfTheCommand() {
    assertThat(ImportanceBudget.allows(100, 0.01, 10)).isTrue();
    assertThat(ImportanceBudget.allows(101, 0.01, 10)).isFalse();
  }
}
