package dev.starling.cluster.aeron;

import dev.starling.run.NodeCapacity;
import io.aeron.logbuffer.LogBufferDescriptor;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * Sizes Aeron's log buffers, and the default number of lanes, to the space in the media driver's
 * directory. Pure: nodes and {@code doctor} call the same methods with the same measurement.
 *
 * <p>A log has three terms. Few lanes have a log for each ordered pair, and many have one for each
 * receiving lane; see {@link LogLayout}. The logs get half of the space that the driver's own files
 * leave, and at most 4 GiB. The other half is for logs that linger after a run or a node, for nodes
 * that join later (open streams keep their term length), and for other programs. To stay within the
 * budget, the term length is halved, down to Aeron's minimum of 64 KiB. Only logs of that minimum
 * may exceed the budget, up to the available space.
 *
 * <p>By default, machines exchange models through one log in each direction. Runs that push between
 * machines, synchronous algorithms and pipeline stages need a log for each lane of each other node,
 * and so do nodes on one machine. If those logs do not fit, the run uses fewer lanes and says so.
 * If they still do not fit, as on a small node among much larger ones, all streams between two
 * nodes share one log. That is slow, and the nodes log a warning. The most lanes by default are:
 *
 * <pre>
 *  free space   one machine   pushes among 4 machines   among 16 machines
 *  64 MiB       3             3                         1
 *  256 MiB      34            34                        15
 *  1 GiB        162           162                       79
 *  4 GiB        256           256                       256
 * </pre>
 *
 * <p>The term length does not limit the size of a model, which travels in as many frames as it
 * needs. It limits how far a sender can be ahead of its receiver: half a term.
 *
 * @param availableBytes free space in the directory, plus what the driver already holds there
 */
public record TransportBudget(long availableBytes) {
  /**
   * A cluster node opens its streams to itself before it knows the cluster. It leaves room for this
   * many nodes of its size on one media driver.
   */
  private static final int PLANNED_NODES = 4;

  private static final int KIB = 1024;
  private static final int MIB = 1024 * KIB;

  /** The driver's files other than logs: 46 MiB of counters and commands, 1 MiB of loss reports. */
  static final long FIXED_BYTES = 48L * MIB;

  static final long MAX_LOG_BUDGET_BYTES = 4096L * MIB;
  static final int MIN_TERM_BYTES = LogBufferDescriptor.TERM_MIN_LENGTH;

  /** Preferred term length. */
  static final int TERM_BYTES = 4 * MIB;

  /** Pairs of lanes have logs of their own only with terms at least this long. */
  private static final int PAIR_TERM_BYTES = 4 * MIN_TERM_BYTES;

  /** The driver visits every log in each duty cycle, and a lane every log that leads to it. */
  private static final int MAX_PAIR_LOGS = 64;

