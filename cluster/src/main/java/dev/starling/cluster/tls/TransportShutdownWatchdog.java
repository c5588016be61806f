package dev.starling.cluster.tls;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ExtendedActorSystem;
import akka.actor.Props;
import akka.actor.Terminated;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts Artery's streams if they keep a terminating actor system alive.
 *
 * <p>Akka 2.8.5 shuts Artery down by failing each outbound stream, and then waits without a timeout
 * for the streams to end. In a race, the failure reaches the TLS stage as a normal completion.
 * Artery configures that stage with {@code IgnoreComplete}, so the connection stays open for as
 * long as the peer lives. Plain TCP closes the connection in both cases.
 *
 * <p>The grace period starts when the user guardian has stopped, which is also when Akka starts to
 * flush the transport. Leaving the cluster and stopping actors are therefore never cut short. Akka
 * has no public API for the transport's materializers, so this class uses the internal one.
 */
final class TransportShutdownWatchdog extends AbstractActorWithTimers {
  private static final Logger LOG = LoggerFactory.getLogger(TransportShutdownWatchdog.class);
  private static final String FLUSH_TIMEOUT = "akka.remote.artery.advanced.shutdown-flush-timeout";
  private static final Duration GRACE_AFTER_FLUSH = Duration.ofMillis(200);

  private enum Timer {
    GRACE_ELAPSED
  }

  private final ExtendedActorSystem system;

  private TransportShutdownWatchdog(ExtendedActorSystem system) {
    this.system = system;
  }

  /** Starts the watchdog as a system actor, which outlives the transport. */
  static void start(ExtendedActorSystem system) {
    system.systemActorOf(
        Props.create(TransportShutdownWatchdog.class, () -> new TransportShutdownWatchdog(system)),
        "starling-transport-watchdog");
  }

  @Override
  public void preStart() {
    getContext().watch(system.guardian());
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder()
        .match(Terminated.class, guardian -> startGracePeriod())
        .matchEquals(Timer.GRACE_ELAPSED, elapsed -> abortStreams())
        .build();
  }

  private void startGracePeriod() {
    Duration grace = system.settings().config().getDuration(FLUSH_TIMEOUT).plus(GRACE_AFTER_FLUSH);
    getTimers().startSingleTimer(Timer.GRACE_ELAPSED, Timer.GRACE_ELAPSED, grace);
  }

  private void abortStreams() {
    ArteryTransport transport =
        (ArteryTransport) ((RemoteActorRefProvider) system.provider()).transport();
    if (!transport.isShutdown()) {
      // Artery would restart streams that fail before its shutdown has begun.
      startGracePeriod();
      return;
    }
    LOG.debug("aborting the TLS connections that are still open after the flush");
    transport.materializer().shutdown();
    transport.controlMaterializer().shutdown();
  }
}
