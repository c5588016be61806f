package dev.starling.cluster.aeron;

import dev.starling.platform.Daemons;
import io.aeron.Aeron;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.FragmentHandler;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.NanoClock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's Aeron transport for frames, to other nodes and to itself: learners in the same JVM are
 * reached like any other. The control plane adds and removes routes while lanes run; lanes read
 * them without a lock.
 *
 * <p>Each route to another machine has a {@link RemoteLink}, which chooses TCP or UDP and notices
 * when nothing arrives. Its streams appear a few round trips after the route was added.
 *
 * <p>The Aeron client closes if its media driver dies or the whole process is paused for too long.
 * A maintenance thread then replaces the client while the lanes keep running. During such an
 * outage, pushes find no connected stream and no frames arrive. An embedded driver dies only with
 * its node.
 */
public final class DataPlane implements AutoCloseable {
  /** Aeron's default, for an interface whose MTU is unknown; see {@link UdpMtu#ofInterface}. */
  public static final int DEFAULT_UDP_MTU_BYTES = 1408;

  /**
   * How long an unavailable image stays mapped; longer than a lane can spend in one poll of it. A
   * process that is paused for longer loses its client, and {@link LaneGates} then protects the
   * lanes.
   */
  private static final long IMAGE_LINGER_NS = TimeUnit.SECONDS.toNanos(10);

  /** Route index of this node. */
  private static final int LOCAL = 0;

  private static final Logger LOG = LoggerFactory.getLogger(DataPlane.class);

  private final NodeDriver driver;
  private final Route local;
  private final int udpMtuBytes;
  private final NanoClock clock;
  private final ErrorHandler faults;
  private final LaneGates gates;
  private final Outages outages = new Outages();
  private final KnownRoutes routes = new KnownRoutes();
  private final Map<Route, RemoteLink> links = new ConcurrentHashMap<>();
  private final ExecutorService pingThreads =
      Executors.newCachedThreadPool(Daemons.named("data-plane"));

  /** Held by threads other than lanes while they read Aeron's mapped memory. */
  private final Object outsiders = new Object();

  private volatile Streams streams;
  private final PlaneMaintenance tender;
  private String lastFailure = "";
  private long openedNs;
  private volatile boolean closed;
  private volatile LaneAssignment assignment;

  /**
   * Connects to the media driver, subscribes every lane and opens the node's streams to itself. The
   * calling thread runs an embedded driver meanwhile, so the lanes must not have started.
   *
   * @param udpMtuBytes largest fragment sent to another machine, including Aeron's header
   * @param faults receives unrecoverable errors from Aeron's own thread; Aeron's default handler
   *     would exit the JVM
   * @throws DataPlaneException if the driver is unavailable or refuses a stream
   */
  public DataPlane(
      NodeDriver driver, Route local, int udpMtuBytes, NanoClock clock, ErrorHandler faults) {
    this.driver = driver;
    this.local = local;
    this.udpMtuBytes = UdpMtu.require(udpMtuBytes);
    this.clock = clock;
    this.faults = faults;
    assignment = LaneAssignment.inTurn(local.use().lanes());
    gates = new LaneGates(local.lanes());
    streams = connect();
    try {
      addRoute(local);
    } catch (RuntimeException fault) {
      CloseHelper.quietClose(streams);
      throw fault;
    }
    tender = new PlaneMaintenance(this::tend, faults);
    if (driver.isReplaceable()) {
      tender.startThread();
    }
  }

  /**
   * Opens this node's streams to another node. A known route keeps its index, even if it was
   * removed in between. During an outage the route is recorded, and opened when the outage ends.
   * Blocks; must not be called on a lane.
   *
   * @return the route index of the node
   * @throws DataPlaneException if no transport can reach the node from here
   */
  public synchronized int addRoute(Route route) {
    return addRoute(route, withKnownRoutes(List.of(route)));
  }

