package dev.starling.cluster.site;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.messages.ClusterStatus;
import dev.starling.platform.Daemons;
import dev.starling.site.Answer;
import dev.starling.site.Caller;
import dev.starling.site.Question;
import dev.starling.site.Site;
import dev.starling.site.SiteBuilder;
import dev.starling.site.SiteDirectory;
import dev.starling.site.SiteProtocol;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.LoggerFactory;

/** A running site. Thread-safe. */
public final class SiteNode implements AutoCloseable {
  private static final long CHORES_SECONDS = 5;
  private static final long STATUS_SECONDS = 3;

  private final Party self;
  private final SiteLinks links;
  private final SiteLoop loop = new SiteLoop();
  private final SiteListener listener;
  private final SiteSeeds seeds;
  private final boolean isResuming;
  private final ScheduledExecutorService chores =
      Executors.newSingleThreadScheduledExecutor(Daemons.named("site-chores"));

  /**
   * The settings of a site.
   *
   * @param version the Starling version
   * @param cluster the name that all sites of the federation share
   * @param host the address to bind
   * @param port the TCP port to bind; 0 picks a free one
   * @param advertised the public address of a site behind port forwarding; empty for none
   * @param seeds other sites; may include this one
   */
  public record Settings(
      SiteDirectory directory,
      Credentials credentials,
      String version,
      String cluster,
      String name,
      String host,
      int port,
      Optional<HostPort> advertised,
      List<HostPort> seeds) {}

  /**
   * Starts a site, which looks for its seeds in the background.
   *
   * @throws NodeException if the port cannot be bound
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The chores end with their executor.
  public SiteNode(Settings settings) {
    ServerSocket server = bind(settings.host(), settings.port());
    HostPort address =
        settings.advertised().orElse(new HostPort(settings.host(), server.getLocalPort()));
    self =
        new Party(
            settings.credentials(),
            settings.version(),
            settings.cluster(),
            settings.name(),
            address.toString());
    links =
        new SiteLinks(
            self,
            new PeerFilter(
                settings.name(), settings.directory().policy(), SystemNanoClock.INSTANCE));
    SiteProtocol protocol;
    try {
      protocol = new SiteProtocol(site(settings));
    } catch (RuntimeException fault) {
      CloseHelper.quietCloseAll(links, server);
      throw fault;
    }
    isResuming = protocol.isBusy();
    loop.start(protocol);
    listener = new SiteListener(server, self, links, loop);
    seeds = new SiteSeeds(self, links, settings.seeds());
    chores.scheduleWithFixedDelay(
        () -> {
          links.prune();
          self.credentials().checkExpiry();
        },
        0,
        CHORES_SECONDS,
        TimeUnit.SECONDS);
  }

  private Site site(Settings settings) {
    return SiteBuilder.builder()
        .name(settings.name())
        .version(settings.version())
        .policy(settings.directory().policy())
        .disk(settings.directory())
        .network(links)
        .worker(loop)
        .tickets(settings.credentials())
        .signatures(settings.credentials())
        .nanos(SystemNanoClock.INSTANCE)
        .epoch(SystemEpochClock.INSTANCE)
        .seeds(new SecureRandom()::nextLong)
        .log(LoggerFactory.getLogger(SiteNode.class))
        .build();
  }

  private static ServerSocket bind(String host, int port) {
    ServerSocket server = null;
    try {
      server = new ServerSocket();
      server.setReuseAddress(true);
      server.bind(new InetSocketAddress(host, port));
      return server;
    } catch (IOException fault) {
      CloseHelper.quietClose(server);
      throw new NodeException(
          "cannot listen on TCP port %d of %s (%s): stop the process that uses it, or choose another --port"
              .formatted(port, host, fault.getMessage()),
          fault);
    }
  }

  /** Returns the {@code HOST:PORT} at which other sites and commands reach this one. */
  public String address() {
    return self.address();
  }

  /**
   * Completes once the site is in touch with a seed, or needs none. Fails with a {@link
   * NodeException} if a seed does not fit, or cannot connect back. A site that returns to a run is
   * ready at once, since it has worked before.
   */
  public CompletableFuture<Void> ready() {
    return isResuming ? CompletableFuture.completedFuture(null) : seeds.joined();
  }

  /** Completes when the site has stopped working; it must still be closed. */
  public CompletableFuture<Void> ended() {
    return loop.ended();
  }

  /** Makes the site save its state and end. */
  public void stop() {
    loop.stop();
  }

  /** Returns the federation and its run as this site sees them, with its own measurements. */
  public ClusterStatus status() {
    CompletableFuture<ClusterStatus> status = new CompletableFuture<>();
    List<Answer.KnownSite> sites = new ArrayList<>(links.known());
    sites.add(new Answer.KnownSite(self.name(), self.address(), true));
    loop.offer(protocol ->
        protocol.onQuestion(
            Caller.LOCAL,
            new Question.GetStatus(),
            own ->
                status.complete(
                    FederationStatus.of(sites, List.of((Answer.Status) own), protocol.gauges()))));
    return status.orTimeout(STATUS_SECONDS, TimeUnit.SECONDS).join();
  }

  @Override
  public void close() {
    chores.shutdownNow();
    CloseHelper.closeAll(seeds, loop, listener, links);
  }
}
