package dev.starling.cluster.aeron;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;

/**
 * An in-process media driver, for a node that has its machine or its run to itself. The driver has
 * no thread of its own: lane 0 invokes it once per duty cycle. When lanes occupy all cores, a
 * driver thread is scheduled late, and publications stall until it advances their limits.
 *
 * <p>The directory is named after the user, the node and the process, so that nothing is shared by
 * accident. Directories left by dead processes are removed at startup.
 */
public final class EmbeddedDriver extends NodeDriver {
  /** The client cannot die without the driver, and one slow batch on lane 0 pauses them both. */
  private static final long LIVENESS_NS = TimeUnit.DAYS.toNanos(365);

  private static final long REPLY_TIMEOUT_MS = 60_000;

  /** Aeron's minimum holds 8,192 counters, and a log needs three. Its default is slow to fill. */
  private static final int COUNTER_BYTES = 1 << 20;

  private final MediaDriver driver;
  private final LogPlan logs;

  private EmbeddedDriver(MediaDriver driver, LogPlan logs) {
    this.logs = logs;
    this.driver = driver;
  }

  /**
   * Starts a driver.
   *
   * @param parent directory for the driver's files, preferably in memory
   * @param lanes the node's number of lanes
   * @throws DataPlaneException if the directory cannot hold the streams' log buffers
   */
  public static EmbeddedDriver launch(Path parent, String node, int lanes, ErrorHandler faults) {
    DriverDirectory.requireUsable(parent);
    DriverDirectory.removeLeftovers(parent);
    TransportBudget budget = TransportBudget.ofEmbeddedDriver(parent);
    budget.require(parent, lanes);
    LogPlan logs = budget.standaloneLogs(lanes);
    int termBytes = logs.termBytes();
    Path directory = DriverDirectory.ofProcess(parent, node, ProcessHandle.current().pid());
    MediaDriver.Context context =
        new MediaDriver.Context()
            .epochClock(DriverClock.INSTANCE)
            .threadingMode(ThreadingMode.INVOKER)
            .asyncExecutorIdleStrategy(DriverWait.ofHelper())
            .clientLivenessTimeoutNs(LIVENESS_NS)
            .publicationUnblockTimeoutNs(LIVENESS_NS + LIVENESS_NS / 2)
            .counterValuesBufferLength(COUNTER_BYTES)
            .ipcMtuLength(TransportBudget.mtuBytes(IPC_MTU_BYTES, termBytes))
            .ipcTermBufferLength(termBytes)
            // Preallocate, so that a directory that fills up later cannot leave a log without
            // storage.
            .termBufferSparseFile(false)
            .lowStorageWarningThreshold(DriverDirectory.NO_WARNING)
            .errorHandler(faults)
            .warnIfDirectoryExists(false);
    try {
      context.aeronDirectoryName(DriverDirectory.createPrivate(directory).toString());
      return new EmbeddedDriver(MediaDriver.launch(context), logs);
    } catch (IOException | RuntimeException fault) {
      DriverDirectory.remove(directory);
      throw new DataPlaneException(
          "the media driver could not start in " + directory + ": " + fault.getMessage(), fault);
    }
  }

  @Override
  public String directory() {
    return driver.aeronDirectoryName();
  }

  /** Returns an empty key, since no other node uses this driver. */
  @Override
  public String key() {
    return "";
  }

  @Override
  Aeron connect(Aeron.Context context) {
    return Aeron.connect(
        context
            .driverAgentInvoker(driver.sharedAgentInvoker())
            .useConductorAgentInvoker(true)
            .driverTimeoutMs(REPLY_TIMEOUT_MS));
  }

  @Override
  LogPlan planLogs(Route local, Route target, long tcpRoundTripNs, Collection<Route> cluster) {
    return logs;
  }

  /** Returns empty windows, since this driver reaches no other machine. */
  @Override
  UdpWindows udpWindows(int termBytes) {
    return new UdpWindows(0, 0);
  }

  @Override
  boolean isRunning() {
    return true;
  }

  @Override
  boolean isReplaceable() {
    return false;
  }

  @Override
  int run(Aeron client) {
    return driver.sharedAgentInvoker().invoke() + client.conductorAgentInvoker().invoke();
  }

  @Override
  public void close() {
    driver.close();
    DriverDirectory.remove(Path.of(directory()).getParent());
  }

  /** Returns the default parent of driver directories: shared memory if the system has it. */
  public static Path defaultParent() {
    Path memory = Path.of("/dev/shm");
    return Files.isDirectory(memory) ? memory : Path.of(System.getProperty("java.io.tmpdir"));
  }
}
