package dev.starling.cluster.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.joining.SiteFoundException;
import dev.starling.cluster.messages.ClusterStatus.NodeStatus;
import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.SiteCertificates;
import dev.starling.cluster.tls.Token;
import dev.starling.site.Answer;
import dev.starling.site.LinkMessage;
import dev.starling.site.Question;
import dev.starling.site.RunMessage;
import dev.starling.site.SiteCodec;
import dev.starling.site.SiteDirectory;
import dev.starling.site.SiteExports;
import dev.starling.site.SiteMessage;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tries the port of one site with other certificates, protocols and bytes. */
@Tag("rsa")
class SiteNodeTest {
  private static final String CLUSTER = "test";
  private static final String LOOPBACK = "127.0.0.1";
  private static final long SEED = 51;

  @TempDir static Path folder;
  private static Credentials north;
  private static Credentials south;
  private static Credentials alice;

  @TempDir Path directory;

  @BeforeAll
  static void issue() throws Exception {
    SiteCertificates authority = new SiteCertificates(folder);
    north = new Credentials(authority.issue("north", Role.SITE));
    south = new Credentials(authority.issue("south", Role.SITE));
    alice = new Credentials(authority.issue("alice", Role.SUBMITTER));
  }

  private SiteNode start(Credentials credentials, String policy) throws IOException {
    return start(directory, credentials, policy, List.of());
  }

  private static SiteNode start(
      Path directory, Credentials credentials, String policy, List<HostPort> seeds)
      throws IOException {
    Files.writeString(directory.resolve("train.csv"), "age,ill\n50,no\n");
    Files.writeString(directory.resolve("site.conf"), policy);
    return new SiteNode(
        new SiteNode.Settings(
            new SiteDirectory(directory, SystemEpochClock.INSTANCE, SiteExports.NONE),
            credentials,
            "1.0",
            CLUSTER,
            credentials.name().orElse("north"),
            LOOPBACK,
            0,
            Optional.empty(),
            seeds));
  }

  private static HostPort address(SiteNode site) {
    return HostPort.parse(site.address(), 0);
  }

  private static Answer ask(SiteNode site, Credentials caller, Question question) {
    try (SiteClient client = new SiteClient(Party.ofCommand(caller, "2.0", CLUSTER))) {
      return client.ask(client.identify(address(site)), question).join();
    }
  }

  /** Waits until a site is connected to one other site. */
  private static void awaitConnection(SiteNode site) {
    long deadlineNs = SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.MINUTES.toNanos(1);
    IdleStrategy idle = new SleepingMillisIdleStrategy(10);
    while (site.status().nodes().stream().filter(NodeStatus::isReachable).count() < 2) {
      assertThat(SystemNanoClock.INSTANCE.nanoTime()).as("a connection").isLessThan(deadlineNs);
      idle.idle();
    }
  }