  private int addRoute(Route route, Collection<Route> cluster) {
    if (routes.isWanted(route)) {
      return routes.indexOf(route);
    }
    if (!driver.isReplaceable() && !route.isSameNode(local)) {
      throw new DataPlaneException(
          "a node with an embedded media driver cannot reach another node: " + route.node());
    }
    boolean isOpened = !outages.isOpen() && open(routes.indexFor(route), route, cluster);
    int node = routes.add(route);
    if (isOpened) {
      routes.onOpened(node);
    }
    return node;
  }

  /** Closes the streams to another node. Must not be called on a lane. */
  public synchronized void removeRoute(Route route) {
    if (!routes.isWanted(route) || route.isSameNode(local)) {
      return;
    }
    streams.retire(routes.indexOf(route));
    RemoteLink link = links.remove(route);
    if (link != null) {
      CloseHelper.quietClose(link::close);
    }
    routes.remove(route);
  }

  /**
   * Adds the {@code wanted} routes and removes all others except this node's own. Streams to
   * another node stay open from run to run while the {@link LaneUse} of both ends stays the same.
   */
  public synchronized void setRoutes(Collection<Route> wanted) {
    Route before = routes.get(LOCAL);
    Route own = wanted.stream().filter(local::isSameNode).findAny().orElse(before);
    if (!own.equals(before)) {
      routes.wanted().forEach(this::removeRoute);
      routes.replace(before, own);
    }
    routes.wanted().stream().filter(route -> !wanted.contains(route)).forEach(this::removeRoute);
    Collection<Route> cluster = withKnownRoutes(wanted);
    wanted.forEach(route -> addRoute(route, cluster));
  }

  private Collection<Route> withKnownRoutes(Collection<Route> added) {
    Set<Route> cluster = new HashSet<>(routes.wanted());
    cluster.addAll(added);
    return cluster;
  }

  /**
   * Maintains the Aeron client: frees retired streams that no lane can still be using, maintains
   * the links, and replaces a closed client. Blocks while a driver starts.
   */
  private synchronized void tend() {
    if (closed) {
      return;
    }
    long nowNs = clock.nanoTime();
    if (!outages.isOpen()) {
      streams.freeRetired();
      if (!streams.isClosed() && driver.isRunning()) {
        openMissing(nowNs);
        maintainLinks();
        return;
      }
      beginOutage(streams.isClosed() ? "its Aeron client was closed" : "the media driver is gone");
    }
    if (outages.isDue(nowNs)) {
      reopen();
    }
  }

  private void maintainLinks() {
    try {
      for (RemoteLink link : links.values()) {
        link.maintain(streams, routes.wanted(), this::ping);
      }
    } catch (AeronException broken) {
      beginOutage("the media driver does not respond: " + broken.getMessage());
    }
  }

  /** Runs a ping on a thread of its own, and acts on the result at once. */
  private void ping(Runnable ping) {
    pingThreads.execute(() -> {
      try {
        ping.run();
        tend();
      } catch (RuntimeException fault) {
        if (!closed) {
          faults.onError(fault);
        }
      }
    });
  }

  /** Returns the state of the link to each other node whose route is wanted. Never blocks. */
  public List<LinkStatus> links() {
    List<LinkStatus> all = new ArrayList<>();
    for (Route route : routes.wanted()) {
      RemoteLink link = links.get(route);
      if (link != null) {
        all.add(link.status());
      } else if (!route.isSameNode(local) && route.sharesDriverWith(local)) {
        all.add(new LinkStatus(route, LinkTransport.SHARED_MEMORY, -1, false, 0, 0));
      }
    }
    return all;
  }

  /** Returns whether an outage is in progress. */
  public boolean isDown() {
    return outages.isOpen();
  }

  /** Returns the number of outages so far, including one in progress. */
  public int outages() {
    return outages.count();
  }

  /** Returns the total duration of all outages so far, including one in progress. */
  public long outageNs() {
    return outages.totalNs(clock.nanoTime());
  }

