package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.federation.Benefit;
import dev.starling.federation.SiteReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A site's verdict and its personal model, in virtual time. */
class PersonalStepTest {
  private static final int ROWS = 200;

  @TempDir private Path tables;

  /** Starts a run among a, b and c, and d if its labels are to be reversed. */
  private VirtualFederation federation(long seed, String policy, boolean hasReversedSite) {
    System.out.println("seed " + seed);
    VirtualFederation federation = new VirtualFederation(tables, seed);
    for (String name : hasReversedSite ? List.of("a", "b", "c", "d") : List.of("a", "b", "c")) {
      Path own = tables.resolve(name + seed);
      MemoryDisk.writeNoisyTables(own, ROWS, name.equals("d"), federation.random);
      federation.add(name, policy, own).start();
    }
    federation.latencyNs = 2_000_000;
    federation.submitter.settings.putAll(
        Map.of(
            "run.updates",
            "200",
            "clock.update-rate",
            "25",
            "steps.optimizer",
            "sgd",
            "steps.size",
            "3"));
    return federation;
  }

  private static void run(VirtualFederation federation) {
    assertThat(federation.submitter.submit()).isTrue();
    federation.finish(60);
    federation.clock.run(1);
  }

  private static SiteReport fetch(VirtualFederation federation) {
    Answer answer = federation.submitter.ask("a", new Question.GetOutcome(VirtualFederation.RUN));
    return ((Answer.Outcome) answer).report();
  }

  @Test
  @Tag("compute")
  void shouldSayHarmedInAtMostOneOfTenCasesOnEqualData() {
    List<String> outcomes = new ArrayList<>();
    for (long seed = 0; seed < 20; seed++) {
      try (VirtualFederation federation = federation(seed, "", false)) {
        run(federation);
        federation
            .sites()
            .forEach(site -> outcomes.add(site.report().at("/verdict/outcome").asString()));
      }
    }

    System.out.println(
        "harmed: " + Collections.frequency(outcomes, "harmed") + " of " + outcomes.size());
    assertThat(outcomes).hasSize(60).isSubsetOf("gained", "no clear difference", "harmed");
    assertThat(Collections.frequency(outcomes, "harmed")).isLessThanOrEqualTo(outcomes.size() / 10);
  }

  @Test
  void shouldTellASiteWithReversedLabelsThatItIsHarmedAndGiveItItsOwnModel() {
    try (VirtualFederation federation = federation(1, "", true)) {
      run(federation);

      JsonNode report = federation.site("d").report();
      assertThat(report.at("/verdict/outcome").asString()).isEqualTo("harmed");
      assertThat(report.at("/personal/model").asString()).isEqualTo("local-only");
      assertThat(report.at("/personal/scores/loss")).isEqualTo(report.at("/alone/loss"));
      assertThat(federation.trace())
          .contains("d: run run: harmed: the shared model has a higher loss");
    }
  }

  @Test
  void shouldGiveNoVerdictOnRowsThatTheSharedModelHasTrainedOn() throws IOException {
    try (VirtualFederation federation = federation(1, "", true)) {
      Files.delete(tables.resolve("d1/test.csv"));
      run(federation);

      assertThat(federation.site("d").report().has("verdict")).isFalse();
      assertThat(federation.site("d").report().at("/personal/model").asString())
          .isEqualTo("local-only");
    }
  }

  @Test
  void shouldGiveNoVerdictOnRowsThatAStartModelMayHaveTrainedOn() throws IOException {
    try (VirtualFederation federation = federation(1, "", true)) {
      federation.submitter.settings.put("run.patience", "100");
      federation.submitter.startModel = new float[] {1, 0, 0};
      Files.delete(tables.resolve("d1/test.csv"));
      run(federation);

      assertThat(federation.site("d").report().has("personal")).isTrue();
      assertThat(federation.site("d").report().has("verdict")).isFalse();
    }
  }

  @Test
  void shouldJudgeOnHeldOutRowsAtASiteWithoutATestSet() throws IOException {
    try (VirtualFederation federation = federation(1, "", true)) {
      federation.submitter.settings.put("run.patience", "100");
      Files.delete(tables.resolve("d1/test.csv"));
      run(federation);

      JsonNode verdict = federation.site("d").report().path("verdict");
      assertThat(verdict.path("outcome").asString()).isEqualTo("harmed");
      assertThat(verdict.path("set").asString()).isEqualTo("validation");
      assertThat(federation.site("d").personalModel()).hasSize(3);
    }
  }

  @Test
  void shouldReleaseTheVerdictAndThePersonalScoresOnlyOnRequestOfTheOwner() {
    try (VirtualFederation federation = federation(1, "release.verdict = true", false)) {
      run(federation);

      Benefit released = fetch(federation).benefit().get(0);
      assertThat(released.verdict())
          .isEqualTo(federation.site("a").saved().report().benefit().get(0).verdict());
      assertThat(released.personal().rows()).isEqualTo(ROWS);
    }
  }

  @Test
  void shouldKeepTheVerdictUnderDpSgdAndSayThatThePersonalModelIsNotPrivate() {
    try (VirtualFederation federation = federation(1, "release.verdict = true", false)) {
      federation.submitter.askForPrivacy();
      run(federation);

      assertThat(fetch(federation).benefit()).isEmpty();
      assertThat(federation.site("a").report().at("/personal/note").asString())
          .contains("not private");
      assertThat(federation.site("a").disk.chargedSteps).isEqualTo(200);
    }
  }

  @Test
  void shouldScoreAStartModelAndTrainTheBaselineWithoutIt() {
    try (VirtualFederation federation = federation(1, "release.evaluation = true", false)) {
      // A start model that predicts the opposite, and a run too short to correct it.
      federation.submitter.startModel = new float[] {-300, 0, 0};
      federation.submitter.settings.put("run.updates", "10");
      run(federation);

      SiteReport report = fetch(federation);
      assertThat(report.benefit().get(0).start().rocAuc()).isLessThan(0.2);
      assertThat(report.together().rocAuc()).isLessThan(0.2);
      assertThat(report.alone().loss()).isLessThan(1);
      assertThat(report.benefit().get(0).verdict().isPresent()).isFalse();
    }
  }

  @Test
  void shouldAnswerTheSubmitterWithoutAPersonalModelAndMakeItAfterARestart() {
    try (VirtualFederation federation = federation(1, "", false)) {
      VirtualSite site = federation.site("a");
      assertThat(federation.submitter.submit()).isTrue();
      assertThat(
              federation.clock.runUntil(
                  () -> site.disk.audit().hasEnded(VirtualFederation.RUN), 60))
          .isTrue();
      site.crash();
      assertThat(site.personalModel()).isNull();
      assertThat(site.saved().result().isReleased()).isTrue();

      site.start();
      federation.clock.run(1);

      assertThat(site.personalModel()).hasSize(3);
      assertThat(site.report().has("personal")).isTrue();
    }
  }

  @Test
  void shouldHoldOutAFifthForThePersonalModelOfATableThatHasChanged() throws IOException {
    try (VirtualFederation federation = federation(1, "", true)) {
      assertThat(federation.submitter.submit()).isTrue();
      federation.clock.run(2);
      Files.writeString(tables.resolve("d1/train.csv"), "40,1,yes\n", StandardOpenOption.APPEND);

      federation.finish(60);
      federation.clock.run(1);

      assertThat(federation.site("d").report().at("/personal/model").asString())
          .isEqualTo("local-only");
    }
  }
}
