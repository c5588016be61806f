package dev.starling.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.LinkProbe;
import dev.starling.cluster.aeron.LinkTransport;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.cluster.aeron.UdpPort;
import dev.starling.cluster.joining.AkkaSettings;
import dev.starling.cluster.messages.ProbeMessage;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.cluster.probe.DataPath;
import dev.starling.cluster.probe.PeerProber;
import dev.starling.cluster.probe.ProbeResponder;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.agrona.concurrent.SystemNanoClock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may make a node take part in a probe. */
class PeerProbeTest {
  private static final String HERE = "127.0.0.1";
  private static final String CLUSTER = "probed-" + ProcessHandle.current().pid();

  @TempDir Path folder;

  @Test
  @Tag("system")
  void shouldProbeOnlyWithTheHolderOfACertificate() throws Exception {
    CertificatesForTests certificates =
        CertificatesForTests.in(folder).authority("ours").authority("theirs");
    TlsSettings ours = certificates.node("member", "ours", "starling");
    TlsSettings foreign = certificates.node("stranger", "theirs", "starling");
    TlsSettings stranger =
        new TlsSettings(
            foreign.key(),
            foreign.certificate(),
            certificates.concatenate("both.pem", "ours", "theirs"));
    try (ClusterNode node = ClusterNode.start(node(ours), fault -> {})) {
      HostPort address = HostPort.parse(node.address(), 0);
      try (PeerProber prober = prober(ours)) {
        PeerProber.Peer peer = prober.connect(address);
        assertThat(peer.roundTripNs()).isPositive();
        for (List<DataPath> paths : List.of(prober.sendTo(peer), prober.receiveFrom(peer))) {
          assertThat(paths)
              .extracting(DataPath::transport)
              .containsExactly(LinkTransport.TCP, LinkTransport.UDP);
          assertThat(paths).allMatch(path -> path.isOpen() && path.mtuBytes() == 1216);
          assertThat(paths)
              .extracting(path -> path.bytesPerSecond() > 0)
              .containsExactly(true, false);
        }
      }
      assertRefused(address, Token.random(), "uses certificates, not a token");
      assertRefused(address, stranger, "rejected this node's certificate");
    }
  }

  @Test
  void shouldAcceptOnlyATicketThatItIssuedAndOnlyOnce() {
    Route route = new Route("n1", HERE, "", 1, 1, 1);
    ActorSystem<ProbeMessage> responder =
        ActorSystem.create(
            ProbeResponder.create(route, folder.toString(), SystemNanoClock.INSTANCE),
            CLUSTER,
            AkkaSettings.ofClient(HERE, 0, ConfigFactory.empty()));
    try {
      long issued =
          PeerProbeTest.<ProbeMessage.Ticket>ask(responder, ProbeMessage.GetTicket::new).number();
      assertThat(send(responder, issued + 1)).isEqualTo("the ticket is unknown or used");
      // The ticket is accepted; the probe then finds no media driver in the folder.
      assertThat(send(responder, issued)).startsWith("the probe failed");
      assertThat(send(responder, issued)).isEqualTo("the ticket is unknown or used");
    } finally {
      responder.terminate();
      responder.getWhenTerminated().toCompletableFuture().join();
    }
  }

  private static String send(ActorSystem<ProbeMessage> responder, long ticket) {
    int port = UdpPort.choose(HERE, UdpPort.ANY);
    LinkProbe.Plan plan = new LinkProbe.Plan(false, false, -1);
    return PeerProbeTest.<ProbeMessage.Result>ask(
            responder,
            replyTo -> new ProbeMessage.Send(ticket, plan, port, 1408, Long.MAX_VALUE, replyTo))
        .refusal();
  }

  private static <A> A ask(
      ActorSystem<ProbeMessage> responder, Function<ActorRef<A>, ProbeMessage> request) {
    return AskPattern.<ProbeMessage, A>ask(
            responder, request::apply, Duration.ofMinutes(1), responder.scheduler())
        .toCompletableFuture()
        .join();
  }

  private void assertRefused(HostPort node, TlsCredential tls, String reason) throws IOException {
    try (PeerProber prober = prober(tls)) {
      assertThatExceptionOfType(NodeException.class)
          .isThrownBy(() -> prober.connect(node))
          .withMessageContaining(reason);
    }
  }

  private static NodeSettings node(TlsCredential tls) {
    return NodeSettings.builder(CLUSTER, "n1", HERE).mtu(1216).tls(tls).build();
  }

  private PeerProber prober(TlsCredential tls) throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    return new PeerProber(
        new PeerProber.Settings(
            CLUSTER,
            new HostPort(HERE, port),
            UdpPort.choose(HERE, UdpPort.ANY),
            Optional.empty(),
            1472,
            TransportChoice.AUTO,
            folder,
            tls),
        SystemNanoClock.INSTANCE);
  }
}
