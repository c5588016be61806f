package dev.starling.ops.bench.child;

import dev.starling.cluster.HostPort;
import dev.starling.cluster.aeron.TransportChoice;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.config.RunConfig;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.measure.CounterTotals;
import dev.starling.measure.LaneCounter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A benchmark cluster node with one lane: equivalent to {@code starling node}, but controlled by
 * commands from its parent.
 *
 * <pre>
 * run KEY=VALUE …   submits a run and replies once its clocks are running; sent to one node only
 * meter AGES        counts the frames of later runs, and times them if AGES is true
 * read              replies with a {@link Reading}
 * end               ends the run and, once it has finished, replies with the lanes' time breakdown
 * </pre>
 */
public final class NodeChild {
  private static final long MAX_MINUTES = 2;
  private static final double PERCENT = 100;

  private final ClusterNode node;
  private final BlockingQueue<RunEvent> events = new LinkedBlockingQueue<>();
  private FrameMeter meter = new FrameMeter(SystemNanoClock.INSTANCE, false);
  private int runs;
  private String run;

  /**
   * The counters of a node, summed over its learners.
   *
   * @param pushes pushes mixed completely
   * @param bytes metered bytes
   * @param medianAgeNs of the frames since the last reading
   */
  public record Reading(
      long nowNs,
      long learners,
      long pushes,
      long steps,
      long bytes,
      long medianAgeNs,
      long p99AgeNs) {}

  private NodeChild(ClusterNode node) {
    this.node = node;
  }

  /**
   * Runs a node until standard input ends.
   *
   * @param arguments cluster name, node name, host, MTU, the node to join or {@code -}, and the
   *     transport
   */
  public static void main(String[] arguments) {
    try (ClusterNode node =
        ClusterNode.start(settings(arguments), fault -> fault.printStackTrace())) {
      NodeChild child = new NodeChild(node);
      Orders.take(node.address(), child::execute);
    } catch (Throwable fault) {
      fault.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
    System.exit(0);
  }

  private static NodeSettings settings(String[] arguments) {
    String join = arguments[4];
    return NodeSettings.builder(arguments[0], arguments[1], arguments[2])
        .mtu(Integer.parseInt(arguments[3]))
        .transport(TransportChoice.valueOf(arguments[5]))
        .joins(join.equals("-") ? List.of() : List.of(HostPort.parse(join, 0)))
        .build();
  }

  private String execute(List<String> words) throws InterruptedException {
    return switch (words.get(0)) {
      case "run" -> begin(words.subList(1, words.size()), false);
      case "run-sealed" -> begin(words.subList(1, words.size()), true);
      case "meter" -> meter(Boolean.parseBoolean(words.get(1)));
      case "read" -> read();
      case "end" -> end();
      default -> throw new IllegalArgumentException("unknown command " + words);
    };
  }

  private String begin(List<String> keys, boolean isSealed) throws InterruptedException {
    run = "bench-" + ++runs;
    events.clear();
    // The benchmarks measure the transport, so they use plain gossip unless they name an algorithm.
    List<String> all = new ArrayList<>(List.of("algorithm.name=gossip"));
    all.addAll(keys);
    node.submit(RunConfig.load(Optional.empty(), all).describe(run), isSealed, events::add);
    await(RunEvent.Begun.class);
    return "begun";
  }

  private String meter(boolean measuresAge) {
    meter = new FrameMeter(SystemNanoClock.INSTANCE, measuresAge);
    node.watchFrames(meter);
    return "metering";
  }

  private String read() {
    long[] sums = new long[3];
    node.readLearners(learner -> {
      sums[0]++;
      sums[1] += learner.counters().get(LearnerCounter.PUSHES_MIXED);
      sums[2] += learner.counters().get(LearnerCounter.STEPS);
    });
    long nowNs = SystemNanoClock.INSTANCE.nanoTime();
    long bytes = meter.mixedBytes();
    Histogram agesNs = meter.takeAgesNs();
    return Orders.encode(
        new Reading(
            nowNs,
            sums[0],
            sums[1],
            sums[2],
            bytes,
            agesNs.getValueAtPercentile(50),
            agesNs.getValueAtPercentile(99)));
  }

  private String end() throws InterruptedException {
    node.endRun(run);
    return shares(await(RunEvent.Finished.class).result().progress().totals());
  }

  private static String shares(CounterTotals totals) {
    double whole = totals.get(LaneCounter.LANE_NS) / PERCENT;
    return String.format(
        Locale.ROOT,
        "lanes: mixing %.0f %%, sending %.0f %%, steps %.0f %%, housekeeping %.0f %%,"
            + " back-pressure %.0f %%, idle %.0f %% of their time",
        totals.get(LaneCounter.POLL_NS) / whole,
        totals.get(LaneCounter.SEND_NS) / whole,
        totals.get(LaneCounter.STEP_NS) / whole,
        totals.get(LaneCounter.CHORES_NS) / whole,
        totals.get(LaneCounter.HELD_BACK_NS) / whole,
        totals.get(LaneCounter.IDLE_NS) / whole);
  }

  private <E extends RunEvent> E await(Class<E> wanted) throws InterruptedException {
    RunEvent event;
    do {
      event = events.poll(MAX_MINUTES, TimeUnit.MINUTES);
    } while (event != null && !wanted.isInstance(event) && !event.isLast());
    if (!wanted.isInstance(event)) {
      throw new IllegalStateException(run + " did not continue: " + event);
    }
    return wanted.cast(event);
  }
}
