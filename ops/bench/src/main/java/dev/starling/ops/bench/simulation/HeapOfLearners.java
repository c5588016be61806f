package dev.starling.ops.bench.simulation;

import dev.starling.data.DataSet;
import dev.starling.ops.bench.comparison.Contender;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * Measures how many virtual-time learners fit in a megabyte of heap; their θ is off-heap. Small
 * clusters are instantiated many times, because the noise in heap usage after a collection is as
 * large as one such cluster.
 */
final class HeapOfLearners extends Contender {
  private static final double MEGABYTE = 1e6;

  /** Enough for every learner to have stepped, pushed and mixed. */
  private static final double VIRTUAL_SECONDS = 10;

  private final int learnersInAll;
  private final VirtualLearners.Crowd crowd;
  private final DataSet data;
  private final MemoryMXBean memory = ManagementFactory.getMemoryMXBean();

  HeapOfLearners(String name, int learnersInAll, VirtualLearners.Crowd crowd, DataSet data) {
    super(name);
    this.learnersInAll = learnersInAll;
    this.crowd = crowd;
    this.data = data;
  }

  @Override
  public double measure(double seconds) {
    long before = used();
    List<VirtualLearners> clusters = new ArrayList<>();
    try {
      while (clusters.size() * crowd.learners() < learnersInAll) {
        clusters.add(new VirtualLearners(crowd, data));
        clusters.get(clusters.size() - 1).runFor(VIRTUAL_SECONDS);
      }
      double learners = (double) clusters.size() * crowd.learners();
      return learners * MEGABYTE / Math.max(1, used() - before);
    } finally {
      CloseHelper.closeAll(clusters);
    }
  }

  private long used() {
    System.gc();
    return memory.getHeapMemoryUsage().getUsed();
  }
}
