package dev.starling.cluster.aeron;

import dev.starling.cluster.aeron.tcp.Ping;
import dev.starling.cluster.aeron.tcp.TcpOptions;
import java.util.Collection;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The link to a node with another media driver. It runs the pings that its {@link
 * TransportSelector} asks for, and keeps streams open over the selected transport. Used under the
 * data plane's lock, except for {@link #status}.
 */
final class RemoteLink {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteLink.class);
  private static final boolean HAS_BBR = TcpOptions.canUseBbr();

  private final int node;
  private final Route local;
  private final Route peer;
  private final int udpMtuBytes;
  private final NanoClock clock;
  private final TransportSelector selector;
  private final Queue<PingResult> results = new ConcurrentLinkedQueue<>();

  /** Null during an outage of the data plane. */
  private PeerStreams streams;

  /**
   * Whether the lanes can see {@link #streams}, which they cannot until the first ping has ended.
   */
  private boolean isInstalled;

  private volatile LinkStatus status;

  private record PingResult(LinkTransport transport, OptionalLong roundTripNs) {}

  /**
   * @param node index of the peer's route
   * @throws DataPlaneException if the two nodes have no transport in common
   */
  RemoteLink(
      int node, Route local, Route peer, int udpMtuBytes, int udpWindowBytes, NanoClock clock) {
    this.node = node;
    this.local = local;
    this.peer = peer;
    this.udpMtuBytes = Math.min(udpMtuBytes, peer.mtuBytes());
    this.clock = clock;
    long nowNs = clock.nanoTime();
    selector = new TransportSelector(peer.transportsFrom(local), HAS_BBR, udpWindowBytes, nowNs);
    publishStatus(nowNs);
  }

  /** Returns the state at the last maintenance. Any thread may call this. */
  LinkStatus status() {
    return status;
  }

  /**
   * Opens the streams of a new link, or of a new Aeron client. A new link opens them before its
   * first ping, so that errors reach the caller; they are replaced if the ping calls for others.
   */
  void open(Streams client, Collection<Route> cluster) {
    streams = null;
    isInstalled = false;
    streams = client.open(peer, selector.transport(), selector.roundTripNs(), cluster);
    selector.onOpened(streams.transport(), clock.nanoTime());
    installOnceSettled(client);
  }

  /** Closes streams that the lanes have not seen. */
  void close() {
    if (streams != null && !isInstalled) {
      streams.close();
    }
  }

  /** Forgets the streams, because their Aeron client is closed. */
  void onOutage() {
    streams = null;
  }

  /**
   * Takes a sample and the results of pings, begins new pings, and changes the transport if needed.
   *
   * @param pinger runs a ping on another thread, and then the maintenance of the data plane
   */
  void maintain(Streams client, Collection<Route> cluster, Executor pinger) {
    if (streams == null) {
      return;
    }
    long nowNs = clock.nanoTime();
    if (isInstalled) {
      client.sample(streams).ifPresent(sample -> selector.onSample(sample, nowNs));
    }
    for (PingResult result = results.poll(); result != null; result = results.poll()) {
      selector.onPing(result.transport(), result.roundTripNs(), nowNs);
    }
    for (LinkTransport transport : LinkTransport.values()) {
      if (selector.beginPing(transport, nowNs)) {
        pinger.execute(() -> results.add(new PingResult(transport, ping(transport))));
      }
    }
    if (selector.isSettled() && needsOtherStreams(client, cluster)) {
      reopen(client, cluster);
    }
    installOnceSettled(client);
    publishStatus(nowNs);
  }

  private boolean needsOtherStreams(Streams client, Collection<Route> cluster) {
    return streams.transport() != selector.transport()
        || selector.wantsNewStreams()
        || (!isInstalled
            && streams.transport() == LinkTransport.TCP
            && client.termBytes(peer, selector.roundTripNs(), cluster) > streams.termBytes());
  }

  private void reopen(Streams client, Collection<Route> cluster) {
    try {
      PeerStreams next = client.open(peer, selector.transport(), selector.roundTripNs(), cluster);
      if (next.transport() != streams.transport()) {
        LOG.info("The link from {} to {} now uses {}", local.node(), peer.node(), next.transport());
      }
      close();
      streams = next;
      isInstalled = false;
    } catch (DataPlaneException refused) {
      LOG.warn("New streams to {} cannot be opened: {}", peer.node(), refused.getMessage());
    }
    selector.onOpened(streams.transport(), clock.nanoTime());
  }

  private void installOnceSettled(Streams client) {
    if (!isInstalled && selector.isSettled()) {
      client.install(node, streams);
      isInstalled = true;
    }
  }

  private OptionalLong ping(LinkTransport transport) {
    return transport == LinkTransport.TCP
        ? Ping.overTcp(peer.advertisedHost(), peer.advertisedTcpPort(), udpMtuBytes, clock)
        : Ping.overUdp(peer.advertisedHost(), peer.advertisedPort(), udpMtuBytes, clock);
  }

  private void publishStatus(long nowNs) {
    LinkMonitor monitor = selector.monitor();
    status =
        new LinkStatus(
            peer,
            streams == null ? selector.transport() : streams.transport(),
            selector.roundTripNs(),
            monitor.isSilent(),
            monitor.silences(),
            monitor.silentNs(nowNs));
  }
}
