package dev.starling.cluster.aeron;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.ErrorCode;
import io.aeron.Subscription;
import io.aeron.exceptions.RegistrationException;
import io.aeron.logbuffer.FragmentHandler;
import java.util.Arrays;
import java.util.Collection;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.status.CountersReader;

/**
 * One Aeron client of a node with all its streams: an IPC subscription per lane, a UDP subscription
 * per lane if the node has a port, and a publication from each lane to each lane of each known
 * node. The instance is replaced as a whole when its client closes. A closed instance sends and
 * receives nothing, so lanes may keep using it until they see its replacement.
 */
final class Streams implements AutoCloseable {
  /** Placeholder for a known node without open streams. */
  private static final SendStream[][] NONE = {};

  private final NodeDriver driver;
  private final Aeron aeron;
  private final Route local;
  private final int udpMtuBytes;
  private final NanoClock clock;
  private final Subscription[] ipc;
  private final Subscription[] udp;

  /** outgoing[node][target lane][sending lane]; replaced whole when a route changes. */
  private volatile SendStream[][][] outgoing = {};

  /**
   * Connects to the driver and subscribes every lane. Blocks.
   *
   * @throws DataPlaneException if the driver is unavailable or refuses a stream
   */
  Streams(NodeDriver driver, Aeron.Context context, Route local, int udpMtuBytes, NanoClock clock) {
    this.driver = driver;
    this.local = local;
    this.udpMtuBytes = udpMtuBytes;
    this.clock = clock;
    aeron = driver.connect(context.aeronDirectoryName(driver.directory()));
    try {
      ipc = subscribe(Route.IPC);
      udp = local.hasUdp() ? subscribe(local.udpChannel()) : new Subscription[0];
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
    return ipc[lane].poll(handler, maxFragments);
  }

  /**
   * Polls the UDP subscription of {@code lane}, if there is one.
   *
   * @return the number of fragments received
   */
  int pollUdp(int lane, FragmentHandler handler, int maxFragments) {
    return udp.length == 0 ? 0 : udp[lane].poll(handler, maxFragments);
  }

  /**
   * Returns the stream from {@code sendingLane} to the lane of {@code learner} on {@code node}, or
   * null if none is open.
   */
  SendStream to(int node, int learner, int sendingLane) {
    SendStream[][][] current = outgoing;
    if (node < 0 || node >= current.length || current[node].length == 0) {
      return null;
    }
    SendStream[][] lanes = current[node];
    return lanes[Math.floorMod(learner, lanes.length)][sendingLane];
  }

  /**
   * Opens the publications to a node. Must not be called concurrently.
   *
   * @param node index of the route
   * @param cluster all nodes, including this one and {@code route}; their lanes size the logs
   */
  void open(int node, Route route, Collection<Route> cluster) {
    int termBytes = driver.termBytes(local, route, cluster);
    String channel = route.channelFrom(local, udpMtuBytes, termBytes);
    int bytesUnderWay =
        route.sharesDriverWith(local) ? 0 : driver.udpWindows(termBytes).bytesUnderWay();
    SendStream[][] opened = new SendStream[route.lanes()][local.lanes()];
    try {
      for (int target = 0; target < route.lanes(); target++) {
        for (int sender = 0; sender < local.lanes(); sender++) {
          opened[target][sender] =
              new SendStream(
                  aeron.addExclusivePublication(channel, route.streamOf(target)),
                  bytesUnderWay,
                  clock);
        }
      }
    } catch (RuntimeException fault) {
      close(opened);
      throw asDataPlaneException(channel, fault);
    }
    replace(node, opened);
  }

  /**
   * Stops all sending to a node. Must not be called concurrently.
   *
   * @return the publications, to be passed to {@link #close(SendStream[][])} once no lane can be
   *     using them
   */
  SendStream[][] retire(int node) {
    SendStream[][] retired = outgoing[node];
    for (SendStream[] lane : retired) {
      for (SendStream stream : lane) {
        stream.retire();
      }
    }
    replace(node, NONE);
    return retired;
  }

  /** Frees the log buffers of these publications. */
  static void close(SendStream[][] streams) {
    for (SendStream[] lane : streams) {
      for (SendStream stream : lane) {
        if (stream != null) {
          stream.close();
        }
      }
    }
  }

  /** Returns the sum of all publication positions. */
  long sentPosition() {
    long total = 0;
    for (SendStream[][] node : outgoing) {
      for (SendStream[] lane : node) {
        for (SendStream stream : lane) {
          total += Math.max(0, stream.position());
        }
      }
    }
    return total;
  }

  /** Returns the sum of the driver's subscriber positions. */
  long receivedPosition() {
    long[] total = {0};
    CountersReader counters = aeron.countersReader();
    counters.forEach(
        (counter, type, key, label) -> {
          if (type == AeronCounters.DRIVER_SUBSCRIBER_POSITION_TYPE_ID) {
            total[0] += counters.getCounterValue(counter);
          }
        });
    return total[0];
  }

  /** Returns whether every stream to each of {@code nodes} has a subscriber. */
  boolean isConnectedTo(Collection<Integer> nodes) {
    SendStream[][][] current = outgoing;
    return !isClosed()
        && nodes.stream()
            .allMatch(
                node ->
                    node >= 0
                        && node < current.length
                        && current[node].length > 0
                        && Arrays.stream(current[node])
                            .flatMap(Arrays::stream)
                            .allMatch(SendStream::hasSubscriber));
  }

  /** Closes the client. Its log buffers stay mapped until no lane can be using them. */
  @Override
  public void close() {
    CloseHelper.close(aeron);
  }

  private Subscription[] subscribe(String channel) {
    Subscription[] subscriptions = new Subscription[local.lanes()];
    try {
      for (int lane = 0; lane < subscriptions.length; lane++) {
        subscriptions[lane] = aeron.addSubscription(channel, local.streamOf(lane));
      }
    } catch (RuntimeException fault) {
      throw asDataPlaneException(channel, fault);
    }
    return subscriptions;
  }

  private void replace(int node, SendStream[][] streams) {
    SendStream[][][] grown = Arrays.copyOf(outgoing, Math.max(outgoing.length, node + 1));
    for (int i = outgoing.length; i < grown.length; i++) {
      grown[i] = NONE;
    }
    grown[node] = streams;
    outgoing = grown;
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
}
