package dev.starling.ops.local;

import com.typesafe.config.ConfigFactory;
import dev.starling.cluster.HostPort;
import dev.starling.cluster.NodeException;
import dev.starling.cluster.aeron.TransportBudget;
import dev.starling.cluster.client.ClusterClient;
import dev.starling.ops.nodes.LaneCount;
import dev.starling.timeline.JoinedTraces;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/**
 * A cluster of several JVMs on this machine. The first forms it, the others join; all end with
 * {@link #close}, or with this process however that ends. Used by one thread.
 */
public final class LocalCluster implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final long MAX_LEAVING_SECONDS = 10;

  private final String name;
  private final List<LocalJvm> jvms = new ArrayList<>();
  private final Optional<Path> timeline;
  private final List<Path> timelines = new ArrayList<>();
  private HostPort first;

  /**
   * What is about to be started.
   *
   * @param lanes of each JVM
   * @param heapBytes that each may take
   * @param driverParent where the JVMs' media driver keeps its files
   * @param notes for people, before the start
   */
  public record Plan(int jvms, int lanes, long heapBytes, Path driverParent, List<String> notes) {
    private static final double HEAP_SHARE = 0.5;
    private static final long LEAST_HEAP_BYTES = 256L << 20;

    /** Copies the list. */
    public Plan {
      notes = List.copyOf(notes);
    }

    /**
     * Shares this machine's cores, half of its memory and the transport budget among the JVMs.
     *
     * @param lanes of each JVM; empty for its share of the cores, but no more than the learners
     * @throws dev.starling.cluster.aeron.DataPlaneException if the lanes do not fit the directory
     */
    public static Plan of(int jvms, int learners, OptionalInt lanes, Path driverParent) {
      int cores = Runtime.getRuntime().availableProcessors();
      // The cluster's name is new, so no driver of it exists yet.
      TransportBudget budget = TransportBudget.ofEmbeddedDriver(driverParent);
      int plannedNodes = Math.max(jvms, TransportBudget.PLANNED_NODES);
      LaneCount byDefault =
          LaneCount.of(budget, plannedNodes, Math.max(1, Math.min(cores / jvms, learners)));
      int each = lanes.orElse(byDefault.lanes());
      budget.requireLocalCluster(driverParent, jvms, each);
      long heapBytes =
          Math.max(LEAST_HEAP_BYTES, (long) (HEAP_SHARE * physicalBytes() / (jvms + 1)));
      List<String> notes = new ArrayList<>();
      notes.add(
          String.format(
              Locale.ROOT,
              "%d JVMs with %d %s each: up to %,d MB of heap each, and models and transport logs"
                  + " beside it",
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
                + " processors take time from each other: learners will be slower and staler than"
                + " on machines of their own");
      }
      if (jvms > learners) {
        notes.add((jvms - learners) + " JVMs will host no learner: there are " + learners);
      }
      return new Plan(jvms, each, heapBytes, driverParent.toAbsolutePath(), notes);
    }

    private static long physicalBytes() {
      return ManagementFactory.getOperatingSystemMXBean()
              instanceof com.sun.management.OperatingSystemMXBean system
          ? system.getTotalMemorySize()
          : Runtime.getRuntime().maxMemory();
    }
  }

  private LocalCluster(String name, Optional<Path> timeline) {
    this.name = name;
    this.timeline = timeline;
  }

  /**
   * Returns when all JVMs are members of the cluster.
   *
   * @param logs directory for the log of each JVM
   * @param timeline where the timeline of all lanes is written at the end; empty for nowhere
   * @throws NodeException when one of them did not start; the message names its log
   */
  public static LocalCluster start(Plan plan, Path logs, Optional<Path> timeline) {
    LocalCluster cluster = new LocalCluster("local-" + ProcessHandle.current().pid(), timeline);
    try {
      LocalJvm forming = cluster.launch(plan, 1, logs);
      cluster.first = forming.awaitReady();
      for (int number = 2; number <= plan.jvms(); number++) {
        cluster.launch(plan, number, logs);
      }
      cluster.jvms.forEach(LocalJvm::awaitReady);
      return cluster;
    } catch (RuntimeException | Error fault) {
      CloseHelper.quietClose(cluster);
      throw fault;
    }
  }

  private LocalJvm launch(Plan plan, int number, Path logs) {
    String node = "jvm-" + number;
    List<String> arguments = new ArrayList<>(List.of("node"));
    arguments.addAll(List.of("--cluster-name", name, "--name", node));
    arguments.addAll(List.of("--bind", HOST, "--port", "0", "--data-port", "0"));
    arguments.addAll(List.of("--lanes", Integer.toString(plan.lanes()), "--ends-with-input"));
    arguments.addAll(List.of("--aeron-directory", plan.driverParent().toString()));
    // The user who submits the run owns these JVMs and their files.
    arguments.add("--full-errors");
    if (first != null) {
      arguments.addAll(List.of("--join", first.toString()));
    }
    timeline.ifPresent(
        whole -> {
          Path part = whole.resolveSibling(node + "-" + whole.getFileName());
          timelines.add(part);
          arguments.addAll(List.of("--timeline", part.toString()));
        });
    LocalJvm jvm = LocalJvm.launch(node, plan.heapBytes(), arguments, logs.resolve(node + ".log"));
    jvms.add(jvm);
    return jvm;
  }

  /** Reaches the cluster. */
  public ClusterClient connect() {
    return ClusterClient.connect(name, first, Optional.empty(), ConfigFactory.empty());
  }

  /** The JVMs, in the order of their start. */
  public List<LocalJvm> jvms() {
    return List.copyOf(jvms);
  }

  /** Lets all JVMs leave, and kills those that do not within {@value #MAX_LEAVING_SECONDS} s. */
  @Override
  public void close() {
    jvms.forEach(LocalJvm::askToEnd);
    for (LocalJvm jvm : jvms) {
      jvm.end(MAX_LEAVING_SECONDS, TimeUnit.SECONDS);
    }
    timeline.ifPresent(whole -> JoinedTraces.join(timelines, whole));
  }
}
