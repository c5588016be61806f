package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.stream.IntStream;

/**
 * The sharpness of a loss (its largest Hessian eigenvalue), and the limit that it sets for SGD with
 * delayed gradients. When n learners each apply full steps with learning rate γ to one model, a
 * gradient is about n steps stale. Along a direction of curvature λ the error then falls fastest at
 * γ·λ·n = 1/e and grows from γ·λ·n = π/2 on. Source: the model of Yu, Chen and Poor, arXiv
 * 2406.11159.
 *
 * @param largest the largest |λ| over all directions
 */
public record Curvature(double largest) {
  private static final int MAX_SAMPLES = 512;
  private static final int ITERATIONS = 30;

  /** Finite-difference step, large enough for two gradients to differ in float32. */
  private static final float DIFFERENCE_STEP = 0.02f;

  /**
   * Estimates the curvature at {@code theta} by power iteration on finite differences of gradients,
   * over up to {@value #MAX_SAMPLES} evenly spaced rows of {@code samples}.
   */
  public static Curvature of(ModelSpec kind, float[] theta, DataSet samples) {
    int rows = Math.min(MAX_SAMPLES, samples.size());
    int[] chosen =
        IntStream.range(0, rows).map(row -> (int) ((long) row * samples.size() / rows)).toArray();
    try (Model model = kind.create(samples.features(), samples.classes(), rows);
        Batch batch = Batch.allocate(rows, samples.features());
        ParameterVector moved = ParameterVector.allocate(theta.length);
        ParameterVector here = ParameterVector.allocate(theta.length);
        ParameterVector direction = ParameterVector.allocate(theta.length)) {
      batch.add(samples, chosen, 0, rows);
      moved.copyFrom(theta);
      gradient(model, moved, batch, here);
      RandomStream random = RandomStream.named(1, "direction", 0);
      IntStream.range(0, theta.length)
          .forEach(i -> direction.set(i, (float) random.nextGaussian()));
      double length = Kernels.norm(direction);
      for (int i = 0; i < ITERATIONS && length > 0; i++) {
        moved.copyFrom(theta);
        Kernels.axpy((float) (DIFFERENCE_STEP / length), direction, moved);
        gradient(model, moved, batch, direction);
        Kernels.axpy(-1, here, direction);
        length = Kernels.norm(direction);
      }
      return new Curvature(length / DIFFERENCE_STEP);
    }
  }

  /**
   * Returns 1/(e·γ·λ), the number of learners above which training oscillates and converges no
   * faster.
   */
  public double maxUsefulLearners(double stepSize) {
    return 1 / (Math.E * stepSize * largest);
  }

  /** Returns π/(2·γ·λ), the number of learners above which training diverges. */
  public double maxStableLearners(double stepSize) {
    return Math.PI / (2 * stepSize * largest);
  }

  private static void gradient(
      Model model, ParameterVector at, Batch batch, ParameterVector gradient) {
    // Use the same dropout mask for every gradient.
    model.beforeBatch(RandomStream.named(1, "batch", 0));
    model.lossAndGradient(at, batch, gradient);
  }
}
