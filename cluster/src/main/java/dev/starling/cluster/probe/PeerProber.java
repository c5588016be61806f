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
import dev.starling.cluster.aeron.LinkProbe;
import dev.starling.cluster.aeron.LinkTransport;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.TransportBudget;
import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.cluster.aeron.tcp.Ping;
import dev.starling.cluster.joining.AkkaSettings;
import dev.starling.cluster.joining.Build;
import dev.starling.cluster.joining.BuildGreeter;
import dev.starling.cluster.joining.JoinProbe;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.messages.ProbeMessage;
import dev.starling.cluster.messages.ProbeMessage.Result;
import dev.starling.cluster.messages.ProbeMessage.Ticket;
import dev.starling.cluster.tls.TlsCredential;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;

/**
 * Listens on the ports of a planned node, and tests the control plane and the data plane in both
 * directions to running nodes, without joining their cluster. Used by one thread; calls block for
 * seconds.
 */
public final class PeerProber implements AutoCloseable {
  /** Stands for the media driver of a prober in a {@link Route}; no node shares it. */
  static final String DRIVER = "probe";

  private static final int CONNECT_MILLIS = 5_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final long TERMINATION_SECONDS = 10;

  private final Settings settings;
  private final AdvertisedAddress outside;
  private final Route local;
  private final NanoClock clock;
  private final LinkProbe probe;
  private final ActorSystem<Void> system;

  /**
   * The settings of the planned node.
   *
   * @param control local TCP address
   * @param dataPort local UDP port
   * @param advertised empty if peers reach the local addresses directly
   * @param mtuBytes largest UDP payload
   * @param transport the transports to test
   * @param driverParent directory in which a media driver may keep its files
   */
  public record Settings(
      String cluster,
      HostPort control,
      int dataPort,
      Optional<AdvertisedAddress> advertised,
      int mtuBytes,
      TransportChoice transport,
      Path driverParent,
      TlsCredential tls) {}

  /**
   * A node with which the control plane works in both directions.
   *
   * @param control its canonical TCP address
   * @param route its name and data plane
   * @param transports those that both nodes allow, in the order in which a run prefers them
   * @param roundTripNs the round-trip time to a data port; -1 if none answers
   */
  public record Peer(
      HostPort control, Route route, List<LinkTransport> transports, long roundTripNs) {}

  /** Binds the control port and starts a media driver. */
  public PeerProber(Settings settings, NanoClock clock) {
    this.settings = settings;
    AdvertisedAddress named =
        settings
            .advertised()
            .orElseGet(() -> new AdvertisedAddress(settings.control(), settings.dataPort()));
    outside = new AdvertisedAddress(numeric(named.control()), named.dataPort());
    this.clock = clock;
    local =
        new Route(
                "doctor",
                settings.control().host(),
                DRIVER,
                settings.dataPort(),
                1,
                1,
                TransportBudget.ofEmbeddedDriver(settings.driverParent()).availableBytes(),
                outside.control().host(),
                outside.dataPort(),
                settings.mtuBytes())
            .withTransport(settings.transport());
    probe = LinkProbe.withOwnDriver(settings.driverParent(), local, clock);
    try {
      system =
          AkkaSettings.start(
              Behaviors.empty(),
              settings.cluster(),
              AkkaSettings.forwarded(
                  AkkaSettings.ofClient(
                      settings.control().host(), settings.control().port(), ConfigFactory.empty()),
                  Optional.of(outside.control())),
              settings.tls());
    } catch (RuntimeException fault) {
      probe.close();
      throw fault;
    }
  }

  /** Resolves a host name, because a node sends probes to IP addresses only. */
  private static HostPort numeric(HostPort address) {
    return SeedList.DNS.addresses(address).stream()
        .map(host -> new HostPort(host, address.port()))
        .min(SeedList.ORDER)
        .orElseThrow(
            () -> new NodeException("unknown host " + address.host() + ": check its name"));
  }

  /** Returns the TCP address to which peers connect back. */
  public HostPort controlAddress() {
    return outside.control();
  }

