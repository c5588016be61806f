package dev.starling.cluster.probe;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.aeron.LaneUse;
import dev.starling.cluster.aeron.LinkProbe;
import dev.starling.cluster.aeron.Route;
import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.cluster.aeron.UdpMtu;
import dev.starling.cluster.joining.SeedList;
import dev.starling.cluster.messages.ProbeMessage;
import dev.starling.cluster.messages.ProbeMessage.Result;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor that takes a node's side in the tests of the data plane of {@code starling doctor
 * --join}.
 *
 * <p>Requests arrive over the control plane, so they need the token or a certificate. No request
 * names a host. The node sends a random ticket to the requester's address, and sends a probe only
 * to the address whose ticket is presented: a return-routability check, like a SYN cookie. A
 * requester therefore cannot direct a probe at a third party.
 */
public final class ProbeResponder {
  public static final String NAME = "probes";

  private static final Logger LOG = LoggerFactory.getLogger(ProbeResponder.class);
  private static final int MAX_TICKETS = 64;

  /** Each probe takes a thread and one log buffer in the media driver's directory. */
  private static final int MAX_CONCURRENT_PROBES = 4;

  private final Route route;
  private final String driverDirectory;
  private final NanoClock clock;
  private final Executor blocking;
  private final SecureRandom random = new SecureRandom();
  private final Semaphore permits = new Semaphore(MAX_CONCURRENT_PROBES);

  /** The host to which each unused ticket was sent, oldest first. */
  private final Map<Long, String> hosts = new LinkedHashMap<>();

  private ProbeResponder(Route route, String driverDirectory, NanoClock clock, Executor blocking) {
    this.route = route;
    this.driverDirectory = driverDirectory;
    this.clock = clock;
    this.blocking = blocking;
  }

  /**
   * Creates the responder of the node that listens on {@code route}, which must have data ports.
   */
  public static Behavior<ProbeMessage> create(
      Route route, String driverDirectory, NanoClock clock) {
    return Behaviors.setup(context -> {
      Executor blocking = context.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
      ProbeResponder responder = new ProbeResponder(route, driverDirectory, clock, blocking);
      return Behaviors.receiveMessage(responder::onMessage);
    });
  }

  private Behavior<ProbeMessage> onMessage(ProbeMessage message) {
    if (message instanceof ProbeMessage.GetTicket request) {
      issue(request.replyTo());
    } else if (message instanceof ProbeMessage.Receive request) {
      run(
          request.ticket(),
          request.replyTo(),
          (probe, host) -> Result.received(probe.receive(request.ticket(), request.plan())));
    } else if (message instanceof ProbeMessage.Send request) {
      run(request.ticket(), request.replyTo(), (probe, host) -> send(probe, host, request));
    }
    return Behaviors.same();
  }

  private void issue(ActorRef<ProbeMessage.Ticket> requester) {
    if (hosts.size() == MAX_TICKETS) {
      hosts.remove(hosts.keySet().iterator().next());
    }
    long number = random.nextLong();
    hosts.put(number, requester.path().address().getHost().orElse(route.host()));
    requester.tell(new ProbeMessage.Ticket(number, route));
  }

  private Result send(LinkProbe probe, String host, ProbeMessage.Send request) {
    HostPort target = HostPort.parse(host, request.port());
    if (SeedList.isName(target)) {
      // A name could resolve to another machine than the one that received the ticket.
      return Result.refused("it sends probes to IP addresses only");
    }
    int port = target.port();
    Route requester =
        new Route(
            "doctor",
            target.host(),
            PeerProber.DRIVER,
            port,
            1,
            1,
            request.availableBytes(),
            target.host(),
            port,
            UdpMtu.require(request.mtuBytes()),
            port,
            TransportChoice.AUTO,
            LaneUse.of(1));
    return Result.sent(probe.send(requester, request.ticket(), request.plan()));
  }

  private void run(
      long ticket, ActorRef<Result> replyTo, BiFunction<LinkProbe, String, Result> test) {
    String host = hosts.remove(ticket);
    if (host == null) {
      replyTo.tell(Result.refused("the ticket is unknown or used"));
    } else if (!permits.tryAcquire()) {
      replyTo.tell(Result.refused("it is busy with " + MAX_CONCURRENT_PROBES + " other probes"));
    } else {
      blocking.execute(() -> replyTo.tell(runBlocking(host, test)));
    }
  }

  private Result runBlocking(String host, BiFunction<LinkProbe, String, Result> test) {
    try (LinkProbe probe = LinkProbe.onDriver(driverDirectory, route, clock)) {
      return test.apply(probe, host);
    } catch (RuntimeException fault) {
      LOG.warn("a probe requested by {} failed: {}", host, fault.toString());
      return Result.refused("the probe failed; see the node's log");
    } finally {
      permits.release();
    }
  }
}
