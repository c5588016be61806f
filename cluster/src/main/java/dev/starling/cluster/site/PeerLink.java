package dev.starling.cluster.site;

import dev.starling.cluster.HostPort;
import dev.starling.platform.Daemons;
import dev.starling.site.LinkMessage;
import dev.starling.site.SiteMessage;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A site's connection to one other site, which a thread of its own opens, feeds and reopens.
 * Messages are dropped while there is no connection. Thread-safe.
 */
final class PeerLink implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
  private static final long MIN_RETRY_NS = 1_000_000_000;
  private static final long MAX_RETRY_NS = 10_000_000_000L;

  private final String address;
  private final PeerFilter filter;
  private final Party self;
  private final Supplier<List<String>> linkedAddresses;
  private final BlockingQueue<SiteMessage> queue = new LinkedBlockingQueue<>();
  private final Semaphore wakeUps = new Semaphore(0);
  private final Thread thread;

  /** Null while there is none. */
  private volatile SiteConnection connection;

  /** Empty until the first connection, and after the site has said goodbye or is excluded. */
  private volatile String name = "";

  private volatile long aliveNs = SystemNanoClock.INSTANCE.nanoTime();
  private volatile boolean isClosed;
  private String lastProblem = "";

  PeerLink(String address, Party self, PeerFilter filter, Supplier<List<String>> linkedAddresses) {
    this.address = address;
    this.self = self;
    this.filter = filter;
    this.linkedAddresses = linkedAddresses;
    thread = Daemons.start("site-link-" + address, this::run);
  }

  /**
   * Returns the pause before an address is dialled again. The pauses grow exponentially, and
   * prolong an outage by an eighth at most.
   */
  static long retryNs(long silentNs) {
    return Math.max(MIN_RETRY_NS, Math.min(MAX_RETRY_NS, silentNs / 8));
  }

  String address() {
    return address;
  }

  String name() {
    return name;
  }

  /** Leaves the site out of all lists until the link has connected again. */
  void forgetName() {
    name = "";
    CloseHelper.quietClose(connection);
  }

  boolean isConnected() {
    return connection != null && !name.isEmpty();
  }

  /** Returns the time since the link was last connected or asked for. */
  long idleNs() {
    return isConnected() ? 0 : SystemNanoClock.INSTANCE.nanoTime() - aliveNs;
  }

  /** Notes that the site is there, and tries again at once if the link is down. */
  void refresh() {
    aliveNs = SystemNanoClock.INSTANCE.nanoTime();
    if (!isConnected() && wakeUps.availablePermits() == 0) {
      wakeUps.release();
    }
  }

  void send(SiteMessage message) {
    if (isConnected()) {
      queue.add(message);
    }
  }

  private void run() {
    try {
      while (!isClosed) {
        connectAndFeed();
        boolean _ = isClosed || wakeUps.tryAcquire(retryNs(idleNs()), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void connectAndFeed() throws InterruptedException {
    try (SiteConnection opened =
        SiteConnection.open(HostPort.parse(address, 0), self, filter::admits)) {
      name = opened.siteName();
      lastProblem = "";
      queue.removeIf(message -> !(message instanceof LinkMessage.Goodbye));
      connection = opened;
      LOG.info("connected to site {} at {}", name, address);
      Thread watcher = Daemons.start("site-watch-" + address, () -> closeWhenSilent(opened));
      feed(opened);
      // The other site hangs up when it has read the goodbye. Closing first would reset the
      // connection at that site's next sign of life, and discard what the site has not read yet.
      watcher.join();
    } catch (ExcludedException excluded) {
      name = "";
      if (!excluded.getMessage().equals(lastProblem)) {
        lastProblem = excluded.getMessage();
        LOG.info("{}", lastProblem);
      }
    } catch (IOException | IllegalArgumentException fault) {
      String problem =
          isConnected()
              ? "lost the connection to site " + name
              : String.valueOf(fault.getMessage());
      if (!isClosed
          && (isConnected() || fault instanceof MisfitException)
          && !problem.equals(lastProblem)) {
        LOG.warn("{}; trying again", problem);
        lastProblem = problem;
      }
    } finally {
      aliveNs = connection == null ? aliveNs : SystemNanoClock.INSTANCE.nanoTime();
      connection = null;
    }
  }

  private void feed(SiteConnection opened) throws IOException, InterruptedException {
    long intervalNs = TimeUnit.MILLISECONDS.toNanos(SiteConnection.KEEP_ALIVE_MS);
    long presenceDueNs = SystemNanoClock.INSTANCE.nanoTime();
    Set<String> listed = new HashSet<>();
    SiteMessage message = null;
    while (!(message instanceof LinkMessage.Goodbye)) {
      long leftNs = presenceDueNs - SystemNanoClock.INSTANCE.nanoTime();
      message = leftNs > 0 ? queue.poll(leftNs, TimeUnit.NANOSECONDS) : null;
      if (message == null) {
        message =
            new LinkMessage.Presence(linkedAddresses.get().stream().filter(listed::add).toList());
        presenceDueNs = SystemNanoClock.INSTANCE.nanoTime() + intervalNs;
      }
      opened.send(message);
    }
  }

  /** The other site sends only signs of life here, so the read ends with the connection. */
  private static void closeWhenSilent(SiteConnection opened) {
    try (opened) {
      opened.receive(() -> {});
    } catch (IOException ended) {
      LOG.debug("a connection to a site has ended", ended);
    }
  }

  /** Tells the other site that this one shuts down; {@link #awaitEnd} waits for that. */
  void sayGoodbye() {
    isClosed = true;
    // Unlike other messages, the goodbye is kept for a handshake that is in progress.
    queue.add(new LinkMessage.Goodbye());
  }

  /** Waits until the other site has read the goodbye, or the connection has ended otherwise. */
  void awaitEnd(long timeoutNs) throws InterruptedException {
    if (isConnected()) {
      TimeUnit.NANOSECONDS.timedJoin(thread, timeoutNs);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
    CloseHelper.quietClose(connection);
  }
}
