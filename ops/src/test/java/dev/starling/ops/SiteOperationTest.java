package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.ops.process.ExitCode;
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
    String id = Federation.json(run).get("run").asText();
    sites.leave("a");
    sites.leave("b");
    sites.start("b");
    Path later = folder.resolve("later");

    JsonNode fetched =
        Federation.json(
            sites.runAs("alice", "fetch", id, "--out", later.toString(), "--format", "json"));

    assertThat(later.resolve("model.npy")).hasSameBinaryContentAs(out.resolve("model.npy"));
    assertThat(fetched.at("/sites/0/fault/kind").asText()).isEqualTo("unreachable");
    assertThat(fetched.at("/sites/0/steps").asInt()).isEqualTo(50);
    assertThat(fetched.at("/sites/1/together/rows").asInt()).isEqualTo(Federation.TEST_ROWS);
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
    assertThat(table.get("mixed")).map(JsonNode::asText).containsExactly("a", "b");
    assertThat(table.at("/all/together/rows").asInt()).isEqualTo(2 * Federation.TEST_ROWS);
    assertThat(table.at("/sites/2/fault/kind").asText()).isEqualTo("disk");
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
        .map(entry -> entry.get("event").asText())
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

      assertThat(site.err()).contains("cannot be reached from outside", advertised, "docs/vpn.md");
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
            .tls(TlsSettings.in(sites.of("b")))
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
          Federation.inBackground(() -> sites.train(out, LONG_RUN));
      List.of("a", "b", "c").forEach(site -> sites.awaitSteps(site, 50, training));

      Federation.await(
          "metrics of the run", () -> get(page.resolve("/metrics")).contains("starling_updates"));

      assertThat(get(page)).contains("watch.js");
      assertThat(get(page.resolve("/metrics")))
          .contains("starling_node_up", "starling_certificate_expiry_timestamp_seconds")
          .doesNotContain("NaN")
          .doesNotContainPattern("(?m)^starling_(loss|accuracy)");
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
