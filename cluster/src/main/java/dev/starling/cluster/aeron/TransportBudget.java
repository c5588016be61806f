package dev.starling.cluster.aeron;

import io.aeron.logbuffer.LogBufferDescriptor;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Sizes Aeron's log buffers, and the default number of lanes, to the space in the media driver's
 * directory. Pure: nodes and {@code doctor} call the same methods with the same measurement.
 *
 * <p>Each ordered pair of lanes has a stream, and each stream has a log of three terms, so the
 * number of logs grows with the square of the lanes. The logs get half of the space that the
 * driver's own files leave, and at most 4 GiB. The other half is for logs that linger after a node
 * has left, for nodes that join later (open streams keep their term length), and for other
 * programs. To stay within the budget, the term length is halved, down to Aeron's minimum of 64
 * KiB. Only logs of that minimum may exceed the budget, up to the available space.
 *
 * <p>The term length does not limit the size of a model, which travels in as many frames as it
 * needs. It limits how far a sender can be ahead of its receiver: half a term.
 *
 * @param availableBytes free space in the directory, plus what the driver already holds there
 */
public record TransportBudget(long availableBytes) {
  /**
   * A cluster node opens its streams to itself before it knows the cluster. It plans for this many
   * nodes of its size on one media driver, which also covers twice as many on separate machines.
   */
  public static final int PLANNED_NODES = 4;

  private static final int KIB = 1024;
  private static final int MIB = 1024 * KIB;

  /** The driver's files other than logs: 46 MiB of counters and commands, 1 MiB of loss reports. */
  static final long FIXED_BYTES = 48L * MIB;

  static final long MAX_LOG_BUDGET_BYTES = 4096L * MIB;
  static final int MIN_TERM_BYTES = LogBufferDescriptor.TERM_MIN_LENGTH;

  /**
   * The default lane count keeps terms at least this long, so that the cluster can grow to four
   * times the planned logs within the budget.
   */
  static final int DEFAULT_LANES_TERM_BYTES = 4 * MIN_TERM_BYTES;

  /** Preferred term length for up to 64 logs, and for streams to nearby machines. */
  static final int TERM_BYTES = 4 * MIB;

  /** Its window of 16 MiB exceeds what Linux lets a TCP connection have in flight by default. */
  static final int MAX_TCP_TERM_BYTES = 32 * MIB;

  /** Terms over TCP are sized for 1 Gbit/s. */
  private static final long PLANNED_BYTES_PER_MS = 125_000;

  private static final int MAX_LOGS_WITH_ORDINARY_TERMS = 64;
  private static final int MANY_LOGS_TERM_BYTES = MIB;

  /**
   * Preferred for one-lane nodes where space is plentiful. A driver process advances a sender's
   * limit by half a term at most, and runs only every few milliseconds when all cores are busy:
   * with 4 MiB, lanes that push a 0.3 MB model after each step waited a sixth of their time.
   */
  private static final int LARGE_TERM_BYTES = 16 * MIB;

  private static final long LARGE_TERMS_FROM_BYTES = 6144L * MIB;

  /**
   * Preferred for a single lane with an embedded driver. A smaller log is more likely to be cached
   * when it is written again, but two pushes of 0.3 MB should fit in half a term.
   */
  private static final int SINGLE_LOG_TERM_BYTES = 2 * MIB;

  /**
   * Measures the space for a node with an embedded driver.
   *
   * @throws DataPlaneException if {@code parent} does not exist or cannot be read
   */
  public static TransportBudget ofEmbeddedDriver(Path parent) {
    return new TransportBudget(DriverDirectory.availableBytes(parent, entry -> false));
  }

  /**
   * Measures the space for a cluster node. Files of the driver that the node will share count as
   * available, so the result does not depend on which node of the machine starts first.
   *
   * @throws DataPlaneException if {@code parent} does not exist or cannot be read
   */
  public static TransportBudget ofSharedDriver(Path parent, String cluster, String host) {
    Path shared = DriverDirectory.ofHost(parent, cluster, host);
    return new TransportBudget(DriverDirectory.availableBytes(parent, shared::equals));
  }

  /**
   * Measures the space for a cluster node whose address is unknown. Files of all shared drivers of
   * this user count as available, since the node might share any of them.
   *
   * @throws DataPlaneException if {@code parent} does not exist or cannot be read
   */
  public static TransportBudget ofAnySharedDriver(Path parent) {
    return new TransportBudget(DriverDirectory.availableBytes(parent, DriverDirectory::isShared));
  }

  /** Returns the most lanes, from 1 to {@code wanted}, to give each of {@code nodes} by default. */
  public int defaultLanes(int nodes, int wanted) {
    int fitting = lanesIn(logBudgetBytes(), nodes, DEFAULT_LANES_TERM_BYTES);
    return Math.max(1, Math.min(wanted, fitting));
  }

