package dev.starling.ops.local;

import com.sun.management.OperatingSystemMXBean;
import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.SharedDriver;
import dev.starling.cluster.aeron.TransportBudget;
import dev.starling.cluster.aeron.UdpMtu;
import dev.starling.cluster.client.ClientAddress;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.cluster.tls.Token;
import dev.starling.config.Hardware;
import dev.starling.ops.nodes.LaneCount;
import dev.starling.platform.Daemons;
import dev.starling.run.NodeCapacity;
import dev.starling.run.RunDescription;
import dev.starling.timeline.JoinedTraces;
import java.lang.management.ManagementFactory;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.agrona.CloseHelper;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A cluster of child JVMs on this machine. The first JVM forms the cluster and the others join it.
 * All of them exit on {@link #close}, or when this process ends for any reason. Used by one thread.
 */
public final class LocalCluster implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final long MAX_LEAVING_SECONDS = 10;
  private static final Duration REGISTRATION_TIMEOUT = Duration.ofMinutes(2);

  private final String name;
  private final Token token = Token.random();
  private final SharedDriver driver;
  private final CompletableFuture<Void> driverStart;
  private final List<LocalJvm> jvms = new ArrayList<>();
  private final Optional<Path> timeline;
  private final List<Path> timelines = new ArrayList<>();
  private final CompletableFuture<NodeException> firstExit = new CompletableFuture<>();
  private HostPort first;

  /**
   * Resource plan of a local cluster.
   *
   * @param lanes worker threads per JVM
   * @param heapBytes maximum heap per JVM
   * @param driverParent directory in which the JVMs' media driver keeps its files
   * @param notes messages to show the user before the start
   */
  public record Plan(int jvms, int lanes, long heapBytes, Path driverParent, List<String> notes) {
    private static final double HEAP_SHARE = 0.5;
    private static final long LEAST_HEAP_BYTES = 256L << 20;

    public Plan {
      notes = List.copyOf(notes);
    }

    /**
     * Divides this machine's cores, half of its memory and the transport budget among the JVMs.
     *
     * @param lanes lanes per JVM; empty for the JVM's share of the cores, capped at the run's
     *     learners
     * @throws dev.starling.cluster.aeron.DataPlaneException if the directory has too little space
     *     for the lanes
     */
    public static Plan of(int jvms, RunDescription run, OptionalInt lanes, Path driverParent) {
      int cores = Runtime.getRuntime().availableProcessors();
      // The cluster name is new, so no media driver exists for it yet.
      TransportBudget budget = TransportBudget.ofEmbeddedDriver(driverParent);
      LaneCount byDefault = defaultLanes(budget, jvms, run.learners());
      int each = lanes.orElse(byDefault.lanes());
      budget.requireLocalCluster(driverParent, jvms, each);
      long heapBytes = heapBytes(jvms);
      List<String> notes = new ArrayList<>();
      notes.add(
          String.format(
              Locale.ROOT,
              "%d JVMs with %d %s each: up to %,d MB of heap each, plus off-heap models"
                  + " and transport buffers",
              jvms,
              each,
              each == 1 ? "lane" : "lanes",
              heapBytes >> 20));
      if (lanes.isEmpty()) {
        byDefault.note(driverParent).ifPresent(notes::add);
      }
      if (jvms * each > cores) {
        notes.add(
            jvms * each
                + " lanes on "
                + cores
                + " processors compete for CPU time: learners will be slower and staler"
                + " than on separate machines");
      }
      if (lanes.isEmpty() && NodeCapacity.isSpread(run) && jvms * each < cores) {
        notes.add("the JVMs have lanes for only %d of %d cores".formatted(jvms * each, cores));
      }
      return new Plan(jvms, each, heapBytes, driverParent.toAbsolutePath(), notes);
    }

    /** Returns the maximum heap of each of so many JVMs. */
    public static long heapBytes(int jvms) {
      return Math.max(LEAST_HEAP_BYTES, (long) (HEAP_SHARE * physicalBytes() / (jvms + 1)));
    }

    /** Returns the hardware that the JVMs can offer to a run; see {@link #of}. */
    public static Hardware hardware(int jvms, OptionalInt lanes, Path driverParent) {
      TransportBudget budget = TransportBudget.ofEmbeddedDriver(driverParent);
      int each = lanes.orElse(defaultLanes(budget, jvms, Integer.MAX_VALUE).lanes());
      return new Hardware(
          Collections.nCopies(jvms, new NodeCapacity(each, physicalBytes() / jvms)), false);
    }

    private static LaneCount defaultLanes(TransportBudget budget, int jvms, int learners) {
      int wanted = Math.max(1, Math.min(LaneCount.cores() / jvms, learners));
      return LaneCount.of(budget, jvms, wanted);
    }

    private static long physicalBytes() {
      return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }
  }

  private LocalCluster(String name, Plan plan, Optional<Path> timeline) {
    this.name = name;
    this.timeline = timeline;
    driver =
        new SharedDriver(
            plan.driverParent(),
            name,
            HOST,
            plan.lanes(),
            UdpMtu.ofInterface(HOST),
            SystemNanoClock.INSTANCE);
    // The JVMs would all wait for the driver otherwise. A JVM repeats a failed start, and reports
    // it.
    driverStart =
        CompletableFuture.runAsync(driver::startEarly, work -> Daemons.start("driver-start", work))
            .exceptionally(fault -> null);
  }

  /**
   * Starts the media driver and all JVMs at once, and blocks until the first has formed the
   * cluster.
   *
   * @param logs directory for the JVMs' log files
   * @param timeline file to which the merged timeline of all lanes is written on close; empty for
   *     none
   * @throws NodeException if a JVM fails to start; the message names its log file
   */
  public static LocalCluster start(Plan plan, Path logs, Optional<Path> timeline) {
    LocalCluster cluster =
        new LocalCluster("local-" + ProcessHandle.current().pid(), plan, timeline);
    try {
      for (int number = 1; number <= plan.jvms(); number++) {
        cluster.launch(plan, number, logs);
      }
      cluster.first = cluster.jvms.get(0).awaitReady();
      cluster.jvms.forEach(jvm -> jvm.tell(LocalParent.JOIN + cluster.first));
      return cluster;
    } catch (RuntimeException | Error fault) {
      CloseHelper.quietClose(cluster);
      throw fault;
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callbacks cannot fail.
  private void launch(Plan plan, int number, Path logs) {
    String node = "jvm-" + number;
    List<String> arguments = new ArrayList<>(List.of("node"));
    arguments.addAll(List.of("--cluster-name", name, "--name", node));
    arguments.addAll(List.of("--bind", HOST, "--port", "0", "--data-port", "0"));
    arguments.addAll(List.of("--lanes", Integer.toString(plan.lanes()), "--ends-with-input"));
    arguments.addAll(List.of("--aeron-directory", plan.driverParent().toString()));
    // The user who submits the run owns these JVMs and their files.
    arguments.add("--full-errors");
    LocalParent.Entry entry = number == 1 ? LocalParent.Entry.FORM : LocalParent.Entry.JOIN;
    arguments.addAll(List.of("--local-entry", entry.name()));
    timeline.ifPresent(whole -> {
      Path part = whole.resolveSibling(node + "-" + whole.getFileName());
      timelines.add(part);
      arguments.addAll(List.of("--timeline", part.toString()));
    });
    LocalJvm jvm =
        LocalJvm.launch(node, plan.heapBytes(), arguments, token, logs.resolve(node + ".log"));
    jvms.add(jvm);
    jvm.whenExited().thenAccept(line -> firstExit.complete(new NodeException(line, null)));
    firstExit.thenAccept(jvm::abandon);
  }

  /**
   * Connects a client, and waits until a run would begin on all JVMs. No wait of that client ends
   * while they all use a processor.
   *
   * @throws NodeException if a JVM exits, or freezes
   */
  public ClusterClient connect() {
    ClusterClient client = null;
    try {
      client =
          ClusterClient.connect(
              name,
              first,
              ClientAddress.ANY,
              token,
              ConfigFactory.parseString(LocalParent.SHORT_FLUSH));
      client.useAlone(this::areAllAlive);
      jvms.forEach(LocalJvm::awaitReady);
      client.awaitNodes(jvms.size(), REGISTRATION_TIMEOUT, this::requireAllAlive);
      return client;
    } catch (RuntimeException fault) {
      CloseHelper.quietClose(client);
      requireAllAlive();
      boolean isLate =
          fault.getCause() instanceof TimeoutException
              || fault.getCause() instanceof SocketTimeoutException;
      if (isLate && areAllAlive()) {
        return connect();
      }
      throw fault;
    }
  }

  private boolean areAllAlive() {
    return jvms.stream().allMatch(LocalJvm::isAlive);
  }

  private void requireAllAlive() {
    if (firstExit.isDone()) {
      throw firstExit.join();
    }
  }

  /** Completes with a line for the user when no JVM is left to report the end of a run. */
  public CompletionStage<String> whenAllExited() {
    return CompletableFuture.allOf(
            jvms.stream().map(LocalJvm::whenExited).toArray(CompletableFuture[]::new))
        .thenCombine(firstExit, (all, exit) -> "no JVM is left; " + exit.getMessage());
  }

  /** Lets the JVMs end without leaving one by one. Call once the run's results are fetched. */
  public void dismiss() {
    jvms.forEach(jvm -> jvm.tell(LocalParent.END));
    jvms.forEach(LocalJvm::askToEnd);
  }

  /**
   * Asks all JVMs to leave, kills any that takes over {@value #MAX_LEAVING_SECONDS} s, and stops
   * their media driver.
   */
  @Override
  public void close() {
    jvms.forEach(LocalJvm::askToEnd);
    for (LocalJvm jvm : jvms) {
      jvm.end(MAX_LEAVING_SECONDS, TimeUnit.SECONDS);
    }
    driverStart.join();
    // An unused driver also exits by itself, but until then HotSpot delays the exit of its parent
    // by up to 0.3 s.
    CloseHelper.quietClose(driver::stop);
    timeline.ifPresent(whole -> JoinedTraces.join(timelines, whole));
  }
}
