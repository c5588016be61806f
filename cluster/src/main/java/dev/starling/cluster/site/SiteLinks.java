package dev.starling.cluster.site;

import dev.starling.federation.SiteRequest;
import dev.starling.site.Answer;
import dev.starling.site.RunMessage;
import dev.starling.site.SiteNetwork;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A site's links to all other sites that it has heard of, and that its policy admits. It learns
 * addresses from its seeds, from sites that connect to it, and from their lists of sites. No site
 * is ever removed for being slow or silent; an address is only forgotten after a long time.
 * Thread-safe.
 */
final class SiteLinks implements SiteNetwork, AutoCloseable {
  /** Sites of a federation; bounds the threads and connections that others make this one start. */
  static final int MAX_SITES = 256;

  /** Longer than any run waits for a site. */
  private static final long FORGET_NS = TimeUnit.SECONDS.toNanos(2L * SiteRequest.MAX_WAIT_SECONDS);

  /** How long a site that shuts down waits, in total, for the others to read its goodbye. */
  private static final long GOODBYE_NS = TimeUnit.SECONDS.toNanos(3);

  private final Party self;
  private final PeerFilter filter;
  private final Map<String, PeerLink> byAddress = new ConcurrentSkipListMap<>();
  private boolean isClosed;

  SiteLinks(Party self, PeerFilter filter) {
    this.self = self;
    this.filter = filter;
  }

  PeerFilter filter() {
    return filter;
  }

  @Override
  public void send(String site, RunMessage message) {
    for (PeerLink link : byAddress.values()) {
      if (link.isConnected() && link.name().equals(site)) {
        link.send(message);
        return;
      }
    }
  }

  @Override
  public Set<String> connected() {
    return byAddress.values().stream()
        .filter(PeerLink::isConnected)
        .map(PeerLink::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public synchronized void connect(String address) {
    PeerLink known = byAddress.get(address);
    if (known != null) {
      known.refresh();
    } else if (!isClosed && !address.equals(self.address()) && hasRoomFor(address)) {
      byAddress.put(address, new PeerLink(address, self, filter, this::linkedAddresses));
    }
  }

  /** Adds the addresses that another site lists, without hurrying the links that exist. */
  void hearOf(List<String> addresses) {
    addresses.stream().filter(address -> !byAddress.containsKey(address)).forEach(this::connect);
  }

  private List<String> linkedAddresses() {
    return byAddress.values().stream()
        .filter(PeerLink::isConnected)
        .map(PeerLink::address)
        .toList();
  }

  boolean hasRoomFor(String address) {
    return byAddress.size() < MAX_SITES - 1 || byAddress.containsKey(address);
  }

  boolean isConnected(String address) {
    PeerLink link = byAddress.get(address);
    return link != null && link.isConnected();
  }

  /** Returns the sites to which this one is or has been connected. */
  List<Answer.KnownSite> known() {
    return byAddress.values().stream()
        .map(link -> new Answer.KnownSite(link.name(), link.address(), link.isConnected()))
        .filter(site -> !site.name().isEmpty())
        .toList();
  }

  /**
   * Notes that a site has shut down. The link stays, because the site may be the first of the
   * federation, which knows no seed when it starts again.
   */
  void onGoodbye(String site) {
    byAddress.values().stream()
        .filter(link -> link.name().equals(site))
        .forEach(PeerLink::forgetName);
  }

  /** Forgets addresses that have long been dead, and the old address of a site that has moved. */
  synchronized void prune() {
    Set<String> connected = connected();
    for (PeerLink link : List.copyOf(byAddress.values())) {
      boolean hasMoved =
          link.idleNs() > TimeUnit.MILLISECONDS.toNanos(SiteConnection.SILENCE_MS)
              && connected.contains(link.name());
      if (hasMoved || link.idleNs() > FORGET_NS) {
        byAddress.remove(link.address()).close();
      }
    }
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    byAddress.values().forEach(PeerLink::sayGoodbye);
    long deadlineNs = SystemNanoClock.INSTANCE.nanoTime() + GOODBYE_NS;
    try {
      for (PeerLink link : byAddress.values()) {
        link.awaitEnd(deadlineNs - SystemNanoClock.INSTANCE.nanoTime());
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    byAddress.values().forEach(PeerLink::close);
  }
}
