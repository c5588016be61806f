package dev.starling.algorithm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Accumulates the training loss per ring of {@link TeleportationSearch} and lets all learners agree
 * on the best ring. Used by one thread.
 */
final class RingLosses {
  private final double[] losses;
  private final double[] batches;

  RingLosses(int rings) {
    losses = new double[rings];
    batches = new double[rings];
  }

  /** Records the loss of a local mini-batch, computed with a model of that ring. */
  void add(int ring, double loss) {
    losses[ring] += loss;
    batches[ring]++;
  }

  /**
   * Returns the exchanges by which all learners agree on the ring with the lowest mean loss.
   *
   * @param place this learner's index among {@code learners}
   * @param then receives the ring, which is the same for all learners
   */
  List<RoundMixing> findBest(int place, int learners, IntConsumer then) {
    List<RoundMixing> mixings = new ArrayList<>();
    for (int ring = 0; ring < losses.length; ring++) {
      mixings.add(mean(losses, ring));
      mixings.add(mean(batches, ring));
    }
    // Averages agree only up to rounding, so the first learner decides and broadcasts its choice.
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

  /** Returns the ring with the lowest mean loss. A ring without batches has NaN and sorts last. */
  private int best() {
    return IntStream.range(0, losses.length)
        .boxed()
        .min(Comparator.comparingDouble(ring -> losses[ring] / batches[ring]))
        .orElseThrow();
  }
}
