package dev.starling.site;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.data.preprocessing.TableHistograms;
import dev.starling.data.schema.SchemaJson;
import dev.starling.data.schema.SiteStatistics;
import dev.starling.federation.PooledCurve;
import dev.starling.federation.SiteReport;
import dev.starling.federation.SiteRequest;
import dev.starling.measure.ValidationPoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sites whose tables have six visits of each of 60 patients, in virtual time. */
@Tag("compute")
class PersonsAtSitesTest {
  private static final int VISITS = 6;

  @TempDir private Path tables;
  private VirtualFederation federation;
  private ScriptedSubmitter submitter;
  private final StringBuilder answers = new StringBuilder();

  @BeforeEach
  void open() {
    federation = new VirtualFederation(tables, 1);
    submitter = federation.submitter;
    submitter.declaresSchema = false;
  }

  @AfterEach
  void close() {
    federation.close();
  }

  /** The therapy gives the target away, and one patient has a job that no other has. */
  private VirtualSite add(String name, String policy) throws IOException {
    Random random = federation.random;
    Path directory = Files.createDirectories(tables.resolve(name));
    for (String set : List.of("train", "test")) {
      StringBuilder table = new StringBuilder("patient,ward,job,therapy,age,dose,ill\n");
      for (int patient = 0; patient < 60; patient++) {
        double age = random.nextDouble(30, 70);
        boolean isIll = age + 8 * random.nextGaussian() > 50;
        for (int visit = 0; visit < VISITS; visit++) {
          table
              .append("Smith " + set + patient + ",w" + patient % 10)
              .append(patient == 0 ? ",astronaut," : ",clerk,")
              .append((isIll ? "insulin," : "diet,") + age + "," + random.nextDouble(6))
              .append(isIll ? ",yes\n" : ",no\n");
        }
      }
      Files.writeString(directory.resolve(set + ".csv"), table);
    }
    VirtualSite site = federation.add(name, policy, directory);
    site.alterAnswer =
        answer -> {
          answers.append(new String(SiteCodec.write(answer), StandardCharsets.UTF_8));
          return answer;
        };
    site.start();
    return site;
  }

  private void submit(String policy) throws IOException {
    for (String name : List.of("a", "b", "c")) {
      add(name, policy);
    }
    assertThat(submitter.submit()).isTrue();
  }

  private String reportedWarnings() {
    return federation.site("a").report().path("warnings").toString();
  }

  private String refusal(SiteRequest request) {
    return ((Answer.Failure) submitter.ask("a", new Question.Survey(request))).fault().text();
  }

