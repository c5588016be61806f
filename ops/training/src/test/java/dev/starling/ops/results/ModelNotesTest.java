package dev.starling.ops.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.summary.ValidationSummary;
import org.junit.jupiter.api.Test;

class ModelNotesTest {
  @Test
  void shouldWarnOfLeakageOnlyIfAContinuedModelWasKept() {
    assertThat(ModelNotes.keptInitialModel(true, bestAfter(0L)).orElseThrow())
        .contains("--validation", "run.keep-best=off");
    assertThat(ModelNotes.keptInitialModel(false, bestAfter(0L))).isEmpty();
    assertThat(ModelNotes.keptInitialModel(true, bestAfter(40L))).isEmpty();
    assertThat(ModelNotes.keptInitialModel(true, bestAfter(null))).isEmpty();
    assertThat(ModelNotes.keptInitialModel(true, null)).isEmpty();
  }

  private static ValidationSummary bestAfter(Long updates) {
    return new ValidationSummary(0, updates, 0.5, null, null);
  }
}
