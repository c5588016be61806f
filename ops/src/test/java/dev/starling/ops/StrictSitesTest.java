package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.site.Credentials;
import dev.starling.cluster.tls.Token;
import dev.starling.data.schema.SchemaJson;
import dev.starling.federation.SiteFault;
import dev.starling.federation.SiteRequest;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.saved.ModelDescription;
import dev.starling.saved.NpyFile;
import dev.starling.site.Answer;
import dev.starling.site.Question;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Runs among three sites with certificates. Site {@code a} has the default policy, {@code b} allows
 * evaluation and is where markers are planted, and {@code c} releases no scores and accepts runs
 * from alice only.
 */
@Tag("system")
@Tag("concurrent")
class StrictSitesTest {
  private static final List<String> SITES = List.of("a", "b", "c");
  private static final String MARKER = "Zq7marker";
  private static final String SCHEMA = Federation.SCHEMA;

  @TempDir private static Path shared;
  private static Federation sites;
  private static int requests;

  @TempDir private Path folder;

  @BeforeAll
  static void startSites() throws IOException {
    sites = new Federation(shared);
    sites.add("a", "");
    sites.add("b", "release.evaluation = true");
    sites.add(
        "c",
        "release.scores = false\nsubmitters = [alice]\npeers = [a, b]\nmapping.pain.lowercase = true\n");
    sites.awaitSites();
  }

  @AfterAll
  static void stopSites() {
    CloseHelper.close(sites);
  }

  @BeforeEach
  void restoreTables() throws IOException {
    for (String site : SITES) {
      sites.writeTables(site);
    }
  }