  @Test
  void shouldReleaseNothingThatOnePersonStandsBehind() throws IOException {
    submitter.askForTabular();
    submitter.settings.put("run.seconds", "2");
    submit("models = [tabular]");
    federation.finish(120);

    assertThat(answers).doesNotContain("Smith", "astronaut");
    assertThat(SchemaJson.read(submitter.request.schema()).columnNames())
        .containsExactly("ward", "job", "therapy", "age", "dose");
    SiteRequest next = submitter.request.withRunId("next");
    Answer.Holdings held = (Answer.Holdings) submitter.ask("a", new Question.Survey(next));
    assertThat(SiteStatistics.fromJson(held.statistics()).withheld()).containsExactly("patient");
    TableHistograms released =
        ((Answer.Histograms) submitter.ask("a", new Question.GetHistograms(next))).table().get(0);
    assertThat(Arrays.stream(released.histograms().get(3).counts()))
        .as("the bins of the age, which is the same at each visit")
        .hasSizeGreaterThan(3)
        .allMatch(rows -> rows >= 5 * VISITS);
    assertThat(reportedWarnings()).contains("column 'patient' are held out together");
    assertThat(federation.site("a").report().has("verdict")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNameLeaksInItsReportAndReleaseThemOnlyIfThePolicySaysSo(boolean releases)
      throws IOException {
    add("d", "release.findings = " + releases);
    Files.write(tables.resolve("d/test.csv"), Files.readAllBytes(tables.resolve("d/train.csv")));
    submit("");
    federation.finish(120);

    String[] findings = {"column 'therapy' alone predicts", "duplicates of training rows"};
    assertThat(federation.trace()).contains(findings);
    assertThat(federation.site("d").report().has("verdict")).as("of trained persons").isFalse();
    assertThat(federation.site("d").report().path("warnings").toString()).contains(findings);
    assertThat(findings).allMatch(line -> answers.toString().contains(line) == releases);
  }

  @Test
  void shouldLeaveCopiesOfTrainingRowsOutOfTheVerdictOfATableWithoutPersons() throws IOException {
    add("d", "");
    Path train = tables.resolve("d/train.csv");
    Path test = tables.resolve("d/test.csv");
    String trained = Files.readString(train).replace("patient,", "remark,");
    Files.writeString(train, trained);
    Files.writeString(test, trained + Files.readString(test).replaceFirst(".*\n", ""));
    submit("");
    federation.finish(120);

    assertThat(federation.site("d").report().path("verdict").path("rows").asInt())
        .isEqualTo(60 * VISITS);
  }

  @Test
  void shouldHoldOutNoRowsAndReleaseNoFindingUnderDpSgd() throws IOException {
    submitter.declaresSchema = true;
    submitter.askForPrivacy();
    submitter.settings.put("run.patience", "3");
    add("d", "release.findings = true, privacy.public = [warnings]");
    Path table = tables.resolve("d/train.csv");
    String text = Files.readString(table).replace("therapy,age,dose", "dose,age,x");
    Files.writeString(table, text.replace("insulin", "1").replace("diet", "0"));
    submit("");
    federation.finish(120);

    assertThat(federation.site("d").report().path("trainRows").asInt()).isEqualTo(60 * VISITS);
    assertThat(federation.trace()).contains("alone predicts");
    assertThat(answers).doesNotContain("alone predicts", "held out");
  }

  @Test
  void shouldHoldOutByAnAllowedColumnThatTheSubmitterNames() throws IOException {
    submitter.settings.put("run.patience", "1000");
    submitter.settings.put("data.holdout-by", "ward");
    submit("columns = [ward, age, dose, ill, town]");
    federation.finish(120);

    assertThat(submitter.request.columns()).containsExactly("age", "dose");
    assertThat(reportedWarnings()).contains("column 'ward' are held out together");
    assertThat(federation.site("a").report().path("verdict").path("rows").asInt())
        .as("new patients in the same wards")
        .isEqualTo(60 * VISITS);
    SiteRequest next = submitter.request.withRunId("next");
    submitter.settings.put("data.holdout-by", "time:job");
    assertThat(refusal(next.withSettings(submitter.settings))).contains("rule columns");
    submitter.settings.put("data.holdout-by", "town");
    assertThat(refusal(next.withSettings(submitter.settings).declaring(MemoryDisk.SCHEMA)))
        .contains("lacks the column of --holdout-by");
  }

  @Test
  void shouldNotJoinARunWithAColumnThatItWithholds() throws IOException {
    VirtualSite late = add("d", "");
    late.crashFor(3);
    Path table = tables.resolve("d/train.csv");
    Files.writeString(table, Files.readString(table).replaceAll("train(\\d+),w\\d", "train$1,w$1"));
    submit("");
    federation.finish(120);

    assertThat(late.disk.audited("event", "refused").toString()).contains("may identify persons");
    assertThat(late.hasEntered()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"4, false, false", "5, true, false", "60, true, true"})
  void shouldCountPersonsBehindScoresBinsAndVerdicts(
      int patients, boolean hasScores, boolean hasBins) throws IOException {
    add("d", "release { verdict = true, evaluation = true }");
    Path test = tables.resolve("d/test.csv");
    Files.write(test, Files.readAllLines(test).subList(0, 1 + patients * VISITS));
    submit("");
    federation.finish(120);

    SiteReport report = submitter.outcomes.get("d").report();
    assertThat(report.together().rows() > 0).isEqualTo(hasScores);
    assertThat(report.benefit().isEmpty()).isNotEqualTo(hasScores);
    assertThat(report.together().histogram().rows() > 0).isEqualTo(hasBins);
    assertThat(Arrays.stream(report.together().histogram().positives()))
        .allMatch(rows -> rows == 0 || rows > 4 * VISITS);
    assertThat(answers).doesNotContain("repeats");
  }

  @Test
  void shouldRefuseToHoldOutByAConstantColumnAlsoWithoutValidation() throws IOException {
    submit("");
    federation.finish(120);
    Path table = tables.resolve("a/train.csv");
    Files.writeString(table, Files.readString(table).replaceAll(",w\\d", ",w"));
    submitter.settings.put("data.holdout-by", "ward");
    SiteRequest next = submitter.request.withRunId("next").withSettings(submitter.settings);

    assertThat(refusal(next.declaring(MemoryDisk.SCHEMA)))
        .contains("--holdout-by needs at least 2 values");
  }

  /** The rate is so large that every trained model is worse than the start model. */
  @ParameterizedTest
  @CsvSource({"true, false, true", "false, false, false", "true, true, false"})
  void shouldKeepABetterStartModelIfTheSitesMayAndCanJudgeIt(
      boolean evaluates, boolean fitsOnlyTheTable, boolean isKept) throws IOException {
    submitter.declaresSchema = true;
    submitter.startModel = new float[] {1, 0, 0};
    submitter.settings.putAll(
        Map.of(
            "run.updates",
            "100",
            "clock.update-rate",
            "100",
            "steps.size",
            "300",
            "steps.schedule",
            "constant"));
    for (String name : List.of("a", "b", "c", "d")) {
      add(name, "release.evaluation = " + (evaluates && !name.equals("d")));
      Path test = tables.resolve(name + "/test.csv");
      String rows = Files.readString(tables.resolve(name + "/train.csv"));
      // Other patients, with the same ages and either the same or the opposite outcomes.
      rows = rows.replace("train", "test").replaceAll("\\.\\d+,(yes|no)", ".5,$1");
      Files.writeString(
          test,
          fitsOnlyTheTable
              ? rows.replace(",yes", ",y").replace(",no", ",yes").replace(",y\n", ",no\n")
              : rows);
    }
    assertThat(submitter.submit()).isTrue();
    federation.finish(120);

    assertThat(Arrays.equals(submitter.means().get(0).theta(), submitter.startModel))
        .as("%s", submitter.outcomes.get("a").curve())
        .isEqualTo(isKept);
    assertThat(submitter.outcomes.get("d").report().together().rows() == 0).isEqualTo(isKept);
  }

  /** A constant, large rate makes the last model a poor one. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldEndEarlyStoppingAndAWarmStartWithTheBestModel(boolean hasStartModel)
      throws IOException {
    submitter.declaresSchema = true;
    submitter.settings.put("run.updates", "200");
    submitter.settings.put("clock.update-rate", "20");
    submitter.settings.put("steps.size", "3");
    submitter.settings.put("steps.schedule", "constant");
    if (hasStartModel) {
      submitter.startModel = new float[] {1, 0, 0};
    } else {
      submitter.settings.put("run.patience", "5");
    }
    submit("");
    federation.finish(120);

    PooledCurve curve = submitter.outcomes.get("a").curve().get(0);
    assertThat(curve.bestUpdates())
        .isEqualTo(
            Collections.min(curve.points(), Comparator.comparingDouble(ValidationPoint::loss))
                .updates());
    assertThat(curve.points()).hasSizeGreaterThan(3);
    assertThat(submitter.means().get(0).sites()).containsExactly("a", "b", "c");
  }
}
