package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.starling.cluster.admission.Credentials;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.messages.RunResult;
import dev.starling.cluster.messages.SiteMessage;
import dev.starling.cluster.site.SiteCalls;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.federation.SiteRequest;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.run.RunDescription;
import dev.starling.saved.NpyFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs among three sites with certificates. Site {@code a} coordinates, {@code b} is where markers
 * are planted, and {@code c} releases no scores and accepts runs from alice only.
 */
class StrictSitesTest {
  private static final List<String> SITES = List.of("a", "b", "c");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String MARKER = "Zq7marker";
  private static final String SCHEMA =
      """
      {"format": 2,
       "features": [{"name": "age", "range": [30, 65]}, {"name": "weight", "range": [60, 100]},
                    {"name": "pain", "words": ["dull", "none", "sharp"]}],
       "target": {"name": "ill", "classes": ["no", "yes"]}}
      """;

  @TempDir private static Path shared;
  private static Federation sites;
  private static ClusterClient client;
  private static SiteCalls calls;
  private static int requests;

  @TempDir private Path folder;

  @BeforeAll
  static void startSites() throws IOException {
    sites = new Federation(shared);
    sites.add("a", "");
    sites.add("b", "");
    sites.add(
        "c",
        "release.scores = false\nsubmitters = [alice]\npeers = [a, b]\nmapping.pain.lowercase = true\n");
    sites.awaitSites();
    client = sites.connect("alice");
    calls = callsOf("alice");
  }

  private static SiteCalls callsOf(String name) {
    return client.sites(Credentials.of(TlsSettings.in(sites.of(name))));
  }

  @AfterAll
  static void stopSites() {
    CloseHelper.closeAll(client, sites);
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
            "gossip.control = off ")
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
    String id = table.get("run").asText();
    assertThat(table.at("/all/together/rows").asInt()).isEqualTo(2 * Federation.TEST_ROWS);
    assertThat(table.at("/all/together/rocAuc").asDouble()).isGreaterThan(0.85);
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
    assertThat(releases("b", id))
        .contains(
            "rows alice",
            "statistics alice",
            "updates a",
            "site-model c",
            "model alice",
            "scores alice");
    assertThat(releases("c", id)).contains("model alice").doesNotContain("scores alice");