  /**
   * Invokes the agents of the media driver and the Aeron client that have no thread of their own.
   * Once the lanes have started, lane 0 does this; for other lanes the call does nothing.
   */
  public int runDriver(int lane) {
    return lane == 0 ? streams.run() : 0;
  }

  /**
   * Returns the time for which a media driver in its own process has worked, for all nodes that
   * share it. Is 0 during an outage, and restarts with a new driver. Must be called in a lane's
   * duty cycle.
   */
  public long driverWorkNs() {
    return streams.driverWorkNs();
  }

  /**
   * Lets a media driver in its own process delay frames, which saves wake-ups. Holds only while it
   * is repeated several times a second. Must be called in a lane's duty cycle.
   */
  public void tolerateDelay(long delayNs) {
    streams.tolerateDelay(delayNs);
  }

  /** Returns the tracker of which lanes are inside a duty cycle. */
  public LaneGates gates() {
    return gates;
  }

  /** Polls the IPC subscription of {@code lane}. Must be called on that lane. */
  public int pollIpc(int lane, FragmentHandler handler, int maxFragments) {
    return streams.pollIpc(lane, handler, maxFragments);
  }

  /**
   * Polls the frames that other machines have sent to {@code lane}. Must be called on that lane.
   */
  public int pollRemote(int lane, FragmentHandler handler, int maxFragments) {
    return streams.pollRemote(lane, handler, maxFragments);
  }

  /**
   * Returns the stream from {@code sendingLane} to the lane that hosts {@code learner} on {@code
   * node}.
   *
   * @return null for {@link Directory#UNKNOWN} and for a node without a route
   */
  public SendStream streamTo(int node, int learner, int sendingLane) {
    return routes.has(node) ? streams.to(node, laneOf(node, learner), sendingLane) : null;
  }

  /** Sets how the next run uses this node's lanes. Call between two runs. */
  public void useLanes(LaneAssignment next) {
    assignment = next;
    streams.recallInboxes();
  }

  public int lanesInUse() {
    return assignment.lanes();
  }

  /** Returns the lane that runs {@code learner} in the current run, if {@code node} hosts it. */
  public int laneOf(int node, int learner) {
    return node == LOCAL ? assignment.laneOf(learner) : routes.get(node).laneOf(learner);
  }

  public Route route(int node) {
    return routes.get(node);
  }

  /** Returns the lowest index among the nodes that share a media driver with {@code node}. */
  public int machineOf(int node) {
    int first = 0;
    while (!routes.get(first).sharesDriverWith(routes.get(node))) {
      first++;
    }
    return first;
  }

  /**
   * Returns the sum of all publication positions: the bytes that this node has written to streams
   * since the last outage.
   */
  public long sentPosition() {
    return streams.sentPosition();
  }

  /** Returns whether each of this node's streams to {@code wanted} has a subscriber. */
  public boolean isConnectedTo(Collection<Route> wanted) {
    List<Integer> nodes = wanted.stream().map(routes::indexOf).toList();
    synchronized (outsiders) {
      return streams.isConnectedTo(nodes);
    }
  }

  /** Returns whether each of this node's streams has a subscriber. */
  public boolean isConnected() {
    return isConnectedTo(routes.wanted());
  }

  /** Closes all streams. The lanes must have stopped. */
  @Override
  public void close() {
    closed = true;
    CloseHelper.close(tender);
    synchronized (this) {
      pingThreads.shutdown();
      CloseHelper.close(streams);
    }
  }

  private Streams connect() {
    Aeron.Context context =
        new Aeron.Context()
            .epochClock(DriverClock.INSTANCE)
            .resourceLingerDurationNs(IMAGE_LINGER_NS)
            .closeHandler(this::awaitLanes)
            .errorHandler(this::onClientError)
            .subscriberErrorHandler(faults);
    return new Streams(driver, context, local, udpMtuBytes, gates, outsiders, clock);
  }

  /** Called by Aeron after it closes its streams and before it unmaps their log buffers. */
  private void awaitLanes() {
    gates.awaitPassage(driver.isReplaceable() ? LaneGates.NOBODY : 0);
    synchronized (outsiders) {
      LOG.debug("No thread uses the log buffers of {} any more", local.node());
    }
  }