  @Test
  void shouldOnlySurveyTheSitesInADryRun() throws IOException {
    Capture run = sites.train(folder.resolve("out"), "--target", "ill", "--dry-run");

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.out())
        .contains(
            "run.model = logistic ",
            "run.learners = 3 ",
            "run.updates = 1000 ",
            "# on; a controller holds the staleness target")
        .contains("training rows at all sites");
    assertThat(folder).isEmptyDirectory();
    assertThat(Files.readAllLines(sites.of("b").resolve("audit.jsonl")))
        .filteredOn(line -> line.contains("-dry"))
        .anyMatch(line -> line.contains("surveyed"))
        .noneMatch(line -> line.contains("proposed"));
  }

  @Test
  void shouldLeaveOneModelAtEverySiteAndGiveTheSubmitterWhatThePoliciesRelease()
      throws IOException {
    Path out = folder.resolve("out");
    Capture run = sites.train(out, "--target", "ill", "--updates", "300");

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.out()).contains("3 sites (a, b, c) train logistic", "c: scores withheld");
    JsonNode table = Federation.json(out.resolve("sites.json"));
    String id = table.get("run").asString();
    assertThat(table.at("/all/together/rows").asInt()).isEqualTo(2 * Federation.TEST_ROWS);
    assertThat(Federation.meanAuc(table)).isGreaterThan(0.85);
    assertThat(table.at("/sites/2").has("together")).isFalse();
    assertThat(out.resolve("models")).doesNotExist();
    for (String site : SITES) {
      Path results = sites.of(site).resolve("runs").resolve(id);
      assertThat(results.resolve("model.npy")).hasSameBinaryContentAs(out.resolve("model.npy"));
      JsonNode report = Federation.json(results.resolve("report.json"));
      assertThat(report.get("steps").asInt()).isEqualTo(300);
      assertThat(report.at("/together/accuracy").asDouble()).isGreaterThan(0.7);
      assertThat(report.at("/alone/accuracy").asDouble()).isGreaterThan(0.6);
      assertThat(report.get("dataChanged").asBoolean()).isFalse();
    }
    String model = sites.of("c").resolve("runs").resolve(id).toString();
    Capture predicted =
        Federation.succeed("predict", model, sites.of("c").resolve("test.csv").toString());
    assertThat(predicted.out().lines()).hasSize(1 + Federation.TEST_ROWS);
    assertThat(sites.releases("b", id))
        .contains("rows alice", "statistics alice", "updates a", "model alice", "scores alice");
    assertThat(sites.releases("b", id)).anyMatch(release -> release.startsWith("site-model "));
    assertThat(sites.releases("c", id)).contains("model alice").doesNotContain("scores alice");

    Path again = folder.resolve("again");
    Capture warm = sites.train(again, "--from", out.toString(), "--updates", "10", "--lr", "1e-9");
    assertThat(warm.exit()).as(warm.err()).isEqualTo(ExitCode.OK);
    assertThat(NpyFile.read(again.resolve("model.npy")))
        .containsExactly(NpyFile.read(out.resolve("model.npy")), Offset.offset(1e-5f));
  }

  @Test
  void shouldWarnOfOtherUnitsAndSpellingsBeforeTraining() throws IOException {
    String months =
        Pattern.compile("(?m)^\\d+")
            .matcher(Federation.table("a", Federation.TRAIN_ROWS))
            .replaceAll(age -> Integer.toString(12 * Integer.parseInt(age.group())));
    Files.writeString(sites.of("a").resolve("train.csv"), months);
    String capitals =
        Federation.table("b", Federation.TRAIN_ROWS)
            .replace("dull", "Dull")
            .replace("none", "None")
            .replace("sharp", "Sharp");
    Files.writeString(sites.of("b").resolve("train.csv"), capitals);
    // The mapping of c undoes the same spelling.
    Files.writeString(sites.of("c").resolve("train.csv"), capitals);

    Capture run = sites.train(folder.resolve("out"), "--target", "ill", "--updates", "10");

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.err())
        .containsPattern("warning: site a: [^\n]*'age'[^\n]*far")
        .containsPattern("warning: site b: [^\n]*'pain'")
        .doesNotContain("site c:");
  }

  @Test
  void shouldTrainARegressionAlsoWithASiteThatHasNoTestRows() throws IOException {
    Files.delete(sites.of("b").resolve("test.csv"));
    Path out = folder.resolve("out");

    Capture run =
        sites.train(
            out,
            "--target",
            "age",
            "--model",
            "mlp:64",
            "--updates",
            "300",
            "--update-rate",
            "200");

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.out()).contains("RMSE", "b: no test.csv");
    // Only site a releases a score. NumPy's least squares on the pooled rows has 7.84 there, and
    // their mean 10.92.
    assertThat(Federation.json(out.resolve("sites.json")).at("/all/together/rmse").asDouble())
        .isBetween(7.0, 9.0);
  }

  @Test
  void shouldStopEarlyOnTheSitesValidationLoss() throws IOException {
    Path out = folder.resolve("out");
    Capture run =
        sites.train(
            out, "--target", "ill", "--updates", "100000", "--patience", "2", "--lr", "0.5");

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.out()).contains("stopped early");
    assertThat(Federation.json(out.resolve("sites.json")).at("/sites/0/trainRows").asInt())
        .isEqualTo(Federation.TRAIN_ROWS * 4 / 5);
  }

  @ParameterizedTest
  @CsvSource({
    "--model logistic --learners 120 --updates 1 --gossip-rate 0 --step-schedule constant, run-keys",
    "--batch 1 --updates 1, min-batch",
    "--seal off, seal"
  })
  void shouldShowTheSubmitterWhichSitesRefuseByWhichRule(String options, String rule)
      throws IOException {
    Capture run = sites.train(folder.resolve("out"), ("--target ill " + options).split(" "));

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains("sites a, b, c: refused by rule " + rule);
    assertThat(folder).isEmptyDirectory();
    assertAuditedRefusal(rule);
  }

  @ParameterizedTest
  @CsvSource({
    "run.learners=120, run-keys",
    "gossip.capacity=fixed, run-keys",
    "run.updates=1, min-steps",
    "record.learner=0, run-keys",
    "run.topology=edges:FOLDER/secret.csv, run-keys",
    "data.source=FOLDER/secret.csv, run-keys",
    "data.test=FOLDER/secret.csv, run-keys",
    "churn.trace=FOLDER/secret.csv, run-keys",
    "checkpoint.dir=FOLDER/written, run-keys",
    "run.model=dl4j:FOLDER/secret.csv, models",
    "run.model=class:dev.starling.ops.StrictSitesTest$Tripwire, models",
    "algorithm.name=class:dev.starling.ops.StrictSitesTest$Tripwire, run-keys"
  })
  void shouldOpenNoPathAndLoadNoClassThatARequestNames(String setting, String rule)
      throws IOException {
    Files.writeString(folder.resolve("secret.csv"), MARKER + "," + MARKER + "\n");
    SiteRequest request = request(SCHEMA, setting.replace("FOLDER", folder.toString()));

    for (Question question :
        List.of(
            new Question.Survey(request),
            new Question.Outline(request),
            new Question.Proposal(request),
            new Question.Start(sites.credentials("alice").sign(request)))) {
      assertThat(refusal("b", question))
          .startsWith("refused by rule " + rule)
          .doesNotContain(MARKER);
      assertAuditedRefusal(rule);
    }
    // The number of steps concerns only a run.
    if (!rule.equals("min-steps")) {
      for (Question question : List.of(evaluation(request), new Question.GetStatistics(request))) {
        assertThat(refusal("b", question))
            .startsWith("refused by rule " + rule)
            .doesNotContain(MARKER);
        assertAuditedRefusal(rule);
      }
    }
    assertThat(folder.toFile().list()).containsExactly("secret.csv");
    assertThat(System.getProperty(Tripwire.PROPERTY)).isNull();
  }

  private static void assertAuditedRefusal(String rule) throws IOException {
    assertThat(sites.lastAudited("b")).isEqualTo("refused alice " + rule);
  }

  @Test
  void shouldKeepModelAndScoresAtTheSitesIfARunEndsBeforeTheLeastSteps() throws IOException {
    Path out = folder.resolve("out");
    Capture run = sites.train(out, "--target", "ill", "--seconds", "1", "--update-rate", "0.5");

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains("the sites released no model");
    assertThat(out.resolve("model.npy")).doesNotExist();
    assertThat(out.resolve("sites.json")).content().doesNotContain("together");
  }

  @Test
  void shouldRefuseARunThatIsOpenToSitesOutsideTheListOfPeers() {
    Question.Proposal open = new Question.Proposal(request(SCHEMA).openTo(List.of(List.of("*"))));

    assertThat(refusal("b", open)).isEmpty();
    assertThat(refusal("c", open)).contains("refused by rule peers");
  }

  @Test
  void shouldAcceptOnlyTheSchemaInTheDirectoryOfASite() throws IOException {
    Path pinned = Files.writeString(sites.of("b").resolve("schema.json"), SCHEMA);
    try {
      assertThat(refusal("b", new Question.Survey(request(SCHEMA)))).isEmpty();
      for (String other : List.of("", SCHEMA.replace("sharp", "Smith"))) {
        assertThat(refusal("b", new Question.Survey(request(other))))
            .contains("refused by rule privacy.schema");
      }
      assertThat(refusal("b", evaluation(request(SCHEMA)))).isEmpty();
      assertThat(refusal("b", evaluation(request(SCHEMA.replace("sharp", "Smith")))))
          .contains("refused by rule privacy.schema");
      assertThat(refusal("b", new Question.GetStatistics(request(""))))
          .contains("refused by rule privacy.schema");
    } finally {
      Files.delete(pinned);
    }
  }

  @Test
  void shouldRefuseARunWithoutSitesOption() throws IOException {
    String heldOut =
        Files.writeString(folder.resolve("held-out.csv"), Federation.table("b", 40)).toString();

    Capture run =
        sites.trainAs(
            "alice",
            Interruption.none(),
            folder.resolve("out"),
            List.of("--placement", "local", "--data", heldOut));

    assertThat(run.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(run.err()).contains("refused by rule signature", "train --sites");
  }

  @Test
  void shouldCheckATicketAnewThatDiffersFromTheProposal() {
    SiteRequest request = propose();

    Map.of("steps.batch=1", "min-batch", "run.model=class:" + Tripwire.class.getName(), "models")
        .forEach((setting, rule) -> {
          SiteRequest changed = request(SCHEMA, setting).withRunId(request.runId());
          assertThat(refusal("b", new Question.Proposal(request))).isEmpty();
          assertThat(refusal("b", new Question.Start(sites.credentials("alice").sign(changed))))
              .contains("refused by rule " + rule);
        });
    assertThat(System.getProperty(Tripwire.PROPERTY)).isNull();
  }

  @Test
  void shouldRefuseATicketThatIsUnsignedAlteredForeignOrSignedByASite() throws Exception {
    SiteRequest request = propose();
    byte[] altered =
        new String(sites.credentials("alice").sign(request), StandardCharsets.ISO_8859_1)
            .replace("\"run.updates\":\"20\"", "\"run.updates\":\"21\"")
            .getBytes(StandardCharsets.ISO_8859_1);
    byte[] foreign;
    try (Federation other = Federation.withOwnAuthority(folder)) {
      foreign = other.credentials("alice").sign(request);
    }

    for (byte[] ticket : List.of(new Credentials(Token.random()).sign(request), altered, foreign)) {
      assertThat(refusal("b", new Question.Start(ticket))).contains("refused by rule signature");
      assertAuditedRefusal("signature");
    }
    assertThat(refusal("b", new Question.Start(sites.credentials("a").sign(request))))
        .contains("refused by rule submitters");
    assertThat(sites.status().runId()).isEmpty();
  }

  @Test
  void shouldGiveTheSubmitterOnlyTheMeanAndRefuseToRepeatTheRun() throws IOException {
    SiteRequest request = propose();
    Question start = new Question.Start(sites.credentials("alice").sign(request));
    Question results = new Question.GetOutcome(request.runId());

    SITES.forEach(site -> assertThat(refusal(site, start)).isEmpty());

    for (String site : SITES) {
      Federation.await(
          "the end", () -> sites.ask("alice", site, results) instanceof Answer.Outcome);
      Answer.Outcome outcome = (Answer.Outcome) sites.ask("alice", site, results);
      assertThat(outcome.mean().sites()).isEqualTo(SITES);
      assertThat(sites.releases(site, request.runId()))
          .filteredOn(release -> release.endsWith(" alice"))
          .isSubsetOf("rows alice", "warnings alice", "model alice", "scores alice");
    }
    assertThat(refusal("b", new Question.Proposal(request))).contains("refused by rule replay");
    Question again =
        new Question.Start(sites.credentials("alice").sign(request.withWaitSeconds(60)));
    assertThat(refusal("b", again)).contains("refused by rule replay");
    assertThat(refusal("b", start)).as("a repeated ticket starts nothing").isEmpty();
    assertThat(sites.status().runId()).isEmpty();
  }

  @Test
  void shouldRefuseOtherSubmittersThanThoseOfThePolicy() {
    sites.certify("mallory", "submitter");

    for (Question question :
        List.of(
            new Question.Survey(request(SCHEMA)),
            evaluation(request(SCHEMA)),
            new Question.GetStatistics(request("")))) {
      assertThat(Federation.fault(sites.ask("mallory", "b", question)).text()).isEmpty();
      assertThat(Federation.fault(sites.ask("mallory", "c", question)).text())
          .contains("refused by rule submitters");
      assertThat(Federation.fault(sites.ask("a", "b", question)).text())
          .contains("refused by rule submitters");
      assertThat(Federation.fault(sites.ask("uncertified", "b", question)).text())
          .contains("uses certificates, not a token");
    }
    Question passedOn = new Question.Start(sites.credentials("mallory").sign(request(SCHEMA)));
    assertThat(refusal("c", passedOn)).contains("refused by rule submitters");
  }

  /** Each edit puts the marker into an otherwise valid table, and makes the table invalid. */
  static Stream<Arguments> plantedMarkers() {
    Map<String, UnaryOperator<String>> edits = new TreeMap<>();
    edits.put("a label", table -> table.replaceFirst(",no\n", "," + MARKER + "\n"));
    edits.put("a number", table -> table.replaceFirst("\n\\d+,", "\n" + MARKER + ","));
    edits.put("after a number", table -> table.replaceFirst(",dull", MARKER + ",dull"));
    edits.put("the target's name", table -> table.replace(",ill\n", "," + MARKER + "\n"));
    edits.put(
        "all names",
        table -> table.replace("age,weight,pain", MARKER + "1," + MARKER + "2," + MARKER + "3"));
    edits.put("an extra cell", table -> table + "50,70,dull,no," + MARKER + "\n");
    edits.put("a short row", table -> table + "50," + MARKER + "\n50,70,dull,no\n");
    edits.put("an open quote", table -> table.replaceFirst("none", "\"" + MARKER));
    edits.put("a quoted label", table -> table.replaceFirst(",yes\n", ",\"" + MARKER + "\n%s\"\n"));
    edits.put("a header without rows", table -> "age,weight," + MARKER + ",ill\n");
    edits.put("a binary file", table -> "\0\0\0" + MARKER + "\0\0\0\n");
    edits.put("JSON", table -> "{\"" + MARKER + "\": [1, 2\n");
    return Stream.of("train.csv", "test.csv")
        .flatMap(file ->
            edits.entrySet().stream()
                .map(edit -> Arguments.of(file, edit.getKey(), edit.getValue())));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("plantedMarkers")
  void shouldKeepAMarkerAtItsSiteWhateverTheError(
      String file, String what, UnaryOperator<String> edit) throws IOException {
    Path table = sites.of("b").resolve(file);
    Files.writeString(table, edit.apply(Files.readString(table)));
    assertThat(table).content().contains(MARKER);

    List<Answer> answers =
        Stream.of(
                new Question.Survey(request(SCHEMA)),
                new Question.Proposal(request(SCHEMA)),
                evaluation(request(SCHEMA)))
            .map(question -> sites.ask("alice", "b", question))
            .toList();
    List<Answer> statistics =
        Stream.of(new Question.Survey(request("")), new Question.GetStatistics(request("")))
            .map(question -> sites.ask("alice", "b", question))
            .toList();

    assertThat(answers)
        .as(what)
        .map(Federation::fault)
        .allMatch(fault ->
            fault.hasKind(SiteFault.DATA) && fault.text().contains("in the log of node b"));
    assertThat(
            answers
                + " "
                + statistics.stream().map(Federation::fault).toList()
                + sites.ask("alice", "b", new Question.GetStatus()))
        .doesNotContain(MARKER);
    if (!what.contains("name") && !what.contains("header")) {
      // Statistics name the columns that the policy offers, but never a single cell.
      assertThat(statistics.toString()).doesNotContain(MARKER);
    }
  }

  @Test
  void shouldKeepMarkersAtTheirSiteInARunThatSucceeds() throws IOException {
    Path table = sites.of("b").resolve("train.csv");
    Files.writeString(
        table,
        Files.readString(table)
            .replaceFirst("dull", MARKER)
            .replaceAll("(?m)^(?=.)", MARKER + ","));
    Files.writeString(sites.of("b").resolve("notes.txt"), MARKER);
    Path schema = Files.writeString(folder.resolve("schema.json"), SCHEMA);

    Capture run =
        sites.train(folder.resolve("out"), "--schema", schema.toString(), "--updates", "10");

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.out() + run.err() + sites.status()).doesNotContain(MARKER);
    String model = folder.resolve("out").toString();
    Capture scores = sites.runAs("alice", "evaluate", model, "--sites", "--only-sites", "b");
    assertThat(scores.exit()).as(scores.err()).isEqualTo(ExitCode.OK);
    assertThat(scores.toString()).doesNotContain(MARKER);
    // Statistics name a site's columns, so only the rare category stays marked.
    Files.writeString(table, Files.readString(table).replaceAll("(?m)^" + MARKER + ",", ""));
    assertThat(table).content().contains(MARKER);
    String merged = folder.resolve("merged.json").toString();
    Capture statistics =
        sites.runAs("alice", "schema", "--sites", "--target", "ill", "--out", merged);
    assertThat(statistics.exit()).as(statistics.err()).isEqualTo(ExitCode.OK);
    assertThat(statistics.toString()).contains("b 60").doesNotContain(MARKER);
    for (Path outside : List.of(folder, sites.of("a"), sites.of("c"))) {
      try (Stream<Path> files = Files.walk(outside)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          assertThat(Files.readString(file, StandardCharsets.ISO_8859_1)).doesNotContain(MARKER);
        }
      }
    }
  }

  /** Returns a request with a declared schema, or for statistics if {@code schema} is empty. */
  private static SiteRequest request(String schema, String... settings) {
    Map<String, String> keys =
        new TreeMap<>(Map.of("data.target", "ill", "run.model", "logistic", "run.updates", "20"));
    Stream.of(settings).map(each -> each.split("=", 2)).forEach(pair -> keys.put(pair[0], pair[1]));
    List<SiteRequest.Participant> participants =
        SITES.stream()
            .map(site ->
                new SiteRequest.Participant(site, sites.address(site), Federation.TRAIN_ROWS))
            .toList();
    SiteRequest request =
        SiteRequest.of("request-" + ++requests, keys, participants).withQuorum(SITES.size());
    return schema.isEmpty() ? request : request.declaring(schema);
  }

  /** Returns the question for the scores of a logistic model. */
  private static Question evaluation(SiteRequest request) {
    int parameters =
        ModelDescription.of("", "logistic", SchemaJson.read(SCHEMA).data()).parameters();
    return new Question.Evaluate(request.startingFrom(new float[parameters]));
  }

  private static SiteRequest propose() {
    SiteRequest request = request(SCHEMA);
    for (String site : SITES) {
      assertThat(sites.ask("alice", site, new Question.Proposal(request)))
          .isInstanceOf(Answer.Consent.class);
    }
    return request;
  }

  /** Returns why a site does not answer alice's question; empty if it does. */
  private static String refusal(String site, Question question) {
    return Federation.fault(sites.ask("alice", site, question)).text();
  }

  /** Shows that it has been initialized. */
  static final class Tripwire {
    static final String PROPERTY = "starling.test.tripwire";

    static {
      System.setProperty(PROPERTY, "tripped");
    }

    private Tripwire() {}
  }
}
