package dev.starling.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import akka.actor.CoordinatedShutdown;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.joining.JoinProbe;
import dev.starling.cluster.membership.TestMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Tag("system")
class TlsClusterTest {
  private static final int TIMEOUT_MS = 30_000;

  @TempDir private static Path folder;
  private static CertificatesForTests certificates;
  private static TlsSettings first;
  private static TlsSettings second;
  private static TlsSettings stranger;
  private static TlsSettings other;

  @BeforeAll
  static void makeCertificates() throws IOException, InterruptedException {
    certificates = CertificatesForTests.in(folder).authority("ours").authority("theirs");
    first = certificates.node("first", "ours", "starling");
    second = certificates.node("second", "ours", "starling");
    stranger = certificates.node("stranger", "theirs", "starling");
    other = certificates.node("other", "ours", "finch");
  }

  @Test
  void shouldFormAClusterOverTls() {
    try (TestMember seed = new TestMember(first).form();
        TestMember joining = new TestMember(second)) {
      JoinProbe.require(new HostPort("127.0.0.1", seed.port()), second, TIMEOUT_MS);
      joining.join(seed).awaitUp();
      joining.awaitMembers(2);
    }
  }

  @Test
  void shouldKeepOutANodeWithoutACertificateOrOfAnotherAuthorityOrName() {
    try (TestMember seed = new TestMember(first).form();
        TestMember without = new TestMember(TestMember.IMPATIENT);
        TestMember foreign = new TestMember(TestMember.IMPATIENT, stranger);
        TestMember misnamed = new TestMember(TestMember.IMPATIENT, other)) {
      misnamed.join(seed);
      without.join(seed);
      foreign.join(seed);
      assertThat(without.awaitEnd()).isSameAs(CoordinatedShutdown.clusterJoinUnsuccessfulReason());
      assertThat(foreign.awaitEnd()).isSameAs(CoordinatedShutdown.clusterJoinUnsuccessfulReason());
      assertThat(misnamed.awaitEnd()).isSameAs(CoordinatedShutdown.clusterJoinUnsuccessfulReason());
      assertThat(seed.members()).isEqualTo(1);
      assertThat(whyNot(seed, Token.random())).contains("uses certificates", "--tls DIR");
      assertThat(whyNot(seed, stranger))
          .contains(
              "127.0.0.1:" + seed.port(), "is not signed by an authority in cluster.tls.authority");
      assertThat(whyNot(seed, other)).contains("is for [starling], this node's for [finch]");
    }
  }

