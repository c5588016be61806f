package dev.starling.algorithm;

import dev.starling.params.Kernels;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import org.agrona.CloseHelper;

/**
 * Cancels the drift of a machine toward its own data between two exchanges. The correction h
 * estimates by how much the machine's steps differ from the mean of all machines, from the moves m
 * that undo that difference. An asynchronous form of VRL-SGD (Liang et al. 2019, arXiv 1912.12844)
 * and of decentralized Scaffnew (Mishchenko et al. 2022, arXiv 2202.09357):
 *
 * <pre>
 *  each step:   x ← x + γ·h, besides the optimizer's step
 *  each move:   h ← (1 − δ)·h + α·m/(γ·T)
 * </pre>
 *
 * <p>γ is the learning rate, and T the number of steps between two moves plus a round trip. Both
 * machines of an exchange apply opposite moves with the same T, so h sums to 0 over all learners
 * and leaves the objective unchanged. The decay δ forgets what a lost reply leaves in that sum.
 * Unlike in the papers, h corrects the step and not the gradient, so it works with any optimizer.
 *
 * <p>The papers assume a convex loss. The local loss of a neural network is not convex, and the
 * network answers h by growing more sensitive to the remaining differences between the machines,
 * which raises h again. Over thousands of moves, this feedback causes spikes of the loss and leaves
 * most ReLU units inactive. {@link #weightInRun} therefore limits how much h learns in a whole run.
 *
 * <p>h is allocated with the first move, and is not saved: it is learned again within a few moves.
 * Used by one thread.
 */
public final class DriftCorrection implements AutoCloseable {
  /** α. VRL-SGD has 1; the moves here act with a delay, and training diverges at 2. */
  private static final double GAIN = 0.8;

  /** δ. */
  private static final double DECAY = 0.005;

  /** Lower bound on T. A move that undoes fewer steps is mostly gradient noise. */
  private static final double MIN_SPAN_STEPS = 100;

  /** Lower bound on the γ of a move, as a share of the initial learning rate. */
  private static final double MIN_RATE_SHARE = 0.05;

  private final int parameters;
  private final LayerRange[] statistics;
  private final double minLearningRate;

  /** Null until the first move. */
  private ParameterVector correction;

  private boolean isZero = true;

  /**
   * @param statistics indices of running statistics, which have no gradient and get no correction
   */
  public DriftCorrection(int parameters, int[] statistics, double initialLearningRate) {
    this.parameters = parameters;
    this.statistics = LayerRange.covering(statistics).toArray(LayerRange[]::new);
    minLearningRate = MIN_RATE_SHARE * initialLearningRate;
  }

  /**
   * Returns the factor on α, in (0, 1], for a run of U steps: min(1, T/(δ·U)). A run with more than
   * 1/δ moves thus learns as much from all of them as from 1/δ at the full α. Such a run also needs
   * h less, because it makes many moves at the low learning rates of its end.
   *
   * @param moveRate 1/T, in (0, 1]
   * @param runSteps U, per learner; 0 if nothing is known yet
   */
  public static double weightInRun(double moveRate, double runSteps) {
    return 1 / Math.max(1, DECAY * runSteps * moveRate);
  }

  /**
   * Learns from {@code scale} times the move of the parameters from {@code offset} on.
   *
   * @param moveRate 1/T, in (0, 1]
   * @param learningRate γ
   */
  public void onMove(
      int offset, ParameterView move, double scale, double moveRate, double learningRate) {
    if (correction == null) {
      correction = ParameterVector.allocate(parameters);
      correction.fill(0);
    }
    isZero = false;
    double rate = Math.min(moveRate, 1 / MIN_SPAN_STEPS);
    Kernels.scale((float) (1 - DECAY * rate / moveRate), correction, offset, move.length());
    float gain = (float) (GAIN * scale * rate / Math.max(minLearningRate, learningRate));
    Kernels.axpy(gain, move, correction, offset);
    for (LayerRange range : statistics) {
      Kernels.clear(correction, range.offset(), range.length());
    }
  }

  /** Adds γ·h to {@code point}, and returns whether there was any correction. */
  public boolean apply(ParameterVector point, double learningRate) {
    if (!isZero) {
      Kernels.axpy((float) learningRate, correction, point);
    }
    return !isZero;
  }

  /**
   * Writes a slice of γ·h to the start of {@code target}, and returns whether there is any
   * correction.
   *
   * @param learningRate γ, or its sum over several steps
   */
  public boolean copyTo(int offset, int count, double learningRate, ParameterVector target) {
    if (!isZero) {
      Kernels.clear(target, 0, count);
      Kernels.add(correction, offset, target, 0, count);
      Kernels.scale((float) learningRate, target, 0, count);
    }
    return !isZero;
  }

  /** Sets h = 0, which restores its sum when all learners do so after one has come or gone. */
  public void reset() {
    if (!isZero) {
      correction.fill(0);
      isZero = true;
    }
  }

  @Override
  public void close() {
    CloseHelper.close(correction);
  }
}
