package dev.starling.cluster.probe;

import akka.actor.ActorSelection;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.Patterns;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.AdvertisedAddress;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.UdpProbe;
import dev.starling.cluster.joining.AkkaSettings;
import dev.starling.cluster.joining.Build;
import dev.starling.cluster.joining.BuildGreeter;
import dev.starling.cluster.joining.JoinProbe;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.messages.ProbeMessage;
import dev.starling.cluster.messages.ProbeMessage.Result;
import dev.starling.cluster.messages.ProbeMessage.Ticket;
import dev.starling.cluster.tls.TlsSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.agrona.concurrent.NanoClock;

/**
 * Listens on the ports of a planned node, and tests TCP and UDP in both directions to running
 * nodes, without joining their cluster. Used by one thread; calls block for seconds.
 */
public final class PeerProber implements AutoCloseable {
  private static final int CONNECT_MILLIS = 5_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final long TERMINATION_SECONDS = 10;

  private final Settings settings;
  private final AdvertisedAddress outside;
  private final UdpProbe udp;
  private final ActorSystem<Void> system;

  /**
   * The settings of the planned node.
   *
   * @param control local TCP address
   * @param dataPort local UDP port
   * @param advertised empty if peers reach the local addresses directly
   * @param mtuBytes largest UDP payload
   * @param driverParent directory in which a media driver may keep its files
   */
  public record Settings(
      String cluster,
      HostPort control,
      int dataPort,
      Optional<AdvertisedAddress> advertised,
      int mtuBytes,
      Path driverParent,
      Optional<TlsSettings> tls) {}

  /**
   * A node with which TCP works in both directions.
   *
   * @param control its canonical TCP address
   * @param route its name and data plane
   */
  public record Peer(HostPort control, Route route) {}

  /** Binds the control port and starts a media driver. */
  public PeerProber(Settings settings, NanoClock clock) {
    this.settings = settings;
    AdvertisedAddress named =
        settings
            .advertised()
            .orElseGet(() -> new AdvertisedAddress(settings.control(), settings.dataPort()));
    outside = new AdvertisedAddress(numeric(named.control()), named.dataPort());
    udp = UdpProbe.withOwnDriver(settings.driverParent(), settings.mtuBytes(), clock);
    try {
      system =
          ActorSystem.create(
              Behaviors.empty(),
              settings.cluster(),
              AkkaSettings.forwarded(
                  AkkaSettings.ofClient(
                      settings.control().host(),
                      settings.control().port(),
                      settings.tls(),
                      ConfigFactory.empty()),
                  Optional.of(outside.control())));
    } catch (RuntimeException fault) {
      udp.close();
      throw fault;
    }
  }

  /** Resolves a host name, because a node sends probes to IP addresses only. */
  private static HostPort numeric(HostPort address) {
    return SeedList.DNS.addresses(address).stream()
        .map(host -> new HostPort(host, address.port()))
        .min(SeedList.ORDER)
        .orElseThrow(
            () -> new NodeException("unknown host " + address.host() + ": check its name", null));
  }

  /** Returns the TCP address to which peers connect back. */
  public HostPort controlAddress() {
    return outside.control();
  }

  /**
   * Tests TCP to a node and back.
   *
   * @throws NodeException with one line that names the address and port that failed
   */
  public Peer connect(HostPort node) {
    HostPort reached = JoinProbe.require(node, settings.tls(), CONNECT_MILLIS);
    HostPort canonical = BuildGreeter.find(system, reached, Build.current(), TIMEOUT);
    return new Peer(canonical, ticket(canonical).route());
  }

  /**
   * Tests UDP from this machine to the data port of {@code peer}.
   *
   * @throws NodeException if the peer does not take part
   */
  public UdpPath sendTo(Peer peer) {
    long ticket = ticket(peer.control()).number();
    CompletableFuture<Result> result =
        ask(peer.control(), replyTo -> new ProbeMessage.Receive(ticket, replyTo));
    HostPort target = new HostPort(peer.route().advertisedHost(), peer.route().advertisedPort());
    boolean isAnswered = udp.send(target.host(), target.port(), ticket, mtuBytes(peer));
    return UdpPath.of(target, mtuBytes(peer), isAnswered, accepted(peer, result).reception());
  }

  /**
   * Tests UDP from {@code peer} to the data port of this machine.
   *
   * @throws NodeException if the peer does not take part
   */
  public UdpPath receiveFrom(Peer peer) {
    long ticket = ticket(peer.control()).number();
    CompletableFuture<Result> result =
        ask(
            peer.control(),
            replyTo -> new ProbeMessage.Send(ticket, outside.dataPort(), mtuBytes(peer), replyTo));
    UdpProbe.Reception reception =
        udp.receive(settings.control().host(), settings.dataPort(), ticket);
    return UdpPath.of(
        outside.data(), mtuBytes(peer), accepted(peer, result).isAnswered(), reception);
  }

  private int mtuBytes(Peer peer) {
    return Math.min(settings.mtuBytes(), peer.route().mtuBytes());
  }

  private Ticket ticket(HostPort node) {
    return await(node, this.<Ticket>ask(node, ProbeMessage.GetTicket::new));
  }

  private static Result accepted(Peer peer, CompletableFuture<Result> answer) {
    Result result = await(peer.control(), answer);
    if (!result.refusal().isEmpty()) {
      throw new NodeException(
          "node " + peer.route().node() + " did not test UDP: " + result.refusal(), null);
    }
    return result;
  }

  // The type of the reply follows from the request.
  @SuppressWarnings("unchecked")
  private <A> CompletableFuture<A> ask(HostPort node, Function<ActorRef<A>, ProbeMessage> request) {
    ActorSelection responder =
        Adapter.toClassic(system)
            .actorSelection(
                "akka://%s@%s/user/%s".formatted(settings.cluster(), node, ProbeResponder.NAME));
    return Patterns.askWithReplyTo(
            responder, replyTo -> request.apply(Adapter.<A>toTyped(replyTo)), TIMEOUT)
        .thenApply(reply -> (A) reply)
        .toCompletableFuture();
  }

  private static <A> A await(HostPort node, CompletableFuture<A> answer) {
    try {
      return answer.join();
    } catch (CompletionException silent) {
      throw new NodeException(
          "the node at %s did not answer a probe request within %d s: check that starling node runs there"
              .formatted(node, TIMEOUT.toSeconds()),
          silent);
    }
  }

  @Override
  public void close() {
    try {
      AkkaSettings.terminate(system, TERMINATION_SECONDS);
    } finally {
      udp.close();
    }
  }
}