  /** Returns the most lanes per node that fit with the shortest terms; 0 if not even one does. */
  public int maxLanes(int nodes) {
    return lanesIn(availableBytes - FIXED_BYTES, nodes, MIN_TERM_BYTES);
  }

  /** Returns the term length in bytes for {@code nodes} of {@code lanes} each on one driver. */
  public int termBytes(int nodes, int lanes) {
    long logs = logs(nodes, lanes);
    return shortenedTermBytes(preferredTermBytes(nodes, lanes), logs, logBudgetBytes());
  }

  /** Returns the size of the driver's files for {@code nodes} of {@code lanes} each. */
  public long plannedBytes(int nodes, int lanes) {
    return FIXED_BYTES + logs(nodes, lanes) * logBytes(termBytes(nodes, lanes));
  }

  /** Returns the space below which {@link #require} refuses these lanes. */
  public static long minimumBytes(int nodes, int lanes) {
    return FIXED_BYTES + logs(nodes, lanes) * logBytes(MIN_TERM_BYTES);
  }

  /** Returns the space from which {@link #defaultLanes} grants these lanes, if any space does. */
  public static long recommendedBytes(int nodes, int lanes) {
    return FIXED_BYTES + 2 * logs(nodes, lanes) * logBytes(DEFAULT_LANES_TERM_BYTES);
  }

  /** Converts bytes to MiB, rounding up so that an advised size is enough. */
  public static long ceilMib(long bytes) {
    return (bytes + MIB - 1) / MIB;
  }

  /**
   * Checks that {@code nodes} of {@code lanes} each fit with the shortest terms.
   *
   * @param parent the measured directory, for the message
   * @throws DataPlaneException if they do not fit
   */
  public void require(Path parent, int nodes, int lanes) {
    int maxLanes = maxLanes(nodes);
    if (lanes > maxLanes) {
      throw new DataPlaneException(
          String.format(
              Locale.ROOT,
              "the media driver's directory %s has %d MiB free, and %s at least %d MiB:"
                  + " %senlarge it (--shm-size for a container), or set aeron.directory to"
                  + " another directory",
              parent,
              availableBytes / MIB,
              lanes == 1 ? "1 lane needs" : lanes + " lanes need",
              ceilMib(minimumBytes(nodes, lanes)),
              maxLanes == 0 ? "" : "set cluster.lanes to " + maxLanes + " or less, "),
          null);
    }
  }

  /**
   * Checks that {@code jvms} nodes of {@code lanes} each fit on one shared driver. Each node sizes
   * its streams to itself for {@link #PLANNED_NODES}, so a larger cluster takes more than {@link
   * #plannedBytes}.
   *
   * @param parent the measured directory, for the message
   * @throws DataPlaneException if they do not fit
   */
  public void requireLocalCluster(Path parent, int jvms, int lanes) {
    require(parent, Math.max(jvms, PLANNED_NODES), lanes);
    long allLogs = logs(jvms, lanes);
    long ownLogs = jvms * logs(1, lanes);
    int ownTermBytes = termBytes(PLANNED_NODES, lanes);
    int otherTermBytes = shortenedTermBytes(ownTermBytes, allLogs, logBudgetBytes());
    long bytes =
        FIXED_BYTES
            + ownLogs * logBytes(ownTermBytes)
            + (allLogs - ownLogs) * logBytes(otherTermBytes);
    if (bytes > availableBytes) {
      throw new DataPlaneException(
          String.format(
              Locale.ROOT,
              "the media driver's directory %s has %d MiB free, and %d JVMs with %d"
                  + " lanes in total need %d MiB: use fewer --jvms or --lanes, or a larger"
                  + " directory",
              parent,
              availableBytes / MIB,
              jvms,
              jvms * lanes,
              ceilMib(bytes)),
          null);
    }
  }

  /**
   * Checks that the logs of {@code cluster} fit at each of its nodes with the shortest terms.
   *
   * @throws DataPlaneException naming the first node that has too little space
   */
  public static void requireAtEachNode(Collection<Route> cluster) {
    for (Route node : cluster) {
      termBytesAt(node, cluster);
    }
  }