  @Test
  void shouldLogTheRemedyOnceForAPeerWithAToken() {
    Logger logger = (Logger) LoggerFactory.getLogger(TlsSettings.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    try (TestMember seed = new TestMember(first).form()) {
      Token token = Token.random();
      assertThat(List.of(whyNot(seed, token), whyNot(seed, token)))
          .allMatch(error -> error.contains("uses certificates"));
    } finally {
      logger.detachAppender(log);
    }
    assertThat(log.list)
        .singleElement()
        .asString()
        .contains("a token instead of a certificate", "--tls DIR");
  }

  @Test
  void shouldTellThatTheOtherNodeDoesNotTrustThisOne() throws IOException {
    Path both = certificates.concatenate("both.pem", "ours", "theirs");
    TlsSettings trusting = new TlsSettings(second.key(), second.certificate(), both);
    try (TestMember seed = new TestMember(stranger).form()) {
      assertThat(whyNot(seed, trusting)).contains("rejected this node's certificate");
    }
  }

  @Test
  void shouldTellThatANodeIsThereWithoutTlsOrNotAtAll() {
    int port;
    try (TestMember seed = new TestMember(ConfigFactory.empty()).form()) {
      port = seed.port();
      assertThat(whyNot(seed, first)).contains("does not use TLS");
    }
    assertThatExceptionOfType(NodeException.class)
        .isThrownBy(() -> JoinProbe.require(new HostPort("127.0.0.1", port), first, TIMEOUT_MS))
        .withMessage(
            "no node is listening at 127.0.0.1:"
                + port
                + ": start it, wait if it is still starting, or check its port");
    assertThatExceptionOfType(NodeException.class)
        .isThrownBy(() -> JoinProbe.require(new HostPort("no.such.name.invalid", 1), first, 1000))
        .withMessageContaining("unknown host no.such.name.invalid");
  }

  @Test
  void shouldNotTakeAHandshakeThatTimesOutForANodeWithoutTls() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      HostPort address = new HostPort("127.0.0.1", silent.getLocalPort());

      assertThat(messageOf(() -> JoinProbe.require(address, first, 500)))
          .contains("did not complete the TLS handshake in time")
          .doesNotContain("does not use TLS");
    }
  }

  @Test
  void shouldNameTheFileThatCannotBeUsed() throws IOException {
    Path absent = folder.resolve("absent.pem");
    assertThat(refusal(new TlsSettings(first.key(), absent, first.authority())))
        .isEqualTo("cluster.tls.certificate = " + absent + " does not exist");
    Path text = Files.writeString(folder.resolve("text.key"), "no key");
    assertThat(refusal(new TlsSettings(text, first.certificate(), first.authority())))
        .startsWith(
            "cluster.tls.key = " + text + " is not a PEM file that contains only a private key");
    assertThat(refusal(new TlsSettings(first.key(), text, first.authority())))
        .startsWith("cluster.tls.certificate = " + text + " is not a PEM certificate");
    assertThat(refusal(new TlsSettings(second.key(), first.certificate(), first.authority())))
        .endsWith("does not match the key in " + second.key());
    assertThat(refusal(new TlsSettings(first.key(), first.certificate(), stranger.authority())))
        .contains(
            "was not signed by the authority in " + stranger.authority(), "issuer is CN=ours");
  }

  @Test
  void shouldTakeKeysAsOpensslWritesThemOrSayWhatConvertsThem()
      throws IOException, InterruptedException {
    certificates.openssl("rsa -in first.key -traditional -out pkcs1.key");
    assertThat(withKey("pkcs1.key").requireUsable().key()).hasFileName("pkcs1.key");

    certificates.openssl("pkcs8 -topk8 -in first.key -passout pass:secret -out closed.key");
    Path closed = folder.resolve("closed.key");
    assertThat(refusal(withKey("closed.key")))
        .startsWith("cluster.tls.key = " + closed + " is password-protected")
        .endsWith("openssl pkey -in " + closed + " -out " + closed + ".pem");

    certificates.openssl(
        "pkcs12 -export -in first.pem -inkey first.key -passout pass: -out first.p12");
    certificates.openssl("pkcs12 -in first.p12 -passin pass: -nodes -nocerts -out bag.key");
    certificates.openssl("pkcs12 -in first.p12 -passin pass: -nokeys -out bag.pem");
    Path bag = folder.resolve("bag.key");
    assertThat(bag).content().startsWith("Bag Attributes");
    assertThat(refusal(withKey("bag.key")))
        .startsWith(
            "cluster.tls.key = " + bag + " is not a PEM file that contains only a private key")
        .endsWith("openssl pkey -in " + bag + " -out " + bag + ".pem");
    certificates.openssl("pkey -in bag.key -out bag.key.pem");
    assertThat(
            new TlsSettings(
                    folder.resolve("bag.key.pem"), folder.resolve("bag.pem"), first.authority())
                .requireUsable()
                .certificate())
        .hasFileName("bag.pem");

    certificates.openssl("ecparam -name prime256v1 -genkey -out sec1.key");
    assertThat(refusal(withKey("sec1.key"))).contains("is an EC key", "openssl req -newkey rsa");
    certificates.openssl("pkey -in sec1.key -out ec.key");
    assertThat(refusal(withKey("ec.key"))).contains("contains no RSA key");
  }

  private static TlsSettings withKey(String name) {
    return new TlsSettings(folder.resolve(name), first.certificate(), first.authority());
  }

  @Test
  void shouldAdmitOnlyTheHoldersOfItsTokenWhateverTheSettingsOfAkkaSay() {
    Token token = Token.random();
    Config plain = ConfigFactory.parseString("akka.remote.artery.transport = tcp");
    try (TestMember seed = new TestMember(plain, token).form();
        TestMember holder = new TestMember(Token.parse(token.reveal(), "a copy"));
        TestMember without = new TestMember(TestMember.IMPATIENT);
        TestMember foreign = new TestMember(TestMember.IMPATIENT, Token.random())) {
      without.join(seed);
      foreign.join(seed);
      holder.join(seed).awaitUp();
      assertThat(without.awaitEnd()).isSameAs(CoordinatedShutdown.clusterJoinUnsuccessfulReason());
      assertThat(foreign.awaitEnd()).isSameAs(CoordinatedShutdown.clusterJoinUnsuccessfulReason());
      assertThat(seed.members()).isEqualTo(2);
      assertThat(whyNot(seed, first)).contains("uses a token, not certificates");
    }
  }

  private static String whyNot(TestMember seed, TlsCredential tls) {
    return messageOf(
        () -> JoinProbe.require(new HostPort("127.0.0.1", seed.port()), tls, TIMEOUT_MS));
  }

  private static String refusal(TlsSettings settings) {
    return messageOf(settings::requireUsable);
  }

  private static String messageOf(Runnable refused) {
    try {
      refused.run();
    } catch (NodeException expected) {
      return expected.getMessage();
    }
    throw new AssertionError("was not refused");
  }
}
