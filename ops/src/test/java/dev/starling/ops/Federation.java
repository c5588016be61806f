package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.site.Credentials;
import dev.starling.cluster.site.Party;
import dev.starling.cluster.site.SiteClient;
import dev.starling.cluster.site.SiteNode;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.federation.SiteFault;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.ops.sites.KnownSites;
import dev.starling.ops.sites.RunningSite;
import dev.starling.policy.SitePolicy;
import dev.starling.random.RandomStream;
import dev.starling.site.Answer;
import dev.starling.site.Answer.KnownSite;
import dev.starling.site.Question;
import dev.starling.site.SiteDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemEpochClock;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Sites in this process, and their submitter. Each site has a generated table in which {@code ill}
 * depends on {@code age} and {@code pain}, and whose ages differ from the others'.
 */
final class Federation implements AutoCloseable {
  static final String HEADER = "age,weight,pain,ill\n";
  static final int TRAIN_ROWS = 60;
  static final int TEST_ROWS = 40;

  static final String SCHEMA =
      """
      {"format": 2,
       "features": [{"name": "age", "range": [30, 65]}, {"name": "weight", "range": [60, 100]},
                    {"name": "pain", "words": ["dull", "none", "sharp"]}],
       "target": {"name": "ill", "classes": ["no", "yes"]}}
      """;

  private static final long MAX_WAIT_MS = 120_000;
  private static final List<String> PAINS = List.of("dull", "none", "sharp");

  private final Path folder;
  private final String cluster = "sites-" + UUID.randomUUID().toString().substring(0, 8);
  private final Map<String, SiteNode> nodes = new LinkedHashMap<>();
  private final Map<String, SiteClient> clients = new LinkedHashMap<>();
  private final AtomicInteger runs = new AtomicInteger();
  private final boolean isCertified;

  Federation(Path folder) {
    this(folder, true);
  }

  Federation(Path folder, boolean isCertified) {
    this(folder, isCertified, ReusedKeys::writeAuthority);
  }

  /** Returns a federation whose certificates no other federation accepts. */
  static Federation withOwnAuthority(Path folder) throws IOException, InterruptedException {
    // The child JVM has the C2 compiler, and so generates the key sooner than this one.
    Installation.Answer made =
        Installation.ofBuild(folder).starling("certificate", "authority", "ca");
    assertThat(made.code()).as(made.text()).isZero();
    return new Federation(folder, true, _ -> {});
  }

  private Federation(Path folder, boolean isCertified, Consumer<Path> writeAuthority) {
    this.folder = folder;
    this.isCertified = isCertified;
    if (isCertified) {
      writeAuthority.accept(folder.resolve("ca"));
      certify("alice", "submitter");
    }
  }

  static Capture succeed(String... words) {
    Capture run = Capture.of(words);
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return run;
  }

  /** Gives {@code name} a key, and has the commands certify it. */
  void certify(String name, String role) {
    ReusedKeys.writeKey(of(name), name);
    succeed("certificate", "request", of(name).toString(), "--name", name, "--role", role);
    String request = of(name).resolve("tls.csr").toString();
    succeed(
        "certificate",
        "sign",
        request,
        "--authority",
        of("ca").toString(),
        "--name",
        name,
        "--role",
        role);
  }

  /** Returns the directory of a site or a submitter. */
  Path of(String name) {
    return folder.resolve(name);
  }

  /** Returns a table; the seed is the site's name and the number of rows. */
  static String table(String site, int rows) {
    RandomStream random = RandomStream.named(rows, site, 0);
    int meanAge = 40 + 5 * (site.charAt(0) - 'a');
    StringBuilder table = new StringBuilder(HEADER);
    for (int row = 0; row < rows; row++) {
      long age = Math.round(meanAge + 10 * random.nextGaussian());
      int pain = row % PAINS.size();
      double risk = (age - 47) / 5.0 + (pain == 2 ? 2 : -1) + random.nextGaussian();
      table.append(
          age
              + ","
              + (60 + random.nextInt(40))
              + ","
              + PAINS.get(pain)
              + (risk > 0 ? ",yes\n" : ",no\n"));
    }
    return table.toString();
  }

  void writeTables(String site) throws IOException {
    Files.writeString(of(site).resolve("train.csv"), table(site, TRAIN_ROWS));
    Files.writeString(of(site).resolve("test.csv"), table(site, TEST_ROWS));
  }

