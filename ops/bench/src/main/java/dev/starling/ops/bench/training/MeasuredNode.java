package dev.starling.ops.bench.training;

import com.sun.management.ThreadMXBean;
import dev.starling.cluster.messages.RunEvent;
import dev.starling.cluster.node.ClusterNode;
import dev.starling.cluster.node.NodeSettings;
import dev.starling.learning.message.LearnerCounter;
import dev.starling.ops.bench.comparison.Stopwatch;
import dev.starling.run.RunDescription;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A run on a complete node in this JVM, with sharded learners, lanes and a media driver. Used by
 * one thread.
 */
final class MeasuredNode implements AutoCloseable {
  private static final String LANE = "lane-";
  private static final long MAX_START_MINUTES = 1;
  private static final long MAX_END_SECONDS = 10;
  private static final double MAX_STILL_SECONDS = 60;

  private final NanoClock clock = SystemNanoClock.INSTANCE;
  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private final BlockingQueue<RunEvent> events = new LinkedBlockingQueue<>();
  private final ClusterNode node;
  private final String run;

  private MeasuredNode(ClusterNode node, String run) {
    this.node = node;
    this.run = run;
  }

  /**
   * Work done during one measurement.
   *
   * @param pushesPerStep pushes mixed completely
   * @param laneBytesPerUpdate heap bytes allocated by the lanes
   * @param allBytesPerUpdate heap bytes allocated by all threads that were alive throughout
   */
  record Done(
      double stepsPerSecond,
      double pushesPerStep,
      double laneBytesPerUpdate,
      double allBytesPerUpdate) {}

  /** Starts a node and the run, and blocks until the learners' clocks are running. */
  static MeasuredNode start(RunDescription run, int lanes) {
    NodeSettings settings = NodeSettings.singleNode("bench", "127.0.0.1").lanes(lanes).build();
    MeasuredNode started =
        new MeasuredNode(ClusterNode.start(settings, Throwable::printStackTrace), run.id());
    try {
      started.node.submit(run, started.events::add);
      RunEvent begun = started.events.poll(MAX_START_MINUTES, TimeUnit.MINUTES);
      if (!(begun instanceof RunEvent.Begun)) {
        throw new IllegalStateException("the run did not begin: " + begun);
      }
      return started;
    } catch (InterruptedException interrupted) {
      started.close();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted before the run began", interrupted);
    } catch (RuntimeException | Error fault) {
      started.close();
      throw fault;
    }
  }

  /**
   * Measures for {@code seconds} after an equally long warm-up. Extends the measurement if the
   * lanes got no CPU time, because per-update values are undefined without updates.
   */
  Done during(double seconds) {
    Stopwatch.pause(seconds);
    long[] ids = threads.getAllThreadIds();
    ThreadInfo[] infos = threads.getThreadInfo(ids);
    long[] bytesBefore = threads.getThreadAllocatedBytes(ids);
    long[] countsBefore = counts();
    long begunNs = clock.nanoTime();
    double passed;
    long[] counts;
    do {
      Stopwatch.pause(seconds);
      passed = (clock.nanoTime() - begunNs) / Stopwatch.NS_PER_SECOND;
      counts = counts();
    } while (counts[1] == countsBefore[1] && passed < MAX_STILL_SECONDS);
    long[] bytes = threads.getThreadAllocatedBytes(ids);
    long laneBytes = 0;
    long allBytes = 0;
    for (int i = 0; i < ids.length; i++) {
      // The JVM reports −1 for a thread that has terminated.
      long allocated = Math.max(0, bytes[i] - bytesBefore[i]);
      allBytes += allocated;
      laneBytes += infos[i] != null && infos[i].getThreadName().startsWith(LANE) ? allocated : 0;
    }
    double steps = counts[0] - countsBefore[0];
    double updates = counts[1] - countsBefore[1];
    return new Done(
        steps / passed,
        (counts[2] - countsBefore[2]) / steps,
        laneBytes / updates,
        allBytes / updates);
  }

  /** Returns the steps, updates and mixed pushes, summed over all learners. */
  private long[] counts() {
    long[] sums = new long[3];
    node.readLearners(
        learner -> {
          sums[0] += learner.counters().get(LearnerCounter.STEPS);
          sums[1] += learner.counters().get(LearnerCounter.UPDATES);
          sums[2] += learner.counters().get(LearnerCounter.PUSHES_MIXED);
        });
    return sums;
  }

  /** Ends the run first, because closing a node with active learners waits ten seconds for them. */
  @Override
  public void close() {
    node.endRun(run);
    try {
      RunEvent event;
      do {
        event = events.poll(MAX_END_SECONDS, TimeUnit.SECONDS);
      } while (event != null && !(event instanceof RunEvent.Finished));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      node.close();
    }
  }
}