  /**
   * Returns the term length in bytes for the streams between two nodes of a cluster. Between
   * machines the sender chooses the length of the receiver's log too, so the tighter of both
   * budgets decides.
   *
   * @param tcpRoundTripNs the measured round-trip time of streams over TCP; otherwise negative
   * @param cluster all nodes, including these two
   * @throws DataPlaneException if the cluster's logs do not fit at either node
   */
  static int termBytes(
      Route sender, Route receiver, long tcpRoundTripNs, Collection<Route> cluster) {
    int termBytes = Math.min(termBytesAt(sender, cluster), termBytesAt(receiver, cluster));
    if (sender.sharesDriverWith(receiver)) {
      return termBytes;
    }
    // A stream carries at most one window, half a term, per round trip. Twice the bandwidth-delay
    // product also covers queues, and status messages that lag by a quarter of the window.
    long wantedBytes = 4 * PLANNED_BYTES_PER_MS * TimeUnit.NANOSECONDS.toMillis(tcpRoundTripNs);
    int longest =
        Math.min(
            longestRemoteTermBytes(sender, cluster), longestRemoteTermBytes(receiver, cluster));
    termBytes = Math.min(termBytes, TERM_BYTES);
    while (termBytes < wantedBytes && termBytes < longest) {
      termBytes *= 2;
    }
    return termBytes;
  }

  /**
   * Returns the longest terms that all streams between {@code node} and other machines can have.
   */
  private static int longestRemoteTermBytes(Route node, Collection<Route> cluster) {
    long localLanes = lanes(cluster, node::sharesDriverWith);
    long remoteLanes = lanes(cluster, other -> !node.sharesDriverWith(other));
    long localBytes = localLanes * localLanes * logBytes(termBytesAt(node, cluster));
    long leftBytes = new TransportBudget(node.availableBytes()).logBudgetBytes() - localBytes;
    return shortenedTermBytes(MAX_TCP_TERM_BYTES, 2 * localLanes * remoteLanes, leftBytes);
  }

  private static long lanes(Collection<Route> cluster, Predicate<Route> filter) {
    return cluster.stream().filter(filter).mapToLong(Route::lanes).sum();
  }

  /** Halves {@code termBytes} until the logs fit in {@code bytes} or the minimum is reached. */
  static int shortenedTermBytes(int termBytes, long logs, long bytes) {
    int shortened = termBytes;
    while (shortened > MIN_TERM_BYTES && logs > bytes / logBytes(shortened)) {
      shortened /= 2;
    }
    return shortened;
  }

  /** Returns {@code mtuBytes}, or less where Aeron allows less: an eighth of the term. */
  static int mtuBytes(int mtuBytes, int termBytes) {
    return Math.min(mtuBytes, termBytes / 8);
  }

  /** Returns the size of one log file. */
  static long logBytes(int termBytes) {
    return LogBufferDescriptor.computeLogLength(termBytes, LogBufferDescriptor.PAGE_MIN_SIZE);
  }

  private static int termBytesAt(Route node, Collection<Route> cluster) {
    long localLanes = lanes(cluster, node::sharesDriverWith);
    long remoteLanes = lanes(cluster, other -> !node.sharesDriverWith(other));
    // A stream over IPC has one log. A stream between machines has one at each end.
    long logs = localLanes * (localLanes + 2 * remoteLanes);
    long minimumBytes = FIXED_BYTES + logs * logBytes(MIN_TERM_BYTES);
    if (minimumBytes > node.availableBytes()) {
      throw new DataPlaneException(
          String.format(
              Locale.ROOT,
              "the media driver's directory of node %s has %d MiB free, and a cluster"
                  + " of %d nodes with %d lanes in total needs at least %d MiB there: start"
                  + " the nodes with fewer --lanes, or with a larger /dev/shm or"
                  + " --aeron-directory",
              node.node(),
              node.availableBytes() / MIB,
              cluster.size(),
              localLanes + remoteLanes,
              ceilMib(minimumBytes)),
          null);
    }
    TransportBudget budget = new TransportBudget(node.availableBytes());
    return shortenedTermBytes(
        budget.termBytes(PLANNED_NODES, node.lanes()), logs, budget.logBudgetBytes());
  }

  private long logBudgetBytes() {
    return Math.min(MAX_LOG_BUDGET_BYTES, Math.max(0, availableBytes - FIXED_BYTES) / 2);
  }

  private int preferredTermBytes(int nodes, int lanes) {
    long logs = logs(nodes, lanes);
    if (logs == 1) {
      return SINGLE_LOG_TERM_BYTES;
    }
    if (lanes == 1 && availableBytes >= LARGE_TERMS_FROM_BYTES) {
      return LARGE_TERM_BYTES;
    }
    return logs > MAX_LOGS_WITH_ORDINARY_TERMS ? MANY_LOGS_TERM_BYTES : TERM_BYTES;
  }

  private static int lanesIn(long bytes, int nodes, int termBytes) {
    long logs = Math.max(0, bytes) / logBytes(termBytes);
    return (int) Math.sqrt((double) logs) / nodes;
  }

  private static long logs(int nodes, int lanes) {
    long allLanes = (long) nodes * lanes;
    return allLanes * allLanes;
  }
}
