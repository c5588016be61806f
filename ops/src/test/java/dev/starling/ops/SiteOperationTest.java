package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.federation.SiteRequest;
import dev.starling.ops.process.ExitCode;
import dev.starling.saved.NpyFile;
import dev.starling.site.Answer;
import dev.starling.site.Question;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The events in the life of a site that its owner causes or sees. */
@Tag("system")
@Tag("concurrent")
class SiteOperationTest {
  private static final String PAIRS = "min-sites = 2\n";
  private static final String[] LONG_RUN = {"--target", "ill", "--seconds", "600"};

  @TempDir private Path folder;
  private Federation sites;
  private Path out;

  @BeforeEach
  void startSites() throws IOException {
    out = folder.resolve("out");
    sites = new Federation(folder);
    sites.add("a", PAIRS);
    sites.add("b", PAIRS);
    sites.awaitSites();
  }

  @AfterEach
  void stopSites() {
    sites.close();
  }

  @Test
  void shouldFetchTheModelFromTheOnlySiteThatIsLeftAlsoAfterItsRestart() throws IOException {
    Capture run = sites.train(out, "--target", "ill", "--updates", "50", "--format", "json");
    String id = Federation.json(run).get("run").asString();
    sites.leave("a");
    sites.leave("b");
    sites.start("b");
    Path later = folder.resolve("later");

    JsonNode fetched =
        Federation.json(
            sites.runAs("alice", "fetch", id, "--out", later.toString(), "--format", "json"));

    assertThat(later.resolve("model.npy")).hasSameBinaryContentAs(out.resolve("model.npy"));
    assertThat(fetched.at("/sites/0/fault/kind").asString()).isEqualTo("unreachable");
    assertThat(fetched.get("warnings").toString()).contains("unconfirmed: only site b");
    assertThat(fetched.get("unverified").toString())
        .contains("with two sites")
        .doesNotContain("certificates");
    assertThat(fetched.at("/sites/0/trainRows").asInt()).isEqualTo(Federation.TRAIN_ROWS);
    assertThat(fetched.at("/sites/0/dataChanged").isBoolean()).isTrue();
    assertThat(fetched.at("/sites/0/steps").asInt()).isEqualTo(50);
    assertThat(fetched.at("/sites/1/together/rows").asInt()).isEqualTo(Federation.TEST_ROWS);
  }

  @Test
  void shouldFetchTheModelThatTheSitesScoredWhateverOneSiteHolds() throws IOException {
    sites.add("c", PAIRS);
    sites.awaitSites();
    JsonNode trained =
        Federation.json(sites.train(out, "--target", "ill", "--updates", "50", "--format", "json"));
    String id = trained.get("run").asString();
    float[] theta = NpyFile.read(out.resolve("model.npy"));
    assertThat(trained.findValuesAsString("modelSha256"))
        .hasSize(4)
        .containsOnly(SiteRequest.digest(theta));
    Path run = sites.of("a").resolve("runs").resolve(id);
    // The site saves its state again with the personal model, and writes the page after that.
    Federation.await("the page of site a", () -> Files.exists(run.resolve("report.html")));
    ObjectNode state = (ObjectNode) Federation.json(run.resolve("state.json"));
    ((ObjectNode) state.get("result")).put("theta", new byte[theta.length * Float.BYTES]);
    Files.writeString(run.resolve("state.json"), state.toString());

    assertThat(fetch(id, "damaged").err())
        .contains("site a sent no results (damaged)", "state.json is damaged");

    // Without its hashes, and with both copies changed, the site cannot notice.
    state.remove("modelsSha256");
    ((ObjectNode) state.get("report")).remove("modelSha256");
    Files.writeString(run.resolve("state.json"), state.toString());
    NpyFile.write(run.resolve("model.npy"), new float[theta.length]);
    sites.create("d", PAIRS);
    Path copy = Files.createDirectories(sites.of("d").resolve("runs").resolve(id));
    for (String file : List.of("request.json", "state.json")) {
      Files.copy(run.resolve(file), copy.resolve(file));
    }
    Files.copy(sites.of("a").resolve("audit.jsonl"), sites.of("d").resolve("audit.jsonl"));
    sites.start("d");
    sites.awaitSites();

    assertThat(fetch(id, "differs").err())
        .contains("site a: its model or schema differs from that of b, c", "site d took no part");
    for (String name : List.of("damaged", "differs")) {
      assertThat(folder.resolve(name).resolve("model.npy"))
          .hasSameBinaryContentAs(out.resolve("model.npy"));
      JsonNode table = Federation.json(folder.resolve(name).resolve("sites.json"));
      assertThat(table.get("heldBy")).map(JsonNode::asString).containsExactly("b", "c");
      assertThat(table.at("/all/together/rows").asInt()).isEqualTo(2 * Federation.TEST_ROWS);
    }

    sites.leave("c");
    sites.awaitStatus("c to leave", status -> status.nodes().size() == 3);
    Capture contradicted = fetch(id, "contradicted");

    assertThat(contradicted.exit()).isEqualTo(ExitCode.FAILED);
    assertThat(contradicted.err()).contains("sites a, b hold different models");
    assertThat(folder.resolve("contradicted/model.npy")).doesNotExist();
  }