  /** Creates and starts a site with that {@code site.conf}. */
  void add(String site, String policy) throws IOException {
    create(site, policy);
    start(site);
  }

  /** Writes a site's directory. */
  void create(String site, String policy) throws IOException {
    Files.createDirectories(of(site));
    if (isCertified) {
      certify(site, "site");
    }
    writeTables(site);
    Files.writeString(of(site).resolve("site.conf"), policy);
  }

  /** Starts a site in a process of its own, which the caller must end. */
  Process spawn(String site, String... options) throws IOException {
    List<String> command = StarlingJvm.command("-Xmx256m");
    command.addAll(nodeCommand(site, options));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve(site + ".log").toFile()))
        .start();
  }

  /** Returns the words of {@code starling node} for a site that joins the others. */
  List<String> nodeCommand(String site, String... options) {
    List<String> words = new ArrayList<>(List.of("node", "--site", of(site).toString()));
    words.addAll(List.of("--bind", "127.0.0.1", "--port", "0"));
    words.addAll(List.of("--join", contact(), "--cluster-name", cluster));
    words.addAll(List.of(options));
    return words;
  }

  Credentials credentials(String name) {
    return new Credentials(TlsCredential.orToken(TlsSettings.in(of(name))));
  }

  void start(String site) {
    start(site, "test");
  }

  /** Starts a site that states this version of Starling. */
  void start(String site, String version) {
    List<HostPort> seeds = nodes.isEmpty() ? List.of() : List.of(HostPort.parse(contact(), 0));
    SiteDirectory directory =
        new SiteDirectory(of(site), SystemEpochClock.INSTANCE, RunningSite.EXPORTS);
    nodes.put(
        site,
        new SiteNode(
            new SiteNode.Settings(
                directory,
                credentials(site),
                version,
                cluster,
                site,
                "127.0.0.1",
                0,
                Optional.empty(),
                seeds)));
  }

  /** Shuts a site down, as Ctrl-C does. */
  void leave(String site) {
    try (SiteNode node = nodes.remove(site)) {
      node.stop();
      await(node.ended());
    }
  }

  String cluster() {
    return cluster;
  }

  /** Returns the address of the oldest site. */
  String contact() {
    return nodes.values().iterator().next().address();
  }

  SiteNode node(String site) {
    return nodes.get(site);
  }

  String address(String site) {
    return nodes.get(site).address();
  }

  private Party party(String name) {
    return Party.ofCommand(credentials(name), "test", cluster);
  }

  /** Puts a question to a site, with the certificate of {@code name}. */
  Answer ask(String name, String site, Question question) {
    SiteClient client = clients.computeIfAbsent(name, any -> new SiteClient(party(name)));
    return await(client.ask(new KnownSite(site, address(site), true), question));
  }

  /** Returns the fault in an answer; {@link SiteFault#NONE} if the answer is no failure. */
  static SiteFault fault(Answer answer) {
    return answer instanceof Answer.Failure failure ? failure.fault() : SiteFault.NONE;
  }

  ClusterStatus status() {
    return awaitStatus("a status", any -> true);
  }

  /** Returns the first status that is as expected. */
  ClusterStatus awaitStatus(String what, Predicate<ClusterStatus> isSo) {
    try (KnownSites known = new KnownSites(party("alice"), HostPort.parse(contact(), 0))) {
      await(
          what,
          () -> {
            known.refresh();
            return isSo.test(known.status());
          });
      return known.status();
    }
  }

  /** Returns the first status in which a site has taken some steps in a command's run. */
  ClusterStatus awaitSteps(String site, long steps, CompletableFuture<Capture> training) {
    return awaitStatus(
        "steps of " + site,
        status -> {
          assertThat(training.getNow(null)).as("the command's end").isNull();
          return stepsOf(status, site) >= steps;
        });
  }

  static long stepsOf(ClusterStatus status, String site) {
    return status.nodes().stream()
        .filter(node -> node.name().equals(site))
        .flatMap(node -> node.report().stream())
        .mapToLong(report -> report.totals().get(LearnerCounter.STEPS))
        .sum();
  }

  /** Waits until every two sites in this process are connected, if their policies allow it. */
  void awaitSites() {
    nodes.forEach((name, node) -> {
      List<String> peers =
          nodes.keySet().stream()
              .filter(other -> allows(name, other) && allows(other, name))
              .map(this::address)
              .toList();
      await(
          "all sites",
          () ->
              node.status().nodes().stream()
                  .filter(ClusterStatus.NodeStatus::isReachable)
                  .map(ClusterStatus.NodeStatus::address)
                  .toList()
                  .containsAll(peers));
    });
  }

  private boolean allows(String site, String peer) {
    return SitePolicy.read(of(site)).allowsPeer(peer);
  }

  static void await(String what, BooleanSupplier isSo) {
    long untilMs = SystemEpochClock.INSTANCE.time() + MAX_WAIT_MS;
    while (!isSo.getAsBoolean()) {
      assertThat(SystemEpochClock.INSTANCE.time()).as("waiting for %s", what).isLessThan(untilMs);
      new SleepingMillisIdleStrategy(50).idle();
    }
  }

  static <T> T await(CompletableFuture<T> future) {
    return future.copy().orTimeout(MAX_WAIT_MS, TimeUnit.MILLISECONDS).join();
  }

  /** Runs a command on a thread of its own. */
  static CompletableFuture<Capture> inBackground(Supplier<Capture> command) {
    return CompletableFuture.supplyAsync(command, task -> new Thread(task).start());
  }

  /** Runs a command at the sites, with the certificate of {@code name}. */
  Capture runAs(String name, String... words) {
    return runAs(name, Interruption.none(), List.of(words));
  }

  private Capture runAs(String name, Interruption interruption, List<String> command) {
    List<String> words = new ArrayList<>(command);
    words.addAll(List.of("--cluster", contact(), "--cluster-name", cluster));
    if (isCertified) {
      words.addAll(List.of("--tls", of(name).toString()));
    }
    return Capture.of(interruption, words.toArray(String[]::new));
  }

  /** Runs {@code train --sites} as alice, at a high update rate unless the options set one. */
  Capture train(Path out, String... options) {
    List<String> words = new ArrayList<>(List.of("--sites"));
    words.addAll(List.of(options));
    if (!words.contains("--update-rate")) {
      words.addAll(List.of("--update-rate", "500"));
    }
    return trainAs("alice", Interruption.none(), out, words);
  }

  Capture trainAs(String submitter, Interruption interruption, Path out, List<String> options) {
    List<String> words = new ArrayList<>(List.of("train", "--out", out.toString()));
    words.addAll(List.of("--seed", Integer.toString(runs.incrementAndGet())));
    words.addAll(options);
    return runAs(submitter, interruption, words);
  }

  /** Returns the mean of the sites' AUCs. They have too few test rows for a pooled one. */
  static double meanAuc(JsonNode sitesJson) {
    return sitesJson.get("sites").findValues("together").stream()
        .mapToDouble(scores -> scores.get("rocAuc").asDouble())
        .average()
        .orElseThrow();
  }

  static JsonNode json(Path file) throws IOException {
    return new ObjectMapper().readTree(file.toFile());
  }

  /** Returns the JSON that a successful command has printed. */
  static JsonNode json(Capture command) throws IOException {
    assertThat(command.exit()).as(command.err()).isEqualTo(ExitCode.OK);
    return new ObjectMapper().readTree(command.out());
  }

  /** Returns the entries of a site's audit log. */
  List<JsonNode> audit(String site) throws IOException {
    List<JsonNode> entries = new ArrayList<>();
    Path file = of(site).resolve("audit.jsonl");
    for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
      entries.add(new ObjectMapper().readTree(line));
    }
    return entries;
  }

  /** Returns "WHAT RECEIVER" for each release that a site has recorded under a request's id. */
  List<String> releases(String site, String runId) throws IOException {
    List<String> releases = new ArrayList<>();
    for (JsonNode entry : audit(site)) {
      if (entry.get("run").asString().equals(runId) && entry.has("what")) {
        entry
            .get("to")
            .forEach(to -> releases.add(entry.get("what").asString() + " " + to.asString()));
      }
    }
    return releases;
  }

  /** Returns "EVENT CALLER RULE" of the last entry in a site's audit log. */
  String lastAudited(String site) throws IOException {
    List<JsonNode> audit = audit(site);
    JsonNode last = audit.get(audit.size() - 1);
    return Stream.of("event", "from", "rule")
        .map(key -> last.path(key).asString())
        .collect(Collectors.joining(" "))
        .strip();
  }

  @Override
  public void close() {
    CloseHelper.closeAll(clients.values());
    CloseHelper.closeAll(nodes.values());
  }
}
