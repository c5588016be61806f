package dev.starling.learning.stage;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Partitions a network's layers into consecutive pipeline stages, minimising the memory of the
 * largest stage. A stage holds its parameters, their gradient, and a stashed version for each
 * micro-batch that may be in flight beyond it, so with equal parts the first stage needs the most.
 */
public final class StageCut {
  private StageCut() {}

  /**
   * @param layers the parameter count of each layer, in order
   * @return the index of each stage's first layer, followed by the number of layers
   * @throws IllegalArgumentException when there are more stages than layers
   */
  public static int[] of(long[] layers, int stages) {
    return minimising(layers, stages, (stage, parameters) -> parameters * vectors(stage, stages));
  }

  /**
   * Returns the cut that gives each stage the stated number of layers.
   *
   * @throws IllegalArgumentException if the numbers do not add up to {@code layers}
   */
  public static int[] ofCounts(List<Integer> counts, int layers) {
    long sum = counts.stream().mapToLong(Integer::longValue).sum();
    if (sum != layers) {
      throw new IllegalArgumentException(
          "run.stage-layers adds up to %d layers, but the model has %d, with the output layer"
              .formatted(sum, layers));
    }
    int[] cut = new int[counts.size() + 1];
    for (int stage = 0; stage < counts.size(); stage++) {
      cut[stage + 1] = cut[stage] + counts.get(stage);
    }
    return cut;
  }

  /** The cost of a stage that holds the given number of parameters; infinite to forbid it. */
  interface Cost {
    double of(int stage, double parameters);

    /** Returns the cost of a cut's most expensive stage. */
    default double largest(long[] layers, int[] cut) {
      return IntStream.range(0, cut.length - 1)
          .mapToDouble(s -> of(s, (double) Arrays.stream(layers, cut[s], cut[s + 1]).sum()))
          .max()
          .orElseThrow();
    }
  }

  /** Returns the cut whose most expensive stage costs least, in the form of {@link #of}. */
  static int[] minimising(long[] layers, int stages, Cost cost) {
    if (stages < 1 || stages > layers.length) {
      throw new IllegalArgumentException(
          "a model of %d %s cannot be cut into %d stages: each needs a layer of its own"
              .formatted(layers.length, layers.length == 1 ? "layer" : "layers", stages));
    }
    // Dynamic programming: best[stage][end] is the best cut of the layers before end into stages 0
    // to stage.
    Load[][] best = new Load[stages][layers.length + 1];
    int[][] first = new int[stages][layers.length + 1];
    for (int stage = 0; stage < stages; stage++) {
      for (int end = stage + 1; end <= layers.length; end++) {
        double own = 0;
        for (int from = end - 1; from >= stage; from--) {
          own += (double) layers[from];
          Load before = stage == 0 ? (from == 0 ? Load.NONE : null) : best[stage - 1][from];
          Load load = before == null ? null : before.with(cost.of(stage, own));
          if (load != null && load.isBelow(best[stage][end])) {
            best[stage][end] = load;
            first[stage][end] = from;
          }
        }
      }
    }
    int[] cut = new int[stages + 1];
    cut[stages] = layers.length;
    for (int stage = stages - 1; stage >= 0; stage--) {
      cut[stage] = first[stage][cut[stage + 1]];
    }
    return cut;
  }

  /** Returns the number of parameter-sized vectors that a stage holds during training. */
  static int vectors(int stage, int stages) {
    int kept = stages - 1 - stage;
    return 2 + kept;
  }

  /** The cost of a cut: ordered by the largest stage, with ties going to the more even cut. */
  private record Load(double most, double squares) {
    static final Load NONE = new Load(0, 0);

    Load with(double own) {
      return new Load(Math.max(most, own), squares + own * own);
    }

    boolean isBelow(Load other) {
      return other == null || most < other.most || (most == other.most && squares < other.squares);
    }
  }
}