  /**
   * Tests the control plane to a node and back, and pings its data ports.
   *
   * @throws NodeException with one line that names the address and port that failed
   */
  public Peer connect(HostPort node) {
    HostPort reached = JoinProbe.require(node, settings.tls(), CONNECT_MILLIS);
    HostPort canonical = BuildGreeter.find(system, reached, Build.current(), TIMEOUT);
    Route route = ticket(canonical).route();
    List<LinkTransport> transports =
        Stream.of(LinkTransport.TCP, LinkTransport.UDP)
            .filter(each -> local.transport().allows(each) && route.transport().allows(each))
            .toList();
    return new Peer(canonical, route, transports, roundTripNs(route, transports));
  }

  private long roundTripNs(Route peer, List<LinkTransport> transports) {
    String host = peer.advertisedHost();
    for (LinkTransport transport : transports) {
      OptionalLong measuredNs =
          transport == LinkTransport.TCP
              ? Ping.overTcp(host, peer.advertisedTcpPort(), mtuBytes(peer), clock)
              : Ping.overUdp(host, peer.advertisedPort(), mtuBytes(peer), clock);
      if (measuredNs.isPresent()) {
        return measuredNs.getAsLong();
      }
    }
    return -1;
  }

  /**
   * Tests each transport from this machine to {@code peer}, and measures the first open one.
   *
   * @throws NodeException if the peer does not take part
   */
  public List<DataPath> sendTo(Peer peer) {
    return testEachTransport(peer, plan -> sendTo(peer, plan));
  }

  /**
   * Tests each transport from {@code peer} to this machine, and measures the first open one.
   *
   * @throws NodeException if the peer does not take part
   */
  public List<DataPath> receiveFrom(Peer peer) {
    return testEachTransport(peer, plan -> receiveFrom(peer, plan));
  }

  private static List<DataPath> testEachTransport(
      Peer peer, Function<LinkProbe.Plan, DataPath> test) {
    List<DataPath> paths = new ArrayList<>();
    for (LinkTransport transport : peer.transports()) {
      boolean isMeasured = paths.stream().noneMatch(DataPath::isOpen);
      paths.add(
          test.apply(
              new LinkProbe.Plan(transport == LinkTransport.TCP, isMeasured, peer.roundTripNs())));
    }
    return paths;
  }

  private DataPath sendTo(Peer peer, LinkProbe.Plan plan) {
    long ticket = ticket(peer.control()).number();
    CompletableFuture<Result> result =
        ask(peer.control(), replyTo -> new ProbeMessage.Receive(ticket, plan, replyTo));
    boolean isAnswered = probe.send(peer.route(), ticket, plan);
    return DataPath.of(
        plan.transport(),
        dataPort(peer.route(), plan),
        mtuBytes(peer.route()),
        isAnswered,
        accepted(peer, result).reception());
  }

  private DataPath receiveFrom(Peer peer, LinkProbe.Plan plan) {
    long ticket = ticket(peer.control()).number();
    HostPort target = dataPort(local, plan);
    int mtuBytes = mtuBytes(peer.route());
    CompletableFuture<Result> result =
        ask(
            peer.control(),
            replyTo ->
                new ProbeMessage.Send(
                    ticket, plan, target.port(), mtuBytes, local.availableBytes(), replyTo));
    LinkProbe.Reception reception = probe.receive(ticket, plan);
    return DataPath.of(
        plan.transport(), target, mtuBytes, accepted(peer, result).isAnswered(), reception);
  }

  private static HostPort dataPort(Route route, LinkProbe.Plan plan) {
    return new HostPort(
        route.advertisedHost(), plan.isTcp() ? route.advertisedTcpPort() : route.advertisedPort());
  }

  private int mtuBytes(Route peer) {
    return Math.min(settings.mtuBytes(), peer.mtuBytes());
  }

  private Ticket ticket(HostPort node) {
    return await(node, this.<Ticket>ask(node, ProbeMessage.GetTicket::new));
  }

  private static Result accepted(Peer peer, CompletableFuture<Result> answer) {
    Result result = await(peer.control(), answer);
    if (!result.refusal().isEmpty()) {
      throw new NodeException(
          "node " + peer.route().node() + " did not test the data plane: " + result.refusal());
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
      probe.close();
    }
  }
}
