package dev.starling.model;

import dev.starling.params.FloatWindow;
import dev.starling.random.RandomStream;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Inverted dropout (Srivastava et al., 2014) of one layer's activations. A batch's mask is a window
 * at a random offset of a fixed cyclic sequence, because a draw per activation would cost as much
 * as the layer's matrix product. Used by one thread at a time.
 */
final class Dropout {
  /** A prime, so that the rows of a batch have different masks at any width. */
  private static final int SEQUENCE_LENGTH = 32_749;

  /** The sequence of each probability. Layers share it, so that it stays in the cache. */
  private static final Map<Double, float[]> SEQUENCES = new ConcurrentHashMap<>();

  private final float[] sequence;
  private final float[] mask;
  private boolean isActive;
  private int windowStart;

  /**
   * @param probability of dropping an activation, in [0, 1)
   * @param maxValues the most values per call of {@link #apply}
   */
  Dropout(double probability, int maxValues) {
    sequence = SEQUENCES.computeIfAbsent(probability, Dropout::sequenceOf);
    mask = new float[probability > 0 ? maxValues : 0];
  }

  private static float[] sequenceOf(double probability) {
    float[] sequence = new float[probability > 0 ? SEQUENCE_LENGTH : 0];
    RandomStream random = RandomStream.named(0, "dropout", 0);
    for (int i = 0; i < sequence.length; i++) {
      sequence[i] = random.nextDouble() < probability ? 0 : (float) (1 / (1 - probability));
    }
    return sequence;
  }

  /**
   * Draws the mask of the next forward and backward pass. Draws nothing at a probability of 0.
   *
   * @param noise null to keep all activations
   */
  void draw(RandomStream noise) {
    isActive = noise != null && sequence.length > 0;
    if (isActive) {
      windowStart = noise.nextInt(SEQUENCE_LENGTH);
    }
  }

  /**
   * Multiplies activations, or their derivatives, by the batch's mask from the index {@code first}
   * on.
   */
  void apply(FloatWindow values, int first) {
    if (!isActive) {
      return;
    }
    int count = values.length();
    int from = (windowStart + first % SEQUENCE_LENGTH) % SEQUENCE_LENGTH;
    for (int done = 0; done < count; from = 0) {
      int length = Math.min(count - done, SEQUENCE_LENGTH - from);
      System.arraycopy(sequence, from, mask, done, length);
      done += length;
    }
    values.multiplyBy(mask);
  }
}