  @Test
  void shouldCloseADirectoryThatWasReadableByAllUsers() throws IOException {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));

    start(north, "").close();

    assertThat(Files.getPosixFilePermissions(directory))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  static Stream<SiteMessage> messagesOfSites() {
    return Stream.of(
        new RunMessage.Ask("run", RunMessage.Item.FINAL_MODEL),
        new RunMessage.Ask("run", RunMessage.Item.TICKET),
        new RunMessage.Invitation("run"),
        new RunMessage.Receipt("run", 1, 2),
        new RunMessage.FinalModel("run", new float[1], true, true),
        new LinkMessage.Presence(List.of()));
  }

  @ParameterizedTest
  @MethodSource("messagesOfSites")
  void shouldHangUpOnASubmitterThatSendsTheMessageOfASite(SiteMessage message) throws IOException {
    try (SiteNode site = start(north, "");
        SiteConnection ofSite =
            SiteConnection.open(
                address(site), new Party(south, "1.0", CLUSTER, "south", site.address()));
        SiteConnection ofSubmitter =
            SiteConnection.open(
                address(site), new Party(alice, "1.0", CLUSTER, "south", site.address()))) {
      ofSite.send(message);
      ofSubmitter.send(message);

      assertThat(ofSite.call(new Question.GetStatus())).isInstanceOf(Answer.Status.class);
      assertThatIOException()
          .isThrownBy(() -> ofSubmitter.call(new Question.GetStatus()))
          .isNotInstanceOf(SocketTimeoutException.class);
    }
  }

  @Test
  void shouldRefuseAndNameASiteThatItsPolicyExcludesAndNotDialItsAddress() throws IOException {
    try (SiteNode site = start(north, "peers = [east]");
        ServerSocket chosen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Party expelled =
          new Party(south, "1.0", CLUSTER, "south", LOOPBACK + ":" + chosen.getLocalPort());

      assertThatExceptionOfType(ExcludedException.class)
          .isThrownBy(() -> SiteConnection.open(address(site), expelled))
          .withMessageContainingAll(site.address(), "rule peers", "add south to site.conf");

      Answer.Status status = (Answer.Status) ask(site, alice, new Question.GetStatus());
      assertThat(status.excluded()).containsExactly("south");
      assertThat(status.others()).isEmpty();
      chosen.setSoTimeout(300);
      assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(chosen::accept);
    }
  }

  @Test
  void shouldNotLinkWithASeedThatItsPolicyExcludes(@TempDir Path ofSouth) throws IOException {
    try (SiteNode seed = start(ofSouth, south, "", List.of());
        SiteNode site = start(directory, north, "peers = [east]", List.of(address(seed)))) {
      long deadlineNs = SystemNanoClock.INSTANCE.nanoTime() + TimeUnit.MINUTES.toNanos(1);
      while (((Answer.Status) ask(site, alice, new Question.GetStatus())).excluded().isEmpty()) {
        assertThat(SystemNanoClock.INSTANCE.nanoTime()).as("a refusal").isLessThan(deadlineNs);
      }

      assertThat(site.status().nodes()).hasSize(1);
      assertThat(site.ready()).isNotDone();
    }
  }

  @Test
  void shouldRefuseToJoinAFederationThatIsFull(@TempDir Path ofSouth) throws IOException {
    try (SiteNode seed = start(north, "");
        SiteConnection ofSite =
            SiteConnection.open(
                address(seed), new Party(south, "1.0", CLUSTER, "south", seed.address()))) {
      // Malformed, so that nothing is dialled.
      ofSite.send(
          new LinkMessage.Presence(
              IntStream.range(1, SiteLinks.MAX_SITES)
                  .mapToObj(site -> LOOPBACK + ":x" + site)
                  .toList()));
      assertThat(ofSite.call(new Question.GetStatus())).isInstanceOf(Answer.Status.class);

      try (SiteNode site = start(ofSouth, south, "", List.of(address(seed)))) {
        assertThatExceptionOfType(CompletionException.class)
            .isThrownBy(site.ready()::join)
            .withMessageContaining("site north already knows 256 sites");
      }
    }
  }

  @Test
  void shouldListAnAddressOnlyOnceOnALink() throws IOException {
    try (SiteNode site = start(north, "");
        ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Party peer =
          new Party(south, "1.0", CLUSTER, "south", LOOPBACK + ":" + server.getLocalPort());
      SiteConnection.open(address(site), peer).close();

      try (SiteConnection link = SiteConnection.accept(server.accept(), peer, any -> true)) {
        assertThat(link.receive(() -> {}))
            .isEqualTo(new LinkMessage.Presence(List.of(peer.address())));
        assertThat(link.receive(() -> {})).isEqualTo(new LinkMessage.Presence(List.of()));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "8, 1", "40, 5", "80, 10", "86400, 10"})
  void shouldDialASilentAddressLessAndLessOften(long silentSeconds, long pauseSeconds) {
    assertThat(PeerLink.retryNs(TimeUnit.SECONDS.toNanos(silentSeconds)))
        .isEqualTo(TimeUnit.SECONDS.toNanos(pauseSeconds));
  }

  @Test
  void shouldAcknowledgeAGoodbyeByHangingUp() throws IOException {
    try (SiteNode site = start(north, "");
        SiteConnection ofSite =
            SiteConnection.open(
                address(site), new Party(south, "1.0", CLUSTER, "south", site.address()))) {
      ofSite.send(new LinkMessage.Goodbye());

      assertThatIOException()
          .isThrownBy(() -> ofSite.call(new Question.GetStatus()))
          .isNotInstanceOf(SocketTimeoutException.class);
    }
  }

  @Test
  void shouldNoLongerListASiteOnceThatSiteHasClosed(@TempDir Path ofSouth) throws IOException {
    try (SiteNode staying = start(north, "")) {
      for (int round = 0; round < 5; round++) {
        try (SiteNode leaving = start(ofSouth, south, "", List.of(address(staying)))) {
          awaitConnection(staying);
          awaitConnection(leaving);
        }

        assertThat(staying.status().nodes()).as("round %d", round).hasSize(1);
      }
    }
  }

  @Test
  void shouldTakeNoNodeWithASubmittersCertificateForASite() throws IOException {
    try (SiteNode impostor = start(alice, "")) {
      assertThatExceptionOfType(NodeException.class)
          .isThrownBy(() -> ask(impostor, south, new Question.GetStatus()))
          .withMessageContaining("no certificate with the role site");
    }
  }

  @Test
  void shouldRefuseACallerWithoutACertificateIfThePolicyNamesItsSubmitters() throws IOException {
    Credentials none = new Credentials(Token.random());
    try (SiteNode site = start(none, "submitters = [alice]")) {
      assertThat(ask(site, none, new Question.GetOutcome("run")).toString())
          .contains("refused by rule submitters");
    }
  }

  @Test
  void shouldAnswerOnlyTheHolderOfItsTokenAndTellOthersTheRemedy() throws IOException {
    Credentials own = new Credentials(Token.random());
    Question status = new Question.GetStatus();
    try (SiteNode site = start(own, "")) {
      assertThatExceptionOfType(NodeException.class)
          .isThrownBy(() -> ask(site, new Credentials(Token.random()), status))
          .withMessageContainingAll("has another token", Token.VARIABLE);
      assertThatExceptionOfType(NodeException.class)
          .isThrownBy(() -> ask(site, alice, status))
          .withMessageContaining("uses a token, not certificates");
      assertThat(ask(site, own, status)).isInstanceOf(Answer.Status.class);
    }
    try (SiteNode site = start(north, "")) {
      assertThatExceptionOfType(NodeException.class)
          .isThrownBy(() -> ask(site, own, status))
          .withMessageContaining("uses certificates, not a token");
    }
  }

  @Test
  void shouldNameBothClusterNamesIfTheyDiffer() throws IOException {
    try (SiteNode site = start(north, "");
        SiteClient client = new SiteClient(Party.ofCommand(alice, "1.0", "other"))) {
      assertThatExceptionOfType(NodeException.class)
          .isThrownBy(() -> client.identify(address(site)))
          .withMessageContaining("has the cluster name 'test', not 'other': set --cluster-name");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3, 9.0, with site protocol 3, 1.0 with protocol 2",
    "1, 0.7.0, with site protocol 1, 1.0 with protocol 2"
  })
  void shouldNameBothVersionsIfTheOtherSideIsTooNewOrTooOld(
      int protocol, String version, String theirs, String ours) throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        SiteClient client = new SiteClient(Party.ofCommand(alice, "1.0", CLUSTER))) {
      HostPort address = new HostPort(LOOPBACK, server.getLocalPort());
      CompletableFuture<Answer.KnownSite> found =
          CompletableFuture.supplyAsync(
              () -> client.identify(address), task -> new Thread(task).start());
      try (Socket later = north.secure(server.accept(), false)) {
        byte[] hello =
            SiteCodec.encode(
                new LinkMessage.Hello(protocol, version, CLUSTER, "north", address.toString()));
        DataOutputStream out = new DataOutputStream(later.getOutputStream());
        out.writeBytes(SiteFoundException.PROTOCOL_NAME);
        out.writeInt(hello.length);
        out.write(hello);

        assertThatExceptionOfType(CompletionException.class)
            .isThrownBy(found::join)
            .withMessageContainingAll("site 'north'", "'" + version + "'", theirs, ours, "upgrade");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldGoOnAnsweringAfterGarbageOnItsPort(boolean isCertified) throws IOException {
    Credentials none = new Credentials(Token.random());
    Random random = new Random(SEED);
    try (SiteNode site = start(isCertified ? north : none, "");
        Socket silent = new Socket(InetAddress.getLoopbackAddress(), address(site).port())) {
      for (int round = 0; round < 30; round++) {
        byte[] garbage = new byte[random.nextInt(300)];
        random.nextBytes(garbage);
        ByteBuffer bytes = ByteBuffer.allocate(garbage.length + 32);
        if (round % 3 > 0) {
          bytes.put(SiteFoundException.PROTOCOL_NAME.getBytes(StandardCharsets.UTF_8));
          bytes.putInt(round % 3 == 1 ? garbage.length : random.nextInt());
        }
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), address(site).port())) {
          socket.getOutputStream().write(bytes.put(garbage).array());
        }
      }

      assertThat(silent.isConnected()).isTrue();
      assertThat(ask(site, isCertified ? alice : none, new Question.GetStatus()))
          .as("seed %d", SEED)
          .isInstanceOf(Answer.Status.class);
      assertThat(site.ended()).isNotDone();
    }
  }
}
