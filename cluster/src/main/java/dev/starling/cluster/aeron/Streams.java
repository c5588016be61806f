package dev.starling.cluster.aeron;

import io.aeron.Aeron;
import io.aeron.ErrorCode;
import io.aeron.ExclusivePublication;
import io.aeron.exceptions.RegistrationException;
import io.aeron.logbuffer.FragmentHandler;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.AtomicCounter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One Aeron client of a node with all its streams: the subscriptions for IPC, those for other
 * machines if the node has a port, and the publications to each known node. The instance is
 * replaced as a whole when its client closes. A closed instance sends and receives nothing, so
 * lanes may keep using it until they see its replacement.
 */
final class Streams implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Streams.class);

  private final NodeDriver driver;
  private final Aeron aeron;
  private final Route local;
  private final int udpMtuBytes;
  private final NanoClock clock;
  private final LaneSubscriptions ipc;

  /** Null for a node without a port. */
  private final LaneSubscriptions udp;

  private final AtomicCounter toleratedDelay;

  private final RetiredStreams retired;

  /** Held by threads other than lanes while they read Aeron's mapped memory. */
  private final Object outsiders;

  /** By route index; null for a node without open streams. Replaced whole when a route changes. */
  private volatile PeerStreams[] outgoing = {};

  /**
   * Connects to the driver and subscribes every lane. Blocks.
   *
   * @throws DataPlaneException if the driver is unavailable or refuses a stream
   */
  Streams(
      NodeDriver driver,
      Aeron.Context context,
      Route local,
      int udpMtuBytes,
      LaneGates gates,
      Object outsiders,
      NanoClock clock) {
    retired = new RetiredStreams(gates);
    this.outsiders = outsiders;
    this.driver = driver;
    this.local = local;
    this.udpMtuBytes = udpMtuBytes;
    this.clock = clock;
    aeron = driver.connect(context.aeronDirectoryName(driver.directory()));
    try {
      toleratedDelay = DelayTolerance.addCounter(aeron);
      ipc = subscribe(Route.IPC);
      udp = local.hasUdp() ? subscribe(local.listeningChannel()) : null;
    } catch (RuntimeException fault) {
      CloseHelper.quietClose(aeron);
      throw fault;
    }
  }

  boolean isClosed() {
    return aeron.isClosed();
  }

  /** Invokes the agents that have no thread of their own. Called on lane 0. */
  int run() {
    return driver.run(aeron);
  }

  /**
   * Polls the IPC subscription of {@code lane}.
   *
   * @return the number of fragments received
   */
  int pollIpc(int lane, FragmentHandler handler, int maxFragments) {
    return ipc.poll(lane, handler, maxFragments);
  }

  /**
   * Polls the subscription of {@code lane} for other machines, if there is one.
   *
   * @return the number of fragments received
   */
  int pollRemote(int lane, FragmentHandler handler, int maxFragments) {
    return udp == null ? 0 : udp.poll(lane, handler, maxFragments);
  }

  /** See {@link NodeInbox#recall}. */
  void recallInboxes() {
    ipc.recallInbox();
    if (udp != null) {
      udp.recallInbox();
    }
  }

  /**
   * Returns the stream from {@code sendingLane} to a lane of {@code node}, or null if none is open.
   */
  SendStream to(int node, int targetLane, int sendingLane) {
    PeerStreams streams = at(node);
    return streams == null ? null : streams.byLanes()[targetLane][sendingLane];
  }

  private PeerStreams at(int node) {
    PeerStreams[] current = outgoing;
    return node < 0 || node >= current.length ? null : current[node];
  }

  /** Returns the term length of TCP streams to a node that were opened now. */
  int termBytes(Route route, long roundTripNs, Collection<Route> cluster) {
    return driver.planLogs(ownRouteIn(cluster), route, roundTripNs, cluster).termBytes();
  }

  private Route ownRouteIn(Collection<Route> cluster) {
    return cluster.stream().filter(local::isSameNode).findAny().orElseThrow();
  }

  /**
   * Opens the publications to a node, which the lanes use after {@link #install}.
   *
   * @param roundTripNs the measured round-trip time to the node, or -1
   * @param cluster all nodes, including this one and {@code route}; their lanes size the logs
   */
  PeerStreams open(
      Route route, LinkTransport transport, long roundTripNs, Collection<Route> cluster) {
    Route own = ownRouteIn(cluster);
    LogPlan plan =
        driver.planLogs(own, route, transport == LinkTransport.TCP ? roundTripNs : -1, cluster);
    if (plan.usesInbox() && !own.exchangesWith(route)) {
      LOG.warn(
          "All streams from {} to {} share one log buffer, which is slow: enlarge /dev/shm or"
              + " --aeron-directory of these nodes",
          own.node(),
          route.node());
    }
    int termBytes = plan.termBytes();
    String channel = route.channelOver(transport, udpMtuBytes, termBytes);
    int udpBytesUnderWay =
        transport == LinkTransport.UDP ? driver.udpWindows(termBytes).bytesUnderWay() : 0;
    List<SendLog> logs = new ArrayList<>();
    SendStream[][] byLanes = new SendStream[route.lanes()][local.lanes()];
    try {
      for (int target = 0; target < plan.receivingLanes(); target++) {
        int streamId = plan.usesInbox() ? route.inboxStream() : route.streamOf(target);
        for (int sender = 0; sender < plan.sendingLanes(); sender++) {
          int index = plan.layout().logOf(sender, target, plan.sendingLanes());
          if (index == logs.size()) {
            ExclusivePublication publication = aeron.addExclusivePublication(channel, streamId);
            LongSupplier acknowledged = acknowledged(publication, transport);
            logs.add(new SendLog(publication, transport, udpBytesUnderWay, acknowledged, clock));
          }
          byLanes[target][sender] = new SendStream(logs.get(index), plan.isShared(), target);
        }
      }
    } catch (RuntimeException fault) {
      logs.forEach(SendLog::close);
      throw asDataPlaneException(channel, fault);
    }
    return new PeerStreams(transport, termBytes, logs, byLanes);
  }

  /** Returns the reader of a publication's acknowledged position, or closes the publication. */
  private LongSupplier acknowledged(ExclusivePublication publication, LinkTransport transport) {
    try {
      synchronized (outsiders) {
        return transport == LinkTransport.SHARED_MEMORY || isClosed()
            ? () -> 0
            : AcknowledgedPosition.of(aeron.countersReader(), publication.registrationId());
      }
    } catch (DataPlaneException unknown) {
      publication.close();
      throw unknown;
    }
  }

  /**
   * Lets the lanes use these streams to a node from their next message on. Must not be called
   * concurrently.
   *
   * @param node index of the route
   */
  void install(int node, PeerStreams streams) {
    PeerStreams replaced = replace(node, streams);
    if (replaced != null) {
      retired.drain(replaced, clock.nanoTime());
    }
  }

  /** Stops the sending to a node. Must not be called concurrently. */
  void retire(int node) {
    PeerStreams removed = replace(node, null);
    if (removed != null) {
      retired.retire(removed);
    }
  }

  /** Frees the log buffers of former streams that no lane can still be using. */
  void freeRetired() {
    retired.maintain(clock.nanoTime());
  }

  /** Samples streams to another machine; empty if the client has closed. */
  Optional<LinkSample> sample(PeerStreams streams) {
    synchronized (outsiders) {
      return isClosed() ? Optional.empty() : Optional.of(streams.sample());
    }
  }

  /** Returns the sum of all publication positions. */
  long sentPosition() {
    return Arrays.stream(outgoing).filter(Objects::nonNull).mapToLong(PeerStreams::position).sum();
  }

  /** Returns whether every stream to each of {@code nodes} has a subscriber. */
  boolean isConnectedTo(Collection<Integer> nodes) {
    return !isClosed()
        && nodes.stream()
            .map(this::at)
            .allMatch(streams -> streams != null && streams.isConnected());
  }

  /** Closes the client. Its log buffers stay mapped until no lane can be using them. */
  @Override
  public void close() {
    CloseHelper.close(aeron);
  }

  private LaneSubscriptions subscribe(String channel) {
    try {
      return new LaneSubscriptions(aeron, channel, local);
    } catch (RuntimeException fault) {
      throw asDataPlaneException(channel, fault);
    }
  }

  /** Returns the streams that the node had before, or null. */
  private PeerStreams replace(int node, PeerStreams streams) {
    PeerStreams[] grown = Arrays.copyOf(outgoing, Math.max(outgoing.length, node + 1));
    PeerStreams former = grown[node];
    grown[node] = streams;
    outgoing = grown;
    return former;
  }

  private RuntimeException asDataPlaneException(String channel, RuntimeException fault) {
    if (!(fault instanceof RegistrationException refused)) {
      return fault;
    }
    if (refused.errorCode() == ErrorCode.STORAGE_SPACE) {
      return new DataPlaneException(
          "the media driver's directory "
              + driver.directory()
              + " is full: free some space there, use fewer lanes, or set aeron.directory"
              + " to another directory",
          fault);
    }
    String said = String.valueOf(fault.getMessage());
    if (said.contains("Address already in use")) {
      return UdpPort.taken(local.host(), local.port(), fault);
    }
    return new DataPlaneException(
        "the media driver rejected the stream " + channel + ": " + said, fault);
  }

  /** See {@link DataPlane#driverWorkNs}. */
  long driverWorkNs() {
    return isClosed() ? 0 : DriverWorkTime.readNs(aeron.countersReader());
  }

  /** See {@link DataPlane#tolerateDelay}. */
  void tolerateDelay(long delayNs) {
    if (!isClosed() && !toleratedDelay.isClosed()) {
      toleratedDelay.setRelease(delayNs);
    }
  }
}
