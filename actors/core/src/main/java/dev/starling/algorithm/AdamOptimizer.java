package dev.starling.algorithm;

import dev.starling.params.AdamKernel;
import dev.starling.params.Device;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.params.TensorMask;

/**
 * Adam (Kingma and Ba, ICLR 2015, algorithm 1) with decoupled weight decay d (AdamW; Loshchilov and
 * Hutter, ICLR 2019). At step t, for the gradient g and the learning rate s:
 *
 * <pre>
 *  m ← β₁·m + (1 − β₁)·g        m̂ = m/(1 − β₁ᵗ)
 *  v ← β₂·v + (1 − β₂)·g²       v̂ = v/(1 − β₂ᵗ)
 *  θ ← (1 − s·d)·θ − s·m̂/(√v̂ + ε)
 * </pre>
 *
 * <p>All operations are element-wise, with β₁ = 0.9 and β₂ = 0.999 by default, and ε = 10⁻⁸ as in
 * the paper. No parameter moves by much more than s in a step, whatever the scale of its gradient.
 *
 * <p><em>Under gossip.</em> Mixing leaves m and v unchanged: they are moving averages over about 10
 * and 1,000 gradients and remain valid near the new θ, whereas other learners' moments would be as
 * stale as their models. The objective scale multiplies s, because a factor on g would cancel in
 * m̂/√v̂. For the same reason, a learner's pull on the consensus model is independent of its
 * gradient magnitude, so with non-IID data the model converges away from the optimum of the pooled
 * loss. Anchored gossip avoids that by averaging v between learners; see {@link #mixSecondMoment}.
 * Owns m and v.
 */
public final class AdamOptimizer implements Optimizer {
  public static final double DEFAULT_SQUARE_DECAY = 0.999;
  private static final float EPSILON = 1e-8f;

  private final double meanDecay;
  private final double squareDecay;
  private final double weightDecay;
  private final AdamKernel kernel;
  private final ParameterVector mean;
  private final ParameterVector square;
  private final MomentFlush flush = new MomentFlush();
  private TensorMask trained = TensorMask.ALL;

  /**
   * β₁ᵗ and β₂ᵗ, for bias correction: the remaining weight of the zero initialization of m and v.
   */
  private double zerosInMean = 1;

  private double zerosInSquare = 1;
  private double decayFactor = 1;

  /**
   * @param momentum β₁, in [0, 1)
   */
  public AdamOptimizer(double momentum, double weightDecay, int parameters) {
    this(momentum, DEFAULT_SQUARE_DECAY, weightDecay, parameters);
  }

  /**
   * @param squareDecay β₂, in [0, 1)
   */
  public AdamOptimizer(double momentum, double squareDecay, double weightDecay, int parameters) {
    this.squareDecay = squareDecay;
    this.meanDecay = momentum;
    this.weightDecay = weightDecay;
    this.kernel = new AdamKernel(momentum, squareDecay, parameters);
    this.mean = ParameterVector.allocate(parameters);
    this.square = ParameterVector.allocate(parameters);
  }

  @Override
  public void step(ParameterVector theta, ParameterVector along, double size) {
    zerosInMean *= meanDecay;
    zerosInSquare *= squareDecay;
    if (trained.equals(TensorMask.ALL)) {
      step(theta, along, mean, square, size);
    } else {
      trained.forEach(
          theta.length(),
          range -> step(range.of(theta), range.of(along), range.of(mean), range.of(square), size));
    }
    if (flush.countStep()) {
      MomentFlush.flushMean(mean, theta);
      MomentFlush.flushSquare(square);
    }
  }

  private void step(
      ParameterVector theta, ParameterVector g, ParameterVector m, ParameterVector v, double size) {
    kernel.step(
        theta,
        g,
        m,
        v,
        (float) (1 - size * weightDecay * decayFactor),
        (float) (size / (1 - zerosInMean)),
        (float) (1 / Math.sqrt(1 - zerosInSquare)),
        EPSILON);
  }

  @Override
  public double momentum() {
    return meanDecay;
  }

  @Override
  public void scaleDecay(double factor) {
    decayFactor = factor;
  }

  /** Returns v, without bias correction; this object keeps ownership. */
  public ParameterVector secondMoment() {
    return square;
  }

  /** Returns 1 − β₂ᵗ, the total weight of the gradients in v; 0 before the first step. */
  public double secondMomentWeight() {
    return 1 - zerosInSquare;
  }

  /**
   * Averages a slice of v̂ with that of a peer. The own bias correction is unchanged.
   *
   * @param received the peer's v from {@code offset} on
   * @param weight the peer's {@link #secondMomentWeight}, above 0
   * @return false, with v unchanged, if a value is negative or not finite
   */
  public boolean mixSecondMoment(int offset, ParameterView received, double weight) {
    float factor = (float) (secondMomentWeight() / weight);
    for (int i = 0, count = Device.guards(received) ? 0 : received.length(); i < count; i++) {
      float value = received.get(i);
      if (!(value >= 0 && value * factor <= Float.MAX_VALUE)) {
        return false;
      }
    }
    Kernels.axpy(factor, received, square, offset);
    Kernels.scale(0.5f, square, offset, received.length());
    return true;
  }

  @Override
  public void restrictTo(TensorMask tensors) {
    trained = tensors;
  }

  @Override
  public void reset() {
    zerosInMean = 1;
    zerosInSquare = 1;
    mean.fill(0);
    square.fill(0);
  }

  @Override
  public void save(StateWriter out) {
    out.putDouble(zerosInMean);
    out.putDouble(zerosInSquare);
    out.putParameters(mean);
    out.putParameters(square);
  }

  @Override
  public void restore(StateReader in) {
    zerosInMean = in.getDouble();
    zerosInSquare = in.getDouble();
    in.getParameters(mean);
    in.getParameters(square);
  }

  @Override
  public void close() {
    mean.close();
    square.close();
  }
}
