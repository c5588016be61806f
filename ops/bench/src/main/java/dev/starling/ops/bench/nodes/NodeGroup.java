package dev.starling.ops.bench.nodes;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.ops.bench.child.NodeChild;
import dev.starling.ops.bench.child.Orders;
import dev.starling.ops.bench.comparison.Stopwatch;
import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.ChildProcess;
import dev.starling.ops.bench.process.Host;
import dev.starling.ops.bench.process.TemporaryFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;

/**
 * A small cluster with one JVM, one lane and one learner per node. Each measurement is a separate
 * run on it. Used by one thread.
 */
final class NodeGroup implements AutoCloseable {

  /** Warm-up time before a measurement, as a fraction of the measurement's duration. */
  private static final double WARMUP = 0.3;

  private static final int MAX_TRIES = 8;
  private static final double BETWEEN_TRIES_SECONDS = 0.5;

  /** Numbers the clusters, because nodes of one name and address would share a media driver. */
  private static final AtomicInteger GROUPS = new AtomicInteger();

  private final List<ChildProcess> nodes = new ArrayList<>();
  private final Path folder;
  private String note = "";

  private NodeGroup(Path folder) {
    this.folder = folder;
  }

  /**
   * Throughput per second, summed over all learners.
   *
   * @param pushes pushes mixed completely
   * @param steps mini-batches processed
   * @param traffic all zero but for the CPU time, unless {@link #meterFrames} was called
   */
  record Rates(double pushes, double steps, Traffic traffic) {
    Rates plus(Rates other) {
      return new Rates(pushes + other.pushes, steps + other.steps, traffic.plus(other.traffic));
    }
  }

  private record Reading(NodeChild.Reading node, double cpuSeconds) {
    Rates since(Reading before) {
      double passed = (node.nowNs() - before.node.nowNs()) / Stopwatch.NS_PER_SECOND;
      return new Rates(
          (node.pushes() - before.node.pushes()) / passed,
          (node.steps() - before.node.steps()) / passed,
          new Traffic(
              (node.bytes() - before.node.bytes()) / passed,
              (cpuSeconds - before.cpuSeconds) / passed,
              node.medianAgeNs(),
              node.p99AgeNs()));
    }
  }

  /** Starts nodes that share a media driver, so that frames travel over IPC. */
  static NodeGroup overIpc(GeneratedImages.Shape data, int nodes) {
    return start(
        data,
        Collections.nCopies(nodes, Host.local(PairAddresses.HOSTS.get(0))),
        DataPlane.DEFAULT_UDP_MTU_BYTES,
        TransportChoice.AUTO);
  }

  /** Starts two nodes with a media driver each, as on two machines. */
  static NodeGroup overLoopback(
      GeneratedImages.Shape data, int mtuBytes, TransportChoice transport) {
    return start(data, PairAddresses.HOSTS.stream().map(Host::local).toList(), mtuBytes, transport);
  }

  /** Starts one node on each host. */
  static NodeGroup start(
      GeneratedImages.Shape data, List<Host> hosts, int mtuBytes, TransportChoice transport) {
    NodeGroup pair = new NodeGroup(GeneratedImages.write(data));
    try {
      String cluster = "bench-" + ProcessHandle.current().pid() + "-" + GROUPS.incrementAndGet();
      String first = "-";
      for (int i = 0; i < hosts.size(); i++) {
        pair.nodes.add(
            ChildJvm.start(
                hosts.get(i).prefix(),
                NodeChild.class,
                cluster,
                "node-" + i,
                hosts.get(i).address(),
                mtuBytes,
                first,
                transport.name()));
        String address = pair.nodes.get(i).greeting();
        first = i == 0 ? address : first;
      }
      return pair;
    } catch (RuntimeException | Error fault) {
      CloseHelper.quietClose(pair);
      throw fault;
    }
  }

  /**
   * Starts a run configured by {@code keys} and measures for {@code seconds} after a warm-up. A
   * node is listed shortly after it joins, so a run that started too early to include every node is
   * retried.
   *
   * @param isSealed whether frames between hosts are sealed (authenticated encryption)
   */
  Rates run(List<String> keys, boolean isSealed, double seconds) {
    return run(keys, isSealed, seconds * WARMUP, seconds);
  }

  /** Measures like {@code run}, after the given warm-up. */
  Rates run(List<String> keys, boolean isSealed, double warmUpSeconds, double seconds) {
    String order = isSealed ? "run-sealed" : "run";
    Optional<Rates> rates = tryRun(order, keys, warmUpSeconds, seconds);
    for (int tries = 1; rates.isEmpty() && tries < MAX_TRIES; tries++) {
      Stopwatch.pause(BETWEEN_TRIES_SECONDS);
      rates = tryRun(order, keys, warmUpSeconds, seconds);
    }
    return rates.orElseThrow(
        () -> new IllegalStateException("expected exactly one learner on each node"));
  }

  /** Measures one run; returns empty unless every node had exactly one learner. */
  private Optional<Rates> tryRun(
      String order, List<String> keys, double warmUpSeconds, double seconds) {
    List<String> all = new ArrayList<>(List.of(order, "data.source=idx:" + folder));
    all.addAll(keys);
    all.addAll(
        List.of(
            "run.learners=" + nodes.size(),
            "data.split=iid",
            "run.updates=0",
            "run.seconds=36000",
            "measuring.evaluation=3600s"));
    nodes.get(0).ask(String.join(" ", all));
    Stopwatch.pause(warmUpSeconds);
    List<Reading> before = read();
    Stopwatch.pause(seconds);
    List<Reading> after = read();
    note = nodes.get(0).ask("end");
    Rates sum = new Rates(0, 0, Traffic.NONE);
    for (int i = 0; i < nodes.size(); i++) {
      if (before.get(i).node().learners() != 1 || after.get(i).node().learners() != 1) {
        return Optional.empty();
      }
      sum = sum.plus(after.get(i).since(before.get(i)));
    }
    return Optional.of(sum);
  }

  /** Makes later runs count the bytes that the nodes mix, and optionally time the frames. */
  void meterFrames(boolean measuresAge) {
    nodes.forEach(node -> node.ask("meter " + measuresAge));
  }

  /** Returns the breakdown of the lanes' time in the last run. */
  String note() {
    return note;
  }

  private List<Reading> read() {
    nodes.forEach(node -> node.tell("read"));
    return nodes.stream()
        .map(node ->
            new Reading(Orders.decode(node.answer(), NodeChild.Reading.class), node.cpuSeconds()))
        .toList();
  }

  /** Stops the nodes and deletes their data. Idempotent. */
  @Override
  public void close() {
    // The seed node stops last.
    for (int i = nodes.size() - 1; i >= 0; i--) {
      nodes.get(i).close();
    }
    if (!nodes.isEmpty()) {
      nodes.clear();
      TemporaryFiles.remove(folder);
    }
  }
}
