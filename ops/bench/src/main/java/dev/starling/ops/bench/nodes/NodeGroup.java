package dev.starling.ops.bench.nodes;

import dev.starling.cluster.aeron.DataPlane;
import dev.starling.ops.bench.child.NodeChild;
import dev.starling.ops.bench.comparison.Stopwatch;
import dev.starling.ops.bench.process.ChildJvm;
import dev.starling.ops.bench.process.TemporaryFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A small cluster with one JVM, one lane and one learner per node. Each measurement is a separate
 * run on it. Used by one thread.
 */
final class NodeGroup implements AutoCloseable {

  /** Warm-up time before a measurement, as a fraction of the measurement's duration. */
  private static final double WARMUP = 0.3;

  private static final int MAX_TRIES = 8;
  private static final double BETWEEN_TRIES_SECONDS = 0.5;

  private final List<ChildJvm> nodes = new ArrayList<>();
  private final Path folder;
  private final NanoClock clock = SystemNanoClock.INSTANCE;
  private String note = "";

  private NodeGroup(Path folder) {
    this.folder = folder;
  }

  /**
   * Throughput per second, summed over all learners.
   *
   * @param pushes pushes mixed completely
   * @param steps mini-batches processed
   */
  record Rates(double pushes, double steps) {
    Rates plus(Rates other) {
      return new Rates(pushes + other.pushes, steps + other.steps);
    }
  }

  private record Reading(double seconds, int learners, double pushes, double steps) {
    static Reading parse(String answer) {
      String[] words = answer.split(" ", -1);
      return new Reading(
          Long.parseLong(words[0]) / Stopwatch.NS_PER_SECOND,
          Integer.parseInt(words[1]),
          Long.parseLong(words[2]),
          Long.parseLong(words[3]));
    }

    Rates since(Reading before) {
      double passed = seconds - before.seconds;
      return new Rates((pushes - before.pushes) / passed, (steps - before.steps) / passed);
    }
  }

  /** Starts two nodes that share a media driver, so that frames travel over IPC. */
  static NodeGroup overIpc(GeneratedImages.Shape data) {
    return overIpc(data, 2);
  }

  /** Starts the given number of nodes on one shared media driver. */
  static NodeGroup overIpc(GeneratedImages.Shape data, int nodes) {
    return start(
        data,
        Collections.nCopies(nodes, PairAddresses.HOSTS.get(0)),
        DataPlane.DEFAULT_UDP_MTU_BYTES);
  }

  /** Starts two nodes with a media driver each, as on two machines. */
  static NodeGroup overUdp(GeneratedImages.Shape data, int mtuBytes) {
    return start(data, PairAddresses.HOSTS, mtuBytes);
  }

  private static NodeGroup start(GeneratedImages.Shape data, List<String> hosts, int mtuBytes) {
    NodeGroup pair = new NodeGroup(GeneratedImages.write(data));
    try {
      String cluster = "bench-" + ProcessHandle.current().pid();
      String first = "-";
      for (int i = 0; i < hosts.size(); i++) {
        pair.nodes.add(
            ChildJvm.start(
                NodeChild.class,
                List.of(cluster, "node-" + i, hosts.get(i), Integer.toString(mtuBytes), first)));
        String address = pair.nodes.get(i).answer();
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
   */
  Rates run(List<String> keys, double seconds) {
    return run("run", keys, seconds);
  }

  /** Measures like {@code run}, with UDP frames sealed (authenticated encryption). */
  Rates runSealed(List<String> keys, double seconds) {
    return run("run-sealed", keys, seconds);
  }

  private Rates run(String order, List<String> keys, double seconds) {
    Optional<Rates> rates = tryRun(order, keys, seconds);
    for (int tries = 1; rates.isEmpty() && tries < MAX_TRIES; tries++) {
      pause(BETWEEN_TRIES_SECONDS);
      rates = tryRun(order, keys, seconds);
    }
    return rates.orElseThrow(
        () -> new IllegalStateException("expected exactly one learner on each node"));
  }

  /** Measures one run; returns empty unless every node had exactly one learner. */
  private Optional<Rates> tryRun(String order, List<String> keys, double seconds) {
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
    pause(seconds * WARMUP);
    List<Reading> before = read();
    pause(seconds);
    List<Reading> after = read();
    note = nodes.get(0).ask("end");
    Rates sum = new Rates(0, 0);
    for (int i = 0; i < nodes.size(); i++) {
      if (before.get(i).learners() != 1 || after.get(i).learners() != 1) {
        return Optional.empty();
      }
      sum = sum.plus(after.get(i).since(before.get(i)));
    }
    return Optional.of(sum);
  }

  /** Returns the breakdown of the lanes' time in the last run. */
  String note() {
    return note;
  }

  private List<Reading> read() {
    nodes.forEach(node -> node.tell("read"));
    return nodes.stream().map(node -> Reading.parse(node.answer())).toList();
  }

  private void pause(double seconds) {
    long until = clock.nanoTime() + (long) (seconds * Stopwatch.NS_PER_SECOND);
    while (clock.nanoTime() < until) {
      LockSupport.parkNanos(until - clock.nanoTime());
    }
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
