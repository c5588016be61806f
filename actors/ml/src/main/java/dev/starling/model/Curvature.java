package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.stream.IntStream;

/**
 * How sharply a loss is curved, and what that allows where gradients come late. When n learners
 * each add whole steps of size γ to one model, a gradient is about n steps late, and along a
 * direction of curvature λ the error falls fastest at γ·λ·n = 1/e and grows from γ·λ·n = π/2 on.
 * Source: the model of Yu, Chen and Poor, arXiv 2406.11159.
 *
 * @param largest |λ| of the direction in which it is largest
 */
public record Curvature(double largest) {
  private static final int MOST_SAMPLES = 512;
  private static final int ITERATIONS = 30;

  /** Long enough for float32 to tell two gradients apart. */
  private static final float WAY = 0.02f;

  /**
   * By power iteration on differences of gradients, at {@code theta}, over up to {@value
   * #MOST_SAMPLES} of {@code samples} that lie evenly apart.
   */
  public static Curvature of(ModelSpec kind, float[] theta, DataSet samples) {
    int rows = Math.min(MOST_SAMPLES, samples.size());
    int[] chosen =
        IntStream.range(0, rows).map(row -> (int) ((long) row * samples.size() / rows)).toArray();
    try (Model model = kind.create(samples.features(), samples.classes(), rows);
        Batch batch = Batch.allocate(rows, samples.features());
        ParameterVector moved = ParameterVector.allocate(theta.length);
        ParameterVector here = ParameterVector.allocate(theta.length);
        ParameterVector direction = ParameterVector.allocate(theta.length)) {
      batch.add(samples, chosen, 0, rows);
      moved.copyFrom(theta);
      slope(model, moved, batch, here);
      RandomStream random = RandomStream.named(1, "direction", 0);
      IntStream.range(0, theta.length)
          .forEach(i -> direction.set(i, (float) random.nextGaussian()));
      double length = Kernels.norm(direction);
      for (int i = 0; i < ITERATIONS && length > 0; i++) {
        moved.copyFrom(theta);
        Kernels.axpy((float) (WAY / length), direction, moved);
        slope(model, moved, batch, direction);
        Kernels.axpy(-1, here, direction);
        length = Kernels.norm(direction);
      }
      return new Curvature(length / WAY);
    }
  }

  /** 1/(e·γ·λ): with more the model swings, and gets there no sooner. */
  public double learnersWorthIt(double stepSize) {
    return 1 / (Math.E * stepSize * largest);
  }

  /** π/(2·γ·λ): with more it diverges. */
  public double mostLearners(double stepSize) {
    return Math.PI / (2 * stepSize * largest);
  }

  private static void slope(Model model, ParameterVector at, Batch batch, ParameterVector slope) {
    // The same dropout each time.
    model.beforeBatch(RandomStream.named(1, "batch", 0));
    model.lossAndGradient(at, batch, slope);
  }
}
