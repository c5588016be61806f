package dev.starling.ops;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.cluster.site.Site;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import dev.starling.random.RandomStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemEpochClock;

/**
 * Sites with certificates in this process, and their submitter. Each site has a generated table in
 * which {@code ill} depends on {@code age} and {@code pain}, and whose ages differ from the
 * others'.
 */
final class Federation implements AutoCloseable {
  static final String HEADER = "age,weight,pain,ill\n";
  static final int TRAIN_ROWS = 60;
  static final int TEST_ROWS = 40;

  private static final long MAX_WAIT_MS = 120_000;
  private static final List<String> PAINS = List.of("dull", "none", "sharp");

  private final Path folder;
  private final String cluster = "sites-" + UUID.randomUUID().toString().substring(0, 8);
  private final Map<String, ClusterNode> nodes = new LinkedHashMap<>();
  private int runs;

  Federation(Path folder) {
    this.folder = folder;
    succeed("certificate", "authority", folder.resolve("ca").toString());
    certify("alice", "submitter");
  }

  static Capture succeed(String... words) {
    Capture run = Capture.of(words);
    assertThat(run.exit()).as(run.err()).isEqualTo(ExitCode.OK);
    return run;
  }

  /** Makes a short key, which is quick, and has the commands certify it. */
  void certify(String name, String role) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      String key =
          Base64.getMimeEncoder()
              .encodeToString(generator.generateKeyPair().getPrivate().getEncoded());
      Files.createDirectories(of(name));
      Files.writeString(
          TlsSettings.of(of(name)).key(),
          "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n");
    } catch (GeneralSecurityException | IOException fault) {
      throw new AssertionError(fault);
    }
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
    certify(site, "site");
    writeTables(site);
    Files.writeString(of(site).resolve("site.conf"), policy);
  }

  /** Starts a site in a process of its own, which the caller must end. */
  Process spawn(String site) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JvmFlags.inherited());
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    command.addAll(
        List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", classPath, Starling.class.getName()));
    command.addAll(List.of("node", "--site", of(site).toString(), "--port", "0", "--lanes", "1"));
    command.addAll(List.of("--join", contact().toString(), "--cluster-name", cluster));
    command.addAll(List.of("--bind", "127.0.0.1", "--aeron-directory", folder.toString()));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve(site + ".log").toFile()))
        .start();
  }

  /** Returns the settings of a node with that name's certificate, which joins the sites. */
  NodeSettings settings(String site, Config overrides) {
    return NodeSettings.builder(cluster, site, "127.0.0.1")
        .aeronDirectory(folder)
        .joins(nodes.isEmpty() ? List.of() : List.of(contact()))
        .tls(TlsSettings.in(of(site)))
        .overrides(overrides)
        .build();
  }

  void start(String site) {
    NodeSettings settings =
        settings(site, ConfigFactory.empty())
            .asSite(Site.open(of(site), TlsSettings.in(of(site)), "test"));
    nodes.put(
        site,
        ClusterNode.start(
            settings,
            fault -> {
              throw new AssertionError("the node broke", fault);
            }));
  }

  /** Lets a site leave the cluster, as Ctrl-C does. */
  void leave(String site) {
    try (ClusterNode node = nodes.remove(site)) {
      node.leave();
      node.whenEnded().toCompletableFuture().orTimeout(MAX_WAIT_MS, TimeUnit.MILLISECONDS).join();
    }
  }

  /** Releases a site that has left by itself. */
  void forget(String site) {
    nodes.remove(site).close();
  }

  private HostPort contact() {
    return HostPort.parse(nodes.values().iterator().next().address(), 0);
  }

  ClusterNode node(String site) {
    return nodes.get(site);
  }

  /** Runs {@code starling stop} with the certificate of {@code name}. */
  Capture stopAs(String name, String... options) {
    Stream<String> words =
        Stream.of(
            "stop",
            "--cluster",
            contact().toString(),
            "--cluster-name",
            cluster,
            "--tls",
            of(name).toString());
    return Capture.of(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
  }

  String address(String site) {
    return nodes.get(site).address();
  }

  ClusterClient connect(String name) {
    return ClusterClient.connect(
        cluster, contact(), TlsSettings.in(of(name)), ConfigFactory.empty());
  }

  /** Waits until the coordinator's status is as expected. */
  void await(String what, Predicate<ClusterStatus> isSo) {
    long untilMs = SystemEpochClock.INSTANCE.time() + MAX_WAIT_MS;
    try (ClusterClient client = connect("alice")) {
      for (ClusterStatus status = named(client.awaitCoordinator());
          !isSo.test(status);
          status = named(client.awaitCoordinator())) {
        assertThat(SystemEpochClock.INSTANCE.time()).as("%s: %s", what, status).isLessThan(untilMs);
        new SleepingMillisIdleStrategy(100).idle();
      }
    }
  }

  /** A submitter refuses a site that is listed under its address, also while it is joining. */
  private static ClusterStatus named(ClusterStatus status) {
    assertThat(status.nodes()).noneMatch(node -> node.name().equals(node.address()));
    return status;
  }

  void awaitSites() {
    await("all sites", status -> status.nodes().size() == nodes.size());
  }

  /** Runs {@code train --sites} as alice. */
  Capture train(Path out, String... options) {
    return trainAs(
        "alice",
        Interruption.none(),
        out,
        Stream.concat(Stream.of("--sites"), Stream.of(options)).toList());
  }

  /** Uses a new seed each time, because a run's id is made of the second and the seed. */
  Capture trainAs(String submitter, Interruption interruption, Path out, List<String> options) {
    TlsSettings tls = TlsSettings.of(of(submitter));
    List<String> words =
        new ArrayList<>(
            List.of(
                "train",
                "--cluster",
                contact().toString(),
                "--cluster-name",
                cluster,
                "--tls-key",
                tls.key().toString(),
                "--tls-certificate",
                tls.certificate().toString(),
                "--tls-authority",
                tls.authority().toString(),
                "--seed",
                Integer.toString(++runs),
                "--out",
                out.toString()));
    words.addAll(options);
    return Capture.of(interruption, words.toArray(new String[0]));
  }

  static JsonNode json(Path file) throws IOException {
    return new ObjectMapper().readTree(file.toFile());
  }

  /** Returns the entries of a site's audit log. */
  List<JsonNode> audit(String site) throws IOException {
    List<JsonNode> entries = new ArrayList<>();
    for (String line : Files.readAllLines(of(site).resolve("audit.jsonl"))) {
      entries.add(new ObjectMapper().readTree(line));
    }
    return entries;
  }

  @Override
  public void close() {
    List<ClusterNode> youngestFirst = new ArrayList<>(nodes.values());
    Collections.reverse(youngestFirst);
    CloseHelper.closeAll(youngestFirst);
  }
}
