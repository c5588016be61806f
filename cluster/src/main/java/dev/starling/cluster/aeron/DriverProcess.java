package dev.starling.cluster.aeron;

import dev.starling.cluster.aeron.tcp.TcpTransport;
import io.aeron.CncFileDescriptor;
import io.aeron.driver.MediaDriver;
import io.aeron.status.HeartbeatTimestamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.status.CountersReader;

/**
 * The main class of a {@link SharedDriver}'s process. Runs one media driver until it has had no
 * client for a while, or until its directory is removed or replaced, which signals that the nodes
 * have abandoned this driver.
 */
public final class DriverProcess {
  static final String SAVE_CPU = "save-cpu";

  private static final long FIRST_CLIENT_NS = TimeUnit.SECONDS.toNanos(30);
  private static final long LAST_CLIENT_NS = TimeUnit.SECONDS.toNanos(1);
  private static final long CHECK_MS = 250;

  private static final long NAK_DELAY_NS = TimeUnit.MICROSECONDS.toNanos(100);

  /**
   * Minimum interval between retransmissions of a lost packet. A packet may be queued this long
   * before a slow link; earlier NAKs would resend it many times and saturate the link.
   */
  private static final long MAX_QUEUE_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Path directory;
  private final NanoClock clock;
  private final MediaDriver driver;
  private final CountersReader counters;
  private final Object cncKey;
  private final DelayTolerance tolerance = new DelayTolerance();

  private DriverProcess(
      Path directory, int termBytes, int mtuBytes, boolean savesCpu, NanoClock clock)
      throws IOException {
    this.directory = directory;
    this.clock = clock;
    MediaDriver.Context context = context(directory, termBytes, mtuBytes, savesCpu, tolerance);
    driver = MediaDriver.launch(context);
    counters = new CountersReader(context.countersMetaDataBuffer(), context.countersValuesBuffer());
    cncKey = keyOfCnc();
  }

  /**
   * Runs a driver until no node needs it.
   *
   * @param arguments the driver's directory, the maximum term length in bytes, the UDP MTU in
   *     bytes, and optionally {@value #SAVE_CPU}
   */
  public static void main(String[] arguments) throws Exception {
    Path directory = Path.of(arguments[0]);
    DriverProcess process =
        new DriverProcess(
            directory,
            Integer.parseInt(arguments[1]),
            Integer.parseInt(arguments[2]),
            arguments.length > 3 && arguments[3].equals(SAVE_CPU),
            SystemNanoClock.INSTANCE);
    AtomicBoolean asked = new AtomicBoolean();
    Thread main = Thread.currentThread();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> {
              asked.set(true);
              joinUninterrupted(main);
            }));
    process.runUntil(asked);
  }

  private void runUntil(AtomicBoolean asked) throws IOException {
    IdleStrategy idle = new SleepingMillisIdleStrategy(CHECK_MS);
    long lonelySinceNs = clock.nanoTime();
    long timeoutNs = FIRST_CLIENT_NS;
    boolean ended = false;
    while (!ended) {
      idle.idle();
      tolerance.refresh(counters);
      if (hasClients()) {
        lonelySinceNs = clock.nanoTime();
        timeoutNs = LAST_CLIENT_NS;
      }
      boolean isLonely = clock.nanoTime() - lonelySinceNs >= timeoutNs;
      if (!ownsDirectory()) {
        driver.close();
        ended = true;
      } else if (asked.get()) {
        driver.close();
        DriverDirectory.remove(directory);
        ended = true;
      } else if (isLonely) {
        ended = endUnlessWanted();
      }
    }
  }

  /**
   * Stops the driver unless a node needs it. A connecting node holds the lock until the driver has
   * registered it.
   */
  private boolean endUnlessWanted() {
    try (DriverLock lock = DriverLock.tryTake(lockFile())) {
      if (lock == null || hasClients()) {
        return false;
      }
      driver.close();
      DriverDirectory.removeAll(directory, lock);
      return true;
    }
  }

  private Path lockFile() {
    return DriverDirectory.beside(directory, DriverDirectory.LOCK_SUFFIX);
  }

  private boolean hasClients() {
    int[] clients = {0};
    counters.forEach((counter, type, key, label) -> {
      if (type == HeartbeatTimestamp.HEARTBEAT_TYPE_ID) {
        clients[0]++;
      }
    });
    return clients[0] > 0;
  }

  private boolean ownsDirectory() throws IOException {
    return Objects.equals(cncKey, keyOfCnc());
  }

  /** Returns the file key of the driver's CnC file, or null if the file is gone. */
  private Object keyOfCnc() throws IOException {
    Path cnc = directory.resolve(CncFileDescriptor.CNC_FILE);
    return Files.exists(cnc)
        ? Files.readAttributes(cnc, BasicFileAttributes.class).fileKey()
        : null;
  }

  static MediaDriver.Context context(
      Path directory, int termBytes, int mtuBytes, boolean savesCpu, DelayTolerance tolerance)
      throws IOException {
    int socketBytes = SocketBuffers.receiveBytes();
    // Aeron caps both windows at half the term length of each stream.
    UdpWindows windows = UdpWindows.of(mtuBytes, socketBytes, TransportBudget.TERM_BYTES);
    MediaDriver.Context context = new MediaDriver.Context();
    TcpTransport.install(
        context,
        savesCpu
            ? new SavingDriverWait(tolerance)
            : new DriverWait(
                termBytes,
                new DriverTraffic(counter -> context.systemCounters().get(counter).get()),
                new DriverWorkTime(context),
                tolerance,
                SystemNanoClock.INSTANCE),
        SystemNanoClock.INSTANCE);
    return context
        .aeronDirectoryName(directory.toString())
        .epochClock(DriverClock.INSTANCE)
        .dirDeleteOnStart(true)
        .dirDeleteOnShutdown(false)
        .warnIfDirectoryExists(false)
        .asyncExecutorIdleStrategy(DriverWait.ofHelper())
        .clientLivenessTimeoutNs(TimeUnit.MILLISECONDS.toNanos(DriverLife.LIVENESS_MS))
        .ipcMtuLength(TransportBudget.mtuBytes(NodeDriver.IPC_MTU_BYTES, termBytes))
        .ipcTermBufferLength(termBytes)
        .publicationTermBufferLength(Math.min(termBytes, TransportBudget.TERM_BYTES))
        // Preallocate, so that a directory that fills up later cannot leave a log without storage.
        .termBufferSparseFile(false)
        .lowStorageWarningThreshold(DriverDirectory.NO_WARNING)
        .socketRcvbufLength(socketBytes)
        .socketSndbufLength(SocketBuffers.sendBytes())
        .initialWindowLength(windows.receiverBytes())
        .publicationTermWindowLength(windows.unsentBytes())
        .congestControlSupplier(
            (id, channel, stream, session, term, mtu, control, source, clock, driver, counters) ->
                new ReceiverWindow(source, term, windows.receiverBytes(), clock.nanoTime()))
        .unicastFlowControlSupplier((channel, stream, id) -> new AcknowledgedPosition())
        .nakUnicastDelayNs(NAK_DELAY_NS)
        .nakUnicastRetryDelayRatio(MAX_QUEUE_NS / NAK_DELAY_NS)
        .retransmitUnicastLingerNs(MAX_QUEUE_NS);
  }

  private static void joinUninterrupted(Thread main) {
    try {
      main.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
