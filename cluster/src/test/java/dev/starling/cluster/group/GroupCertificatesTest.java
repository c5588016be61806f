package dev.starling.cluster.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.EmbeddedDriver;
import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.tls.Role;
import dev.starling.cluster.tls.SiteCertificates;
import dev.starling.cluster.tls.TlsCredential;
import dev.starling.cluster.tls.TlsSettings;
import dev.starling.cluster.tls.Token;
import dev.starling.group.MemberSettings;
import dev.starling.learning.external.BufferTrainer;
import dev.starling.learning.external.HeaderWord;
import dev.starling.learning.external.SharedModel;
import dev.starling.learning.external.TensorLayout;
import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes in this JVM, with tokens, or with certificates that carry roles. */
@Timeout(300)
class GroupCertificatesTest {
  private static final TensorLayout LAYOUT = TensorLayout.ofVector(1);

  /** An address of this test alone, so that the search for members finds no other test's. */
  private final String host =
      "127.%d.%d.1"
          .formatted(200 + new SecureRandom().nextInt(50), new SecureRandom().nextInt(256));

  @TempDir private Path folder;

  @Test
  @Tag("rsa")
  void shouldNotStartWithTheCertificateOfASubmitter() throws Exception {
    GroupSettings alice = settings(new SiteCertificates(folder).issue("alice", Role.SUBMITTER));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> GroupNode.start(alice, LAYOUT, SharedModel.allocate(LAYOUT), () -> {}))
        .withMessageContainingAll("tls.pem is a submitter's", "with the role site");
  }

  @Test
  @Tag("system")
  void shouldAdmitASiteAndTellASubmitterWhyItIsRefused() throws Exception {
    SiteCertificates authority = new SiteCertificates(folder);
    TlsSettings north = authority.issue("north", Role.SITE);
    TlsSettings south = authority.issue("south", Role.SITE);
    TlsSettings alice = authority.issue("alice", Role.SUBMITTER);
    float[] late = {0};
    try (GroupNode first = join(north, new float[] {7});
        GroupNode second = join(south, late);
        ClusterClient site = connect(first, south)) {
      assertThat(late).containsOnly(7);
      assertThat(site.status().nodes()).isNotEmpty();
      assertThatThrownBy(() -> connect(second, alice).close())
          .isInstanceOf(NodeException.class)
          .hasMessageContainingAll("rejected this submitter's certificate", "with the role site");
    }
  }

  @Test
  @Tag("system")
  void shouldRefuseAWrongTokenAndIgnoreTheGroupOfAnotherUser() {
    Token token = Token.random();
    List<HostPort> listed = List.of(new HostPort(host, GroupSettings.DEFAULT_PORT));
    float[] wrong = {1};
    float[] neighbour = {2};
    float[] unlisted = {3};
    float[] right = {4};
    try (GroupNode first = join(settings("test", listed, token), new float[] {7});
        GroupNode other = join(settings("other", listed, Token.random()), neighbour)) {
      try (GroupNode refused = join(settings("test", listed, Token.random()), wrong)) {
        assertThatThrownBy(refused.joined()::join)
            .hasMessageContainingAll(first.address() + " has another token", Token.VARIABLE);
      }
      try (GroupNode namesake = join(settings("test", List.of(), Token.random()), unlisted);
          GroupNode second = join(settings("test", listed, token), right)) {
        assertThat(other.joined()).isCompletedWithValue(Optional.empty());
        assertThat(namesake.joined()).isCompletedWithValue(Optional.empty());
        assertThat(second.joined()).isCompletedWithValue(Optional.of(first.address()));
      }
      assertThat(List.of(wrong[0], neighbour[0], unlisted[0], right[0]))
          .containsExactly(1f, 2f, 3f, 7f);
      assertThat(first.failed()).isNotDone();
    }
  }

  private static ClusterClient connect(GroupNode node, TlsSettings tls) {
    return ClusterClient.connect(
        "starling", HostPort.parse(node.address(), 0), Optional.of(tls), ConfigFactory.empty());
  }

  private GroupNode join(TlsSettings tls, float[] parameters) {
    return join(settings(tls), parameters);
  }

  private static GroupNode join(GroupSettings settings, float[] parameters) {
    SharedModel shared = SharedModel.allocate(LAYOUT);
    BufferTrainer trainer = new BufferTrainer(shared, FloatBuffer.wrap(parameters), () -> 0);
    shared.set(HeaderWord.LOADED, 1);
    GroupNode node = GroupNode.start(settings, LAYOUT, shared, trainer::serveSnapshot);
    while (!node.joined().isDone()) {
      trainer.applyInbox();
      new SleepingMillisIdleStrategy(5).idle();
    }
    return node;
  }

  private GroupSettings settings(TlsSettings tls) {
    return settings("test", List.of(), tls);
  }

  private GroupSettings settings(String group, List<HostPort> nodes, TlsCredential tls) {
    return new GroupSettings(
        group,
        new HostPort(host, GroupSettings.DEFAULT_PORT),
        nodes,
        Duration.ofMinutes(2),
        new MemberSettings(1, 4, 1, MemberSettings.AUTO_BITS, 0, false),
        TransportChoice.AUTO,
        Optional.empty(),
        Optional.of(tls),
        EmbeddedDriver.defaultParent());
  }
}