  /**
   * By default, there are only as many lanes as can have a shared log with terms of this length.
   */
  private static final int LANE_TERM_BYTES = MIB;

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
    return measure(parent, entry -> false);
  }

  /**
   * Measures the space for a cluster node. Files of the driver that the node will share count as
   * available, so the result does not depend on which node of the machine starts first.
   *
   * @throws DataPlaneException if {@code parent} does not exist or cannot be read
   */
  public static TransportBudget ofSharedDriver(Path parent, String cluster, String host) {
    Path shared = DriverDirectory.ofHost(parent, cluster, host);
    return measure(parent, shared::equals);
  }

  /**
   * Measures the space for a cluster node whose address is unknown. Files of all shared drivers of
   * this user count as available, since the node might share any of them.
   *
   * @throws DataPlaneException if {@code parent} does not exist or cannot be read
   */
  public static TransportBudget ofAnySharedDriver(Path parent) {
    return measure(parent, DriverDirectory::isShared);
  }

  private static TransportBudget measure(Path parent, Predicate<Path> isShared) {
    return of(
        DriverDirectory.availableBytes(parent, isShared),
        NodeCapacity.ofThisMachine(0, 0).memoryBytes());
  }

  /**
   * Counts at most half of the memory as available, which is Linux's default size of {@code
   * /dev/shm}. A container may see a larger directory, but its files count toward the container's
   * limit.
   */
  static TransportBudget of(long directoryBytes, long memoryBytes) {
    return new TransportBudget(Math.min(directoryBytes, memoryBytes / 2));
  }

  /**
   * Returns the default lanes, from 1 to {@code wanted}, for each of {@code nodes} on one driver.
   */
  public int defaultLanes(int nodes, int wanted) {
    int lanes = wanted;
    while (lanes > 1 && defaultLogBytes(nodes, lanes) > logBudgetBytes()) {
      lanes--;
    }
    return lanes;
  }

  private static long defaultLogBytes(int nodes, int lanes) {
    return (long) nodes
        * nodes
        * lanes
        * Math.min(logBytes(LANE_TERM_BYTES), lanes * logBytes(PAIR_TERM_BYTES));
  }

  /** Returns the most lanes with which a node can start; 0 if not even one fits. */
  public int maxLanes() {
    return (int) Math.min(Integer.MAX_VALUE, spaceBytes() / logBytes(MIN_TERM_BYTES));
  }

  /**
   * Returns a node's lanes in a run, reduced until its streams to other nodes of its size fit the
   * budget. One lane always remains.
   *
   * @param nodeLanes all lanes of the node
   * @param localNodes the nodes on its machine, including itself
   * @param remoteNodes the nodes on other machines
   */
  public LaneUse fit(LaneUse wanted, int nodeLanes, int localNodes, int remoteNodes) {
    long logsPerLane = localNodes * (localNodes - 1 + (wanted.exchanges() ? 0 : 2L * remoteNodes));
    if (logsPerLane == 0) {
      return wanted;
    }
    long bytes = logBudgetBytes(bytesBesideOwnLogs(Collections.nCopies(localNodes, nodeLanes)));
    int lanes = (int) Math.max(1, bytes / logBytes(MIN_TERM_BYTES) / logsPerLane);
    return lanes >= wanted.occupied()
        ? wanted
        : new LaneUse(lanes, lanes, wanted.lanes() - lanes, wanted.exchanges());
  }

  /** Plans the logs of a node with an embedded driver. */
  LogPlan standaloneLogs(int lanes) {
    return logsAmong(lanes, lanes == 1 ? SINGLE_LOG_TERM_BYTES : TERM_BYTES, logBudgetBytes());
  }

  /** Plans the logs between a cluster node's own lanes, which last as long as the node. */
  LogPlan ownLogs(int lanes) {
    return logsAmong(lanes, longestTermBytes(lanes), logBudgetBytes() / PLANNED_NODES);
  }

  private static LogPlan logsAmong(int lanes, int termBytes, long bytes) {
    LogLayout layout =
        allowsPairs((long) lanes * lanes, bytes) ? LogLayout.PER_PAIR : LogLayout.PER_LANE;
    return new LogPlan(
        layout, lanes, lanes, shortenedTermBytes(termBytes, layout.logs(lanes, lanes), bytes));
  }

  static boolean allowsPairs(long logs, long bytes) {
    return logs <= MAX_PAIR_LOGS && logs * logBytes(PAIR_TERM_BYTES) <= bytes;
  }

  /** Returns the term length in bytes between a cluster node's own lanes. */
  public int ownTermBytes(int lanes) {
    return ownLogs(lanes).termBytes();
  }

  /** Returns the size of the driver's files for one cluster node before its first run. */
  public long idleBytes(int lanes) {
    return FIXED_BYTES + ownLogs(lanes).bytes();
  }

  /** Returns the space that is left after nodes with these lanes have started; may be negative. */
  long bytesBesideOwnLogs(List<Integer> lanesByNode) {
    long leftBytes = availableBytes - FIXED_BYTES;
    for (int lanes : lanesByNode) {
      leftBytes -= ownLogs(lanes).within(leftBytes).bytes();
    }
    return leftBytes;
  }

  /** Returns the space below which {@link #require} refuses these lanes. */
  public static long minimumBytes(int lanes) {
    return FIXED_BYTES + lanes * logBytes(MIN_TERM_BYTES);
  }

  /** Returns the space from which {@link #defaultLanes} grants these lanes, if any space does. */
  public static long recommendedBytes(int nodes, int lanes) {
    return FIXED_BYTES + 2 * defaultLogBytes(nodes, lanes);
  }

  /** Converts bytes to MiB, rounding up so that an advised size is enough. */
  public static long ceilMib(long bytes) {
    return (bytes + MIB - 1) / MIB;
  }

  /**
   * Checks that the {@code lanes} of a node fit with the shortest terms.
   *
   * @param parent the measured directory, for the message
   * @throws DataPlaneException if they do not fit
   */
  public void require(Path parent, int lanes) {
    int maxLanes = maxLanes();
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
              ceilMib(minimumBytes(lanes)),
              maxLanes == 0 ? "" : "set cluster.lanes to " + maxLanes + " or less, "));
    }
  }

  /**
   * Checks that {@code jvms} nodes of {@code lanes} each fit on one shared driver.
   *
   * @param parent the measured directory, for the message
   * @throws DataPlaneException if they do not fit
   */
  public void requireLocalCluster(Path parent, int jvms, int lanes) {
    require(parent, lanes);
    long idleBytes = availableBytes - bytesBesideOwnLogs(Collections.nCopies(jvms, lanes));
    long bytes = idleBytes + jvms * (jvms - 1L) * lanes * logBytes(MIN_TERM_BYTES);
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
              ceilMib(bytes)));
    }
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

  /** Returns the longest terms of a cluster node, except over TCP with a long round trip. */
  int longestTermBytes(int lanes) {
    boolean isLarge = lanes == 1 && availableBytes >= LARGE_TERMS_FROM_BYTES;
    return shortenedTermBytes(
        isLarge ? LARGE_TERM_BYTES : TERM_BYTES, PLANNED_NODES * PLANNED_NODES, logBudgetBytes());
  }

  static long logBudgetBytes(long spaceBytes) {
    return Math.min(MAX_LOG_BUDGET_BYTES, spaceBytes / 2);
  }

  private long logBudgetBytes() {
    return logBudgetBytes(spaceBytes());
  }

  private long spaceBytes() {
    return Math.max(0, availableBytes - FIXED_BYTES);
  }
}
