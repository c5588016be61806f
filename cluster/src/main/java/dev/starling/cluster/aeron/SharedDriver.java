package dev.starling.cluster.aeron;

import dev.starling.platform.Platform;
import dev.starling.platform.ProcessProgress;
import io.aeron.Aeron;
import io.aeron.exceptions.TimeoutException;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * A node's handle on the media driver that all nodes of a cluster share on one host address. The
 * driver runs in its own process, because a driver embedded in one node would take the others down
 * with that node. A connecting node starts the driver if none runs, and the driver exits after its
 * last client has left.
 */
public final class SharedDriver extends NodeDriver {
  private static final long MAX_START_NS = TimeUnit.SECONDS.toNanos(30);
  private static final long POLL_MS = 20;
  private static final int MAX_LOG_CHARS = 500;

  /** The client's conductor only learns of new streams, and sends a keep-alive every 500 ms. */
  private static final long SAVING_CONDUCTOR_MS = 64;

  /**
   * Keeps Ctrl-C in the terminal of the node that started the driver from killing it while others
   * use it. The JVM installs no handler for a signal that is ignored at its start. The umask keeps
   * other users out of the log buffers, which hold models.
   */
  private static final String SHELL_SCRIPT = "trap '' INT HUP; umask 077; exec \"$@\"";

  /** The property with which the start script names the class data archive of the driver's JVM. */
  private static final String JAVA_OPTION = "starling.driver.option";

  private final Path parent;
  private final String cluster;
  private final String host;
  private final Path directory;
  private final int lanes;
  private final int mtuBytes;
  private final NanoClock clock;
  private final boolean savesCpu;

  /**
   * Creates a handle on a driver that need not be running yet.
   *
   * @param parent directory for the driver's files, preferably in memory
   * @param cluster name of the cluster
   * @param host address to which the nodes bind
   * @param lanes the node's number of lanes
   * @param mtuBytes size of a UDP packet to another machine
   */
  public SharedDriver(
      Path parent, String cluster, String host, int lanes, int mtuBytes, NanoClock clock) {
    this(parent, cluster, host, lanes, mtuBytes, clock, false);
  }

  private SharedDriver(
      Path parent,
      String cluster,
      String host,
      int lanes,
      int mtuBytes,
      NanoClock clock,
      boolean savesCpu) {
    Platform.current().requireLinux("a node that connects to other nodes");
    this.savesCpu = savesCpu;
    // The driver's process has another working directory.
    this.parent = parent.toAbsolutePath();
    this.cluster = cluster;
    this.host = host;
    this.lanes = lanes;
    this.mtuBytes = mtuBytes;
    this.clock = clock;
    directory = DriverDirectory.ofHost(this.parent, cluster, host);
  }

  /**
   * Returns a handle that starts a driver which polls less often, for a machine whose cores belong
   * to another program.
   */
  public SharedDriver savingCpu() {
    return new SharedDriver(parent, cluster, host, lanes, mtuBytes, clock, true);
  }

  /**
   * Starts the driver ahead of the first connection, unless it is running. Blocks.
   *
   * @throws DataPlaneException if the driver cannot start
   */
  public void startEarly() {
    DriverDirectory.requireUsable(parent);
    DriverLock lock =
        DriverLock.take(DriverDirectory.beside(directory, DriverDirectory.LOCK_SUFFIX), clock);
    try {
      if (!DriverLife.isAlive(directory)) {
        start();
      }
    } finally {
      lock.close();
    }
  }

  /**
   * Kills the driver, if one is running, and removes its files. The caller must know that no node
   * uses the driver any longer. Blocks while another thread or process is starting the driver.
   *
   * @throws DataPlaneException if the driver's lock cannot be acquired
   */
  public void stop() {
    try (DriverLock lock =
        DriverLock.take(DriverDirectory.beside(directory, DriverDirectory.LOCK_SUFFIX), clock)) {
      killProcess();
      DriverDirectory.removeAll(directory, lock);
    }
  }

  @Override
  public String directory() {
    return directory.toString();
  }

  /** Includes the file key, because containers may have different directories at the same path. */
  @Override
  public String key() {
    return DriverDirectory.keyOf(parent) + directory.getFileName();
  }

  @Override
  Aeron connect(Aeron.Context context) {
    DriverDirectory.requireUsable(parent);
    Path lockFile = DriverDirectory.beside(directory, DriverDirectory.LOCK_SUFFIX);
    DriverLock lock = DriverLock.take(lockFile, clock);
    try {
      return connectTwice(context);
    } catch (TimeoutException silent) {
      throw new DataPlaneException(
          "the media driver in " + directory + " does not respond: " + silent.getMessage(), silent);
    } finally {
      lock.close();
    }
  }

  /** Retries once, because a driver that has just died still looks alive to the first attempt. */
  private Aeron connectTwice(Aeron.Context context) {
    try {
      return connectOrStart(context);
    } catch (TimeoutException silent) {
      return connectOrStart(context);
    }
  }

  private Aeron connectOrStart(Aeron.Context context) {
    if (!DriverLife.isAlive(directory)) {
      start();
    }
    DriverDirectory.requireOwn(directory);
    Aeron.Context own = context.clone();
    if (savesCpu) {
      own.idleStrategy(new SleepingMillisIdleStrategy(SAVING_CONDUCTOR_MS));
    }
    return register(Aeron.connect(own));
  }

  /**
   * Measures the space for the driver's files.
   *
   * @throws DataPlaneException if the node's lanes do not fit
   */
  public TransportBudget requireBudget() {
    TransportBudget budget = TransportBudget.ofSharedDriver(parent, cluster, host);
    budget.require(parent, lanes);
    return budget;
  }

