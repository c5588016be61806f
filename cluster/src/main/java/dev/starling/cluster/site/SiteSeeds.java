package dev.starling.cluster.site;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.platform.Daemons;
import dev.starling.site.Answer;
import dev.starling.site.LinkMessage;
import dev.starling.site.SiteMessage;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings a site into touch with its seeds, at its start and whenever it has lost one. Every seed is
 * asked to connect back, so that a site behind a firewall learns of that at once. Thread-safe.
 */
final class SiteSeeds implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SiteSeeds.class);

  /** A seed that restarts, or an outage in one direction, can make one attempt look final. */
  private static final int ATTEMPTS_TO_FAIL = 2;

  private final Party self;
  private final SiteLinks links;
  private final CompletableFuture<Void> joined = new CompletableFuture<>();
  private final CountDownLatch closed = new CountDownLatch(1);

  /**
   * @param seeds may include this site, which then needs no other to be ready
   */
  SiteSeeds(Party self, SiteLinks links, List<HostPort> seeds) {
    this.self = self;
    this.links = links;
    if (seeds.isEmpty()) {
      joined.complete(null);
    }
    seeds.forEach(seed -> Daemons.start("site-seed-" + seed, () -> follow(seed)));
  }

  /**
   * Completes once a seed has connected back. Fails with a {@link NodeException} if a seed does not
   * fit or cannot connect back before that; a seed that is silent, or excluded by either policy, is
   * tried forever.
   */
  CompletableFuture<Void> joined() {
    return joined;
  }

  private void follow(HostPort seed) {
    String address = "";
    String said = "";
    int failures = 0;
    long aliveNs = SystemNanoClock.INSTANCE.nanoTime();
    try {
      do {
        if (address.equals(self.address()) || links.isConnected(address)) {
          aliveNs = SystemNanoClock.INSTANCE.nanoTime();
          continue;
        }
        try {
          address = greet(seed);
          failures = 0;
          joined.complete(null);
        } catch (IOException fault) {
          boolean isFinal = fault instanceof MisfitException;
          failures = isFinal ? failures + 1 : 0;
          String problem =
              isFinal || fault instanceof ExcludedException
                  ? fault.getMessage()
                  : "no site answers at " + seed + " (" + fault.getMessage() + "); trying again";
          if (failures >= ATTEMPTS_TO_FAIL
              && joined.completeExceptionally(new NodeException(problem, fault))) {
            said = problem;
          } else if (!problem.equals(said)
              && (isFinal ? failures >= ATTEMPTS_TO_FAIL : !joined.isDone())) {
            LOG.warn("{}", problem);
            said = problem;
          }
        }
      } while (!closed.await(
          PeerLink.retryNs(SystemNanoClock.INSTANCE.nanoTime() - aliveNs), TimeUnit.NANOSECONDS));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the address under which the site at {@code seed} is known. */
  private String greet(HostPort seed) throws IOException {
    if (seed.toString().equals(self.address())) {
      return self.address();
    }
    try (SiteConnection connection = SiteConnection.open(seed, self, links.filter()::admits)) {
      links.connect(connection.siteAddress());
      if (connection.siteAddress().equals(self.address())) {
        return self.address();
      }
      SiteMessage reply = connection.call(new LinkMessage.CallBack());
      if (reply instanceof Answer.Failure) {
        throw new MisfitException(
            "site %s already knows %d sites, which is the limit of a federation: start another with its own --cluster-name"
                .formatted(connection.siteName(), SiteLinks.MAX_SITES),
            null);
      }
      if (reply.equals(new LinkMessage.CalledBack(false))) {
        throw new MisfitException(
            "this site cannot be reached from outside: it reaches site %s, which cannot connect back to %s. Open or forward that TCP port, or use a VPN hub: see %s"
                .formatted(connection.siteName(), self.address(), SiteClient.VPN_PAGE),
            null);
      }
      return connection.siteAddress();
    }
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
