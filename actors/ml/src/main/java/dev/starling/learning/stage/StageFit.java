package dev.starling.learning.stage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Cuts a network for hosts of unequal memory and speed. The cut first keeps every stage within
 * {@value #SAFE_SHARE} of its host's memory, or else as near to that as possible. Among such cuts
 * it minimises the time of the slowest stage, which sets the pace of the pipeline.
 *
 * <p>The idea is from Ravnest, which cuts each replica for its own nodes. Here one cut serves all
 * replicas, so that their stages can gossip.
 *
 * <p>A run is refused if the parameters of a stage exceed {@value #SAVED_SHARE} of its node's heap;
 * under a balanced cut, the mean size of the stages is compared. A run only warns if a lost stage
 * has to move to a node whose heap is that small.
 */
public final class StageFit {
  /** Leaves room for what {@link StageLoad} omits, such as an optimizer's state. */
  public static final double SAFE_SHARE = 0.5;

  /**
   * A checkpoint holds a stage's parameters on the heap, of which one array can fill this share.
   */
  public static final double SAVED_SHARE = 0.75;

  /** Below these ratios of the largest to the smallest, hosts count as equal. */
  private static final double UNEQUAL_MEMORY = 1.2;

  /** High, because a speed is measured briefly and beside other work. */
  private static final double UNEQUAL_SPEED = 2;

  /**
   * The resources for one stage.
   *
   * @param memoryBytes above 0
   * @param speed above 0, in any unit that all hosts share
   */
  public record Host(double memoryBytes, double speed) {}

  @SuppressWarnings("ArrayRecordComponent") // Never compared for equality.
  private record Candidate(int[] cut, double memoryShare, double time) {}

  private StageFit() {}

  /**
   * Returns the cut, in the form of {@link StageCut#of}. Empty if the balanced cut is as good,
   * because the hosts are equally fast, and have equal or ample memory.
   *
   * @param layers the parameter count of each layer, no fewer than there are hosts
   * @param hosts one for each stage, sorted by strength
   */
  public static Optional<int[]> of(long[] layers, List<Host> hosts) {
    int stages = hosts.size();
    double leastBytes = hosts.stream().mapToDouble(Host::memoryBytes).min().orElseThrow();
    StageCut.Cost bytes = (stage, parameters) -> bytes(stage, stages, parameters);
    boolean isTight = bytes.largest(layers, StageCut.of(layers, stages)) > SAFE_SHARE * leastBytes;
    boolean speedsDiffer = ratio(hosts, Host::speed) >= UNEQUAL_SPEED;
    if (!speedsDiffer && !(isTight && ratio(hosts, Host::memoryBytes) >= UNEQUAL_MEMORY)) {
      return Optional.empty();
    }
    List<Host> compared =
        speedsDiffer ? hosts : hosts.stream().map(h -> new Host(h.memoryBytes(), 1)).toList();
    return orders(compared).stream()
        .map(order -> fit(layers, order))
        .min(
            Comparator.comparingDouble(Candidate::memoryShare).thenComparingDouble(Candidate::time))
        .map(Candidate::cut);
  }

  /** Returns the rotations of the hosts in both directions, which for three are all orders. */
  private static List<List<Host>> orders(List<Host> hosts) {
    List<List<Host>> orders = new ArrayList<>();
    for (int shift = 0; shift < hosts.size(); shift++) {
      List<Host> forwards = new ArrayList<>(hosts);
      Collections.rotate(forwards, shift);
      List<Host> backwards = new ArrayList<>(forwards);
      Collections.reverse(backwards);
      orders.add(forwards);
      orders.add(backwards);
    }
    return orders;
  }

  private static Candidate fit(long[] layers, List<Host> byStage) {
    int stages = byStage.size();
    StageCut.Cost share =
        (stage, parameters) -> {
          double heap = byStage.get(stage).memoryBytes();
          // Stage 0 has the most vectors, so this ranks a stage that cannot be saved below all
          // others.
          int countedAs = parameters * Float.BYTES > SAVED_SHARE * heap ? 0 : stage;
          return bytes(countedAs, stages, parameters) / heap;
        };
    double limit =
        Math.max(SAFE_SHARE, share.largest(layers, StageCut.minimising(layers, stages, share)));
    StageCut.Cost time =
        (stage, parameters) ->
            share.of(stage, parameters) > limit
                ? Double.POSITIVE_INFINITY
                : parameters * StageLoad.products(stage, stages) / byStage.get(stage).speed();
    int[] cut = StageCut.minimising(layers, stages, time);
    return new Candidate(cut, limit, time.largest(layers, cut));
  }

  private static double bytes(int stage, int stages, double parameters) {
    return parameters * Float.BYTES * StageCut.vectors(stage, stages);
  }

  private static double ratio(List<Host> hosts, ToDoubleFunction<Host> resource) {
    DoubleSummaryStatistics all = hosts.stream().mapToDouble(resource).summaryStatistics();
    return all.getMax() / all.getMin();
  }
}