  @Override
  LogPlan planLogs(Route local, Route target, long tcpRoundTripNs, Collection<Route> nodes) {
    LogPlan budgeted =
        local.isSameNode(target)
            ? new TransportBudget(local.availableBytes()).ownLogs(local.lanes())
            : ClusterLogs.between(local, target, tcpRoundTripNs, nodes);
    // Another machine's streams to this node need room here too.
    return budgeted.within(
        DriverDirectory.usableBytes(parent) / (local.sharesDriverWith(target) ? 1 : 2));
  }

  @Override
  UdpWindows udpWindows(int termBytes) {
    return UdpWindows.of(mtuBytes, SocketBuffers.receiveBytes(), termBytes);
  }

  @Override
  boolean isRunning() {
    return DriverLife.isAlive(directory);
  }

  @Override
  boolean isReplaceable() {
    return true;
  }

  @Override
  int run(Aeron client) {
    return 0;
  }

  /** Leaves the driver running for the other nodes. */
  @Override
  public void close() {}

  /** Registers the client before the lock is released, after which an unused driver may exit. */
  private static Aeron register(Aeron client) {
    try {
      client.addCounter(CounterType.NODE.id(), "starling node");
      return client;
    } catch (RuntimeException fault) {
      CloseHelper.quietClose(client);
      throw fault;
    }
  }

  private void start() {
    // If the previous driver hangs, it keeps its ports, and no node will use it again.
    killProcess();
    DriverDirectory.remove(directory);
    DriverDirectory.removeLeftovers(parent);
    int termBytes = requireBudget().ownTermBytes(lanes);
    Path log = DriverDirectory.beside(directory, DriverDirectory.LOG_SUFFIX);
    Process process = launch(log, termBytes);
    long beganNs = clock.nanoTime();
    ProcessProgress progress = new ProcessProgress(process.toHandle());
    IdleStrategy idle = new SleepingMillisIdleStrategy(POLL_MS);
    while (!DriverLife.isAlive(directory)) {
      if (!process.isAlive()) {
        throw new DataPlaneException(
            "the media driver could not start in " + directory + ": " + said(log), null);
      }
      if (progress.hasAdvanced()) {
        beganNs = clock.nanoTime();
      } else if (clock.nanoTime() - beganNs > MAX_START_NS) {
        process.destroyForcibly();
        throw new DataPlaneException(
            "the media driver did not start in "
                + directory
                + " within "
                + TimeUnit.NANOSECONDS.toSeconds(MAX_START_NS)
                + " s: "
                + said(log),
            null);
      }
      if (Thread.currentThread().isInterrupted()) {
        // Until the driver has written its process id, whoever takes the lock next cannot end it.
        process.destroyForcibly().onExit().join();
        throw new DataPlaneException("the start of a media driver was interrupted", null);
      }
      idle.idle();
    }
  }

  /** Kills the driver that last used the directory, if its process still exists. */
  private void killProcess() {
    OptionalLong pid = DriverLife.pidOf(directory);
    if (pid.isPresent()) {
      ProcessHandle.of(pid.getAsLong())
          .filter(this::isItsDriver)
          .ifPresent(ProcessHandle::destroyForcibly);
    }
  }

  private boolean isItsDriver(ProcessHandle process) {
    List<String> arguments = List.of(process.info().arguments().orElse(new String[0]));
    return arguments.contains(DriverProcess.class.getName()) && arguments.contains(directory());
  }

  private Process launch(Path log, int termBytes) {
    ProcessBuilder builder = new ProcessBuilder(command(termBytes));
    // Redirect all standard streams: a shell waiting for a pipe to close would wait for the
    // driver.
    builder.redirectInput(new File("/dev/null"));
    builder.redirectErrorStream(true);
    builder.redirectOutput(log.toFile());
    builder.directory(parent.toFile());
    // Not passed as an argument: ProcessHandle reports the arguments only of short command lines.
    builder.environment().put("CLASSPATH", absoluteClassPath());
    // These options are meant for the node, such as its heap size or a suspended debugger.
    builder.environment().keySet().removeAll(List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS"));
    try {
      DriverDirectory.touch(log);
      return builder.start();
    } catch (IOException fault) {
      throw new DataPlaneException(
          "the media driver's process could not start: " + fault.getMessage(), fault);
    }
  }

  private List<String> command(int termBytes) {
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", SHELL_SCRIPT, "sh"));
    command.add(Platform.javaCommand());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(argument -> argument.startsWith("--"))
        .forEach(command::add);
    Optional.ofNullable(System.getProperty(JAVA_OPTION)).ifPresent(command::add);
    command.addAll(List.of("-Xms64m", "-Xmx256m", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
    // The driver's time goes to system calls and copies. Code that waits for C2 runs slower,
    // because it collects profiles.
    command.add("-XX:TieredStopAtLevel=1");
    command.add(DriverProcess.class.getName());
    command.add(directory());
    command.add(Integer.toString(termBytes));
    command.add(Integer.toString(mtuBytes));
    if (savesCpu) {
      command.add(DriverProcess.SAVE_CPU);
    }
    return command;
  }

  /** Needed because the driver runs in another directory, so that this one stays removable. */
  private static String absoluteClassPath() {
    List<String> entries = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      entries.add(Path.of(entry).toAbsolutePath().toString());
    }
    return String.join(File.pathSeparator, entries);
  }

  private static String said(Path log) {
    try {
      String text = Files.readString(log).strip().replaceAll("\\s+", " ");
      return text.substring(0, Math.min(text.length(), MAX_LOG_CHARS));
    } catch (IOException unreadable) {
      return "see " + log;
    }
  }
}