  private void onClientError(Throwable error) {
    boolean isOfDriver =
        error instanceof AeronException || error instanceof AgentTerminationException;
    if (driver.isReplaceable() && isOfDriver) {
      // The error may have closed the client, or may close it now; the next maintenance pass
      // detects that.
      LOG.info("The Aeron client of {} reported an error: {}", local.node(), error.toString());
    } else {
      faults.onError(error);
    }
  }

  /** Opens the missing routes. One unreachable node must not prevent reaching the others. */
  private void openOthers(Streams next) {
    for (int node : routes.missing()) {
      try {
        openOn(next, node, routes.get(node), routes.wanted());
        routes.onOpened(node);
      } catch (DataPlaneException refused) {
        LOG.warn("{} is unreachable: {}", routes.get(node).node(), refused.getMessage());
      }
    }
  }

  private void openOn(Streams client, int node, Route route, Collection<Route> cluster) {
    if (route.sharesDriverWith(local)) {
      client.install(node, client.open(route, LinkTransport.SHARED_MEMORY, -1, cluster));
      return;
    }
    RemoteLink link = links.get(route);
    if (link == null) {
      int udpWindowBytes = driver.udpWindows(TransportBudget.TERM_BYTES).receiverBytes();
      link = new RemoteLink(node, local, route, udpMtuBytes, udpWindowBytes, clock);
    }
    link.open(client, cluster);
    links.put(route, link);
    if (!closed) {
      link.maintain(client, cluster, this::ping);
    }
  }

  /**
   * Opens the streams to a node.
   *
   * @return true on success; false if an outage has begun instead
   */
  private boolean open(int node, Route route, Collection<Route> cluster) {
    try {
      openOn(streams, node, route, cluster);
      return true;
    } catch (AeronException broken) {
      if (!driver.isReplaceable()) {
        throw broken;
      }
      beginOutage("the media driver does not respond: " + broken.getMessage());
      return false;
    }
  }

  /** Retries routes that were refused, for example because a host name did not resolve. */
  private void openMissing(long nowNs) {
    if (nowNs - openedNs < Outages.MAX_WAIT_NS) {
      return;
    }
    openedNs = nowNs;
    for (int node : routes.missing()) {
      try {
        if (!open(node, routes.get(node), routes.wanted())) {
          return;
        }
        routes.onOpened(node);
        LOG.info("{} is reachable again", routes.get(node).node());
      } catch (DataPlaneException refused) {
        LOG.debug("{} is still unreachable", routes.get(node).node(), refused);
      }
    }
  }

  private void beginOutage(String reason) {
    routes.onOutage();
    outages.begin(clock.nanoTime());
    lastFailure = "";
    LOG.warn("The data plane of {} is down: {}", local.node(), reason);
    links.values().forEach(RemoteLink::onOutage);
    // Closing the client also frees the log buffers of retired streams.
    CloseHelper.quietClose(streams);
  }

  private void reopen() {
    Streams next = null;
    try {
      next = connect();
      openOn(next, LOCAL, local, routes.wanted());
      routes.onOpened(LOCAL);
      openOthers(next);
      streams = next;
      openedNs = clock.nanoTime();
      long lastedNs = outages.end(clock.nanoTime());
      LOG.info(
          "The data plane of {} is up again after {} ms",
          local.node(),
          TimeUnit.NANOSECONDS.toMillis(lastedNs));
    } catch (RuntimeException fault) {
      CloseHelper.quietClose(next);
      links.values().forEach(RemoteLink::onOutage);
      routes.onOutage();
      outages.onFailure(clock.nanoTime());
      String failure = String.valueOf(fault.getMessage());
      if (!failure.equals(lastFailure)) {
        lastFailure = failure;
        LOG.warn("The data plane of {} is still down: {}", local.node(), failure);
      }
    }
  }
}
