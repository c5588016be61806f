package dev.starling.algorithm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * How the models of several rings do, by the losses that their holders see; all learners find out
 * which ring does best. Used by one thread.
 */
final class RingLosses {
  private final double[] losses;
  private final double[] batches;

  RingLosses(int rings) {
    losses = new double[rings];
    batches = new double[rings];
  }

  /** A mini-batch of this learner had such a loss, with a model of that ring. */
  void add(int ring, double loss) {
    losses[ring] += loss;
    batches[ring]++;
  }

  /**
   * What tells all learners the ring with the least mean loss.
   *
   * @param place of this learner among {@code learners}
   * @param then is given the ring, the same for all
   */
  List<RoundMixing> findBest(int place, int learners, IntConsumer then) {
    List<RoundMixing> mixings = new ArrayList<>();
    for (int ring = 0; ring < losses.length; ring++) {
      mixings.add(mean(losses, ring));
      mixings.add(mean(batches, ring));
    }
    // Means are equal to rounding only, and all must choose alike: the first learner tells.
    mixings.add(
        RoundMixing.ofNumber(
            RoundMixing.Among.EVERYBODY,
            () -> place == 0 ? 1 + best() : 0,
            mean -> then.accept((int) Math.round(mean * learners) - 1)));
    return mixings;
  }

  private static RoundMixing mean(double[] numbers, int at) {
    return RoundMixing.ofNumber(
        RoundMixing.Among.EVERYBODY, () -> numbers[at], mean -> numbers[at] = mean);
  }

  /** A ring without batches has no mean, and comes last. */
  private int best() {
    return IntStream.range(0, losses.length)
        .boxed()
        .min(Comparator.comparingDouble(ring -> losses[ring] / batches[ring]))
        .orElseThrow();
  }
}