    Path again = folder.resolve("again");
    Capture warm = sites.train(again, "--from", out.toString(), "--updates", "10", "--lr", "1e-9");
    assertThat(warm.exit()).as(warm.err()).isEqualTo(ExitCode.OK);
    assertThat(NpyFile.read(again.resolve("model.npy")))
        .containsExactly(NpyFile.read(out.resolve("model.npy")), Offset.offset(1e-5f));
  }

  private static List<String> releases(String site, String runId) throws IOException {
    List<String> releases = new ArrayList<>();
    for (JsonNode entry : sites.audit(site)) {
      if (entry.get("run").asText().equals(runId) && entry.has("what")) {
        entry.get("to").forEach(to -> releases.add(entry.get("what").asText() + " " + to.asText()));
      }
    }
    return releases;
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
        .doesNotContain("site c");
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

    for (SiteMessage.Question question :
        List.of(new SiteMessage.Survey(request), new SiteMessage.Proposal(request))) {
      assertThat(ask(calls, "b", question).refusal())
          .startsWith("refused by rule " + rule)
          .doesNotContain(MARKER);
      assertAuditedRefusal(rule);
    }
    assertThat(folder.toFile().list()).containsExactly("secret.csv");
    assertThat(System.getProperty(Tripwire.PROPERTY)).isNull();
  }

  private static void assertAuditedRefusal(String rule) throws IOException {
    List<JsonNode> audit = sites.audit("b");
    // A refusal without a caller can still arrive from an earlier test's run.
    audit.removeIf(entry -> entry.has("from") && entry.get("from").asText().isEmpty());
    JsonNode last = audit.get(audit.size() - 1);
    assertThat(Stream.of("event", "from", "rule").map(key -> last.get(key).asText()))
        .containsExactly("refused", "alice", rule);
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
    SiteMessage.Proposal open =
        new SiteMessage.Proposal(request(SCHEMA).openTo(List.of(List.of("*"))));

    assertThat(ask(calls, "b", open).refusal()).isEmpty();
    assertThat(ask(calls, "c", open).refusal()).contains("refused by rule peers");
  }

  @Test
  void shouldAcceptOnlyTheSchemaInTheDirectoryOfASite() throws IOException {
    Path pinned = Files.writeString(sites.of("b").resolve("schema.json"), SCHEMA);
    try {
      assertThat(ask(calls, "b", new SiteMessage.Survey(request(SCHEMA))).refusal()).isEmpty();
      for (String other : List.of("", SCHEMA.replace("sharp", "Smith"))) {
        assertThat(ask(calls, "b", new SiteMessage.Survey(request(other))).refusal())
            .contains("refused by rule privacy.schema");
      }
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
  void shouldRefuseADescriptionThatDiffersFromTheSignedRequest() throws InterruptedException {
    SiteRequest request = propose();
    RunDescription signed = request.describe(request.keys());

    RunDescription changed =
        signed
            .withSteps(signed.steps().withBatch(1))
            .withModel("class:" + Tripwire.class.getName());

    List<RunEvent> events = submit(changed);

    assertThat(events).singleElement().asString().contains("Refused", "refused by rule signature");
    assertThat(System.getProperty(Tripwire.PROPERTY)).isNull();
  }

  @Test
  void shouldShowTheSubmitterNothingOfASingleLearner() throws InterruptedException {
    SiteRequest request = propose();

    List<RunEvent> events = submit(request.describe(request.keys()));

    RunResult result = ((RunEvent.Finished) events.get(events.size() - 1)).result();
    assertThat(result.consensusRms()).isNaN();
    assertThat(result.progress().lossMax()).isNaN();
    assertThat(result.test()).hasSize(3).allMatch(score -> Double.isNaN(score.loss()));
    List<Integer> read = new ArrayList<>();
    client.readModels(result, (learner, theta) -> read.add(learner));
    assertThat(read).isEmpty();
    List<String> all = SITES.stream().map(sites::address).toList();
    assertThat(ask(calls, "b", new SiteMessage.GetFinalModel(request.runId(), all)).refusal())
        .contains("refused by rule peers");
    assertThat(ask(calls, "b", new SiteMessage.GetTicket(request.runId())).refusal())
        .contains("refused by rule peers");
    for (String site : SITES) {
      while (ask(calls, site, new SiteMessage.GetOutcome(request.runId())).content()
          instanceof SiteMessage.Unavailable) {
        new SleepingMillisIdleStrategy(100).idle();
      }
    }
    assertThat(ask(calls, "b", new SiteMessage.Proposal(request)).refusal())
        .contains("refused by rule replay");
  }

  @Test
  void shouldRefuseOtherSubmittersThanThoseOfThePolicy() {
    sites.certify("mallory", "submitter");
    SiteMessage.Survey survey = new SiteMessage.Survey(request(SCHEMA));

    assertThat(ask(callsOf("mallory"), "b", survey).refusal()).isEmpty();
    assertThat(ask(callsOf("mallory"), "c", survey).refusal())
        .contains("refused by rule submitters");
    assertThat(ask(callsOf("a"), "b", survey).refusal()).contains("refused by rule submitters");
    assertThat(ask(client.sites(Credentials.of(Optional.empty())), "b", survey).refusal())
        .contains("refused by rule signature");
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
        .flatMap(
            file ->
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

    SiteCalls.Response survey = ask(calls, "b", new SiteMessage.Survey(request(SCHEMA)));
    SiteCalls.Response proposal = ask(calls, "b", new SiteMessage.Proposal(request(SCHEMA)));
    SiteCalls.Response statistics = ask(calls, "b", new SiteMessage.Survey(request("")));

    assertThat(List.of(survey, proposal))
        .as(what)
        .allMatch(
            response -> response.isOfData() && response.refusal().contains("in the log of node b"));
    assertThat(survey + " " + proposal + " " + statistics.refusal() + client.status())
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
    assertThat(run.out() + run.err() + client.status()).doesNotContain(MARKER);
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
    Stream<String> valid = Stream.of("data.target=ill", "run.model=logistic", "run.updates=20");
    return new SiteRequest(
        "request-" + ++requests,
        Stream.concat(valid, Stream.of(settings)).toList(),
        SITES.stream()
            .map(site -> new SiteRequest.Participant(site, Federation.TRAIN_ROWS))
            .toList(),
        schema,
        !schema.isEmpty(),
        new float[0],
        true);
  }

  private static SiteRequest propose() {
    SiteRequest request = request(SCHEMA);
    for (String site : SITES) {
      assertThat(ask(calls, site, new SiteMessage.Proposal(request)).content())
          .isInstanceOf(SiteMessage.Consent.class);
    }
    return request;
  }

  private static SiteCalls.Response ask(
      SiteCalls caller, String site, SiteMessage.Question question) {
    return caller.ask(sites.address(site), question, TIMEOUT).join();
  }

  private static List<RunEvent> submit(RunDescription run) throws InterruptedException {
    BlockingQueue<RunEvent> queue = new LinkedBlockingQueue<>();
    client.submit(run, queue::add);
    List<RunEvent> events = new ArrayList<>();
    do {
      events.add(Objects.requireNonNull(queue.poll(2, TimeUnit.MINUTES), "no event"));
    } while (!events.get(events.size() - 1).isLast());
    return events;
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