  private Capture fetch(String id, String directory) {
    return sites.runAs("alice", "fetch", id, "--out", folder.resolve(directory).toString());
  }

  @Test
  void shouldTrainWithoutAndNameASiteThatTheOthersHaveExpelled() throws IOException {
    sites.leave("a");
    sites.leave("b");
    for (String site : List.of("a", "b")) {
      Files.writeString(sites.of(site).resolve("site.conf"), PAIRS + "peers = [a, b]");
      sites.start(site);
    }
    sites.add("c", PAIRS);
    sites.awaitSites();
    Federation.await(
        "a refusal",
        () ->
            sites.ask("alice", "a", new Question.GetStatus()) instanceof Answer.Status status
                && !status.excluded().isEmpty());

    Capture run = sites.train(out, "--target", "ill", "--updates", "50");

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.err())
        .contains("site c does not take part: rule peers: it is excluded by site a");
    assertThat(sites.audit("c")).isEmpty();
    assertThat(
            sites.train(folder.resolve("named"), "--target", "ill", "--only-sites", "a,b,c").err())
        .contains("the run cannot start: site c: rule peers");
  }

  @Test
  void shouldNameASiteThatCannotWriteItsAuditLogAndGiveTheResultsOfTheOthers() throws IOException {
    sites.add("c", PAIRS);
    sites.awaitSites();
    CompletableFuture<Capture> training = Federation.inBackground(() -> sites.train(out, LONG_RUN));
    List.of("a", "b", "c").forEach(site -> sites.awaitSteps(site, 50, training));
    Path audit = sites.of("c").resolve("audit.jsonl");
    Files.move(audit, folder.resolve("audit.jsonl"));
    // Unlike permissions, a directory in its place also keeps root from writing.
    Files.createDirectory(audit);

    sites.runAs("alice", "stop");
    Capture run = Federation.await(training);

    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.err()).contains("site c sent no results (disk)", "audit log");
    JsonNode table = Federation.json(out.resolve("sites.json"));
    assertThat(table.get("mixed")).map(JsonNode::asString).containsExactly("a", "b");
    assertThat(table.at("/all/together/rows").asInt()).isEqualTo(2 * Federation.TEST_ROWS);
    assertThat(table.at("/sites/2/fault/kind").asString()).isEqualTo("disk");
    assertThat(out.resolve("model.npy")).exists();
  }

  @Test
  void shouldReleaseNothingBeforeTheOwnerApprovesAndNothingIfTheOwnerDenies() throws IOException {
    sites.add("c", PAIRS + "require-approval = true, release.evaluation = true");
    sites.awaitSites();
    String directory = sites.of("c").toString();
    CompletableFuture<Capture> training =
        Federation.inBackground(() -> sites.train(out, "--target", "ill", "--updates", "50"));

    String id = awaitRequest(directory, "train");
    assertThat(sites.releases("c", id)).isEmpty();
    assertThat(Federation.succeed("approve", directory, id).out())
        .contains("approved " + id, "run.updates = 50");

    Capture run = Federation.await(training);
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    assertThat(run.out()).contains("3 sites (a, b, c)");
    assertThat(sites.audit("c"))
        .map(entry -> entry.get("event").asString())
        .startsWith("approved", "surveyed");
    assertThat(Capture.of("approve", directory, id).exit()).isEqualTo(ExitCode.USAGE);
    Map<String, String[]> commands =
        Map.of(
            "train",
                new String[] {
                  "train",
                  "--sites",
                  "--target",
                  "ill",
                  "--seed",
                  "99",
                  "--out",
                  folder.resolve("denied").toString()
                },
            "evaluate", new String[] {"evaluate", out.toString(), "--sites", "--only-sites", "c"},
            "statistics",
                new String[] {"schema", "--sites", "--target", "ill", "--only-sites", "c"});
    for (Map.Entry<String, String[]> command : new TreeMap<>(commands).entrySet()) {
      CompletableFuture<Capture> asking =
          Federation.inBackground(() -> sites.runAs("alice", command.getValue()));
      String denied = awaitRequest(directory, command.getKey());
      Federation.succeed("approve", directory, denied, "--deny");

      assertThat(Federation.await(asking).exit()).isEqualTo(ExitCode.FAILED);
      assertThat(asking.join().err())
          .contains("site c: refused by rule require-approval", "denied");
      assertThat(sites.releases("c", denied)).isEmpty();
    }
    assertThat(Federation.succeed("approve", directory).out()).contains("no request waits");
  }

  /** Returns the id of the request that {@code starling approve} lists. */
  private static String awaitRequest(String directory, String purpose) {
    Federation.await(
        "a request",
        () ->
            Federation.succeed("approve", directory)
                .out()
                .contains(": " + purpose + ", from alice"));
    return Federation.succeed("approve", directory).out().split(":", 2)[0];
  }

  @Test
  void shouldTellASiteThatItCannotBeReachedAtTheAddressThatItAdvertises() throws IOException {
    sites.create("c", PAIRS);
    // Holds a port on which nothing listens.
    try (Socket closed = new Socket()) {
      closed.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String advertised = "127.0.0.1:" + closed.getLocalPort();

      List<String> words = sites.nodeCommand("c", "--advertise", advertised);
      words.set(words.indexOf("--port") + 1, freePort());

      Capture site = Capture.of(words.toArray(String[]::new));

      assertThat(site.err())
          .contains(
              "cannot be reached from outside", advertised, "docs/sites.md#sites-behind-firewalls");
      assertThat(site.exit()).isEqualTo(ExitCode.ENVIRONMENT);
    }
  }

  @Test
  void shouldTellANodeAndTheDoctorThatTheyHaveFoundASite() throws IOException {
    List<String> options =
        List.of(
            "--bind",
            "127.0.0.1",
            "--port",
            freePort(),
            "--data-port",
            freePort(),
            "--lanes",
            "1",
            "--aeron-directory",
            folder.toString(),
            "--join",
            sites.contact(),
            "--cluster-name",
            sites.cluster(),
            "--tls",
            sites.of("b").toString());

    // The doctor goes first: the node's media driver is a process of its own, which holds the data
    // ports for a moment after the node has ended.
    Capture doctor =
        Capture.of(Stream.concat(Stream.of("doctor"), options.stream()).toArray(String[]::new));
    Capture node =
        Capture.of(Stream.concat(Stream.of("node"), options.stream()).toArray(String[]::new));

    assertThat(node.err()).contains("is a site", "starling node --site");
    assertThat(node.exit()).isEqualTo(ExitCode.ENVIRONMENT);
    assertThat(doctor.out())
        .as(doctor.err())
        .containsPattern("ok +.*a site accepts connections at " + sites.contact());
  }

  @Test
  void shouldTellASiteThatItHasFoundAPlainNode() throws IOException {
    sites.create("c", PAIRS);
    NodeSettings settings =
        NodeSettings.builder(sites.cluster(), "plain", "127.0.0.1")
            .aeronDirectory(folder)
            .tls(TlsSettings.of(sites.of("b")))
            .build();
    try (ClusterNode plain =
        ClusterNode.start(
            settings,
            fault -> {
              throw new AssertionError("the node broke", fault);
            })) {
      List<String> words = sites.nodeCommand("c");
      words.set(words.indexOf(sites.contact()), plain.address());

      Capture site = Capture.of(words.toArray(String[]::new));

      assertThat(site.err()).contains("is not a site", "--site DIR");
      assertThat(site.exit()).isEqualTo(ExitCode.ENVIRONMENT);
    }
  }

  @Test
  void shouldServeThePageAndTheMetricsOfASiteUntilItIsStopped() throws Exception {
    sites.create("c", PAIRS);
    Process process = sites.spawn("c", "--web");
    try {
      sites.awaitStatus("site c", status -> status.nodes().size() == 3);
      Matcher line =
          Pattern.compile("watch it at (\\S+)").matcher(Files.readString(folder.resolve("c.log")));
      assertThat(line.find()).isTrue();
      URI page = URI.create(line.group(1));
      CompletableFuture<Capture> training =
          Federation.inBackground(() ->
              sites.train(out, "--target", "ill", "--seconds", "600", "--patience", "100000"));
      List.of("a", "b", "c").forEach(site -> sites.awaitSteps(site, 50, training));

      Federation.await(
          "metrics of the run",
          () -> get(page.resolve("/metrics")).contains("starling_staleness_steps"));

      assertThat(get(page)).contains("watch.js");
      assertThat(get(page.resolve("/metrics")))
          .contains("starling_node_up", "starling_certificate_expiry_timestamp_seconds")
          .contains("starling_updates_total", "starling_learners_diverged 0")
          .contains("starling_staleness_updates", "starling_staleness_law_updates")
          .contains("starling_loss{of=\"median\"}", "starling_accuracy_ratio{of=\"median\"}")
          .doesNotContain("NaN");
      sites.runAs("alice", "stop");
      assertThat(Federation.await(training).exit()).isEqualTo(ExitCode.OK);
      assertThat(sites.runAs("c", "stop", "--node", "c").out()).contains("site c shuts down");
      assertThat(Federation.await(process.onExit()).exitValue()).isZero();
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static String freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return Integer.toString(socket.getLocalPort());
    }
  }

  private static String get(URI address) {
    HttpRequest request = HttpRequest.newBuilder(address).build();
    return Federation.await(
            HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString()))
        .body();
  }
}
