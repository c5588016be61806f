package dev.starling.algorithm;

import dev.starling.params.AnchorKernels;
import dev.starling.params.Kernels;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;

/**
 * The state that primal gossip adds to push gossip, for IID partitions; Starling's own method. The
 * mean of n models moves only as far as one model does, with less noise. This rule spends that
 * reduction on speed: each step enters the gossiped model y multiplied by a gain G ≤ n, so the mean
 * of all y moves by the sum of all steps. The optimizer works on a point x close to z, the moving
 * average of y, where its steps do not grow with G. The learning rate η is therefore not scaled
 * with n, although a rate near the limit of one learner can be too high for several. z is evaluated
 * and saved.
 *
 * <p>After a block of steps at the rate ν·η has moved x by Δ, while the time t has advanced by δ:
 *
 * <pre>
 *  y ← y + (G/ν)·Δ
 *  G ← min(n, √(1 + 4·(η/η₀)·t/H))
 *  z ← z + min(1, δ/L)·(y − z),   L = min(G·H, 1 + t/2)
 *  x ← z + (ν/G)·(y − z)
 * </pre>
 *
 * <p>n is the number of live learners, at most {@link #MAX_GAIN}. H is the largest of the {@link
 * #HORIZON}, the staleness in steps and 3/(1 − β), because z oscillates if steps reach it later
 * than H. t counts the mean steps per learner since the model was initialised or replaced, so that
 * a slow learner's z keeps up with the others. A faster learner counts its own steps. The terms in
 * t are a warm-up: early gradients are large and agree, so their sum would overshoot. G falls again
 * with the schedule from η₀, so that at the end z has caught up with y, and all learners agree. ν =
 * (1 + β)/2 keeps plain SGD away from its limit of stability. With the momentum β, an optimizer
 * already lags, and would oscillate at a low ν.
 *
 * <p>This is primal averaging, a form of momentum. It replaces the outer momentum of {@code
 * DiLoCo}, and needs no common model to start a round from.
 *
 * <p>A block ends after {@value #BLOCK_STEPS} steps, and whenever a model has been mixed into y.
 * Otherwise the block's steps would correct an error of x that mixing has removed from y meanwhile,
 * and the learners would oscillate around their mean.
 *
 * <p>Owns z and x. Used by one thread.
 */
public final class PrimalAveraging implements Averaging {
  public static final Setting HORIZON =
      Setting.ofDouble(
          "horizon",
          32,
          "[8, inf)",
          "Steps that the moving average spans per unit of gain; raised to the staleness, and to 3/(1 - momentum).");

  public static final Setting MAX_GAIN =
      Setting.ofInt(
          "max-gain",
          0,
          "[0, inf)",
          "Limit of the gain; 0 for the number of learners. With 1, the default for a PyTorch module, the learners only average their models.");

  /** Without a gain there is no added noise to average, so x = y = z. */
  private static final Averaging WITHOUT_GAIN =
      new Averaging() {
        @Override
        public boolean assumesIid() {
          return true;
        }

        @Override
        public double moveWeight(double plainWeight, double peerSpeed) {
          return plainWeight * speedWeight(peerSpeed);
        }
      };

  /** Vectors as long as the model that an instance owns. */
  public static final int VECTORS = 3;

  /** Most steps in a block; the end of a block takes a pass over four vectors. */
  static final int BLOCK_STEPS = 8;

  /**
   * The known mean jumps with each exchange. If t jumped too, z would be little more than one y,
   * whose noise the gain has multiplied.
   */
  private static final double CATCH_UP_PER_BLOCK = 0.25;

  private static final double GAIN_GROWTH = 4;
  private static final double MOMENTUM_LAGS = 3;
  private static final double LAG_PER_STEP = 0.5;

  private final double minHorizonSteps;
  private final double rateFactor;
  private final int maxGain;
  private final LayerRange[] statistics;

  /** z. */
  private final ParameterVector average;

  /** x. */
  private final ParameterVector point;

  /** x at the start of the block. */
  private final ParameterVector start;

  /** H. */
  private double horizonSteps;

  private int pendingSteps;
  private double gain = 1;

  /** t. */
  private double ageSteps;

  /** The mean steps per learner at the start of the block; NaN in the first block. */
  private double startMeanSteps = Double.NaN;

  /** The steps by which t trails the mean; negative while the peers' steps are not known yet. */
  private double behindSteps;

  /**
   * @param momentum the optimizer's β, or β₁
   * @param statistics indices of running statistics, which get neither gain nor lag
   */
  public static Averaging of(
      AlgorithmSettings settings, int parameters, double momentum, int[] statistics) {
    return hasGain(settings)
        ? new PrimalAveraging(settings, parameters, momentum, statistics)
        : WITHOUT_GAIN;
  }

  public static boolean hasGain(AlgorithmSettings settings) {
    return settings.getInt(MAX_GAIN) != 1;
  }

  PrimalAveraging(AlgorithmSettings settings, int parameters, double momentum, int[] statistics) {
    maxGain = settings.getInt(MAX_GAIN) == 0 ? Integer.MAX_VALUE : settings.getInt(MAX_GAIN);
    minHorizonSteps = Math.max(settings.getDouble(HORIZON), MOMENTUM_LAGS / (1 - momentum));
    horizonSteps = minHorizonSteps;
    rateFactor = (1 + momentum) / 2;
    this.statistics = LayerRange.covering(statistics).toArray(LayerRange[]::new);
    average = ParameterVector.allocate(parameters);
    point = ParameterVector.allocate(parameters);
    start = ParameterVector.allocate(parameters);
  }

  @Override
  public ParameterVector model(ParameterVector y) {
    return average;
  }

  @Override
  public boolean assumesIid() {
    return true;
  }

  @Override
  public boolean hasBlocks() {
    return true;
  }

  @Override
  public ParameterVector beginStep(ParameterVector y) {
    return point;
  }

  /** Returns ν, by which the caller multiplies the learning rate. */
  @Override
  public double beginUpdate(double objectiveScale, double meanUpdates, double progress) {
    return rateFactor;
  }

  @Override
  public void expectStaleness(double steps) {
    horizonSteps = Math.max(minHorizonSteps, steps);
  }

  @Override
  public double moveWeight(double plainWeight, double peerSpeed) {
    return localWeight() * speedWeight(peerSpeed);
  }

  /**
   * A partition drifts once it has been read many times. A move between machines of unequal speed
   * shows mostly the faster one's lead, which is no drift, so its weight is the square of the
   * speeds' ratio. The faster machine applies its correction more often, and takes that ratio once
   * more to keep the sum at 0.
   */
  private static double speedWeight(double peerSpeed) {
    double ratio = Math.min(peerSpeed, 1 / peerSpeed);
    return ratio * ratio * Math.min(1, peerSpeed);
  }

  /** Returns ν/G, by which x moves when y moves by 1. */
  double localWeight() {
    return rateFactor / gain;
  }

  /** Sets x = z = y and t = 0, at the start and after y has been replaced. */
  @Override
  public void resetTo(ParameterVector y) {
    average.copyFrom(y);
    point.copyFrom(y);
    start.copyFrom(y);
    pendingSteps = 0;
    gain = 1;
    ageSteps = 0;
    behindSteps = 0;
    startMeanSteps = Double.NaN;
  }

  /**
   * Drops the steps of the current block, after a peer's model has replaced the y of a checkpoint.
   * z and the gain stay: a single y is far noisier than z, which catches up as t advances.
   */
  @Override
  public void discardBlock() {
    point.copyFrom(start);
    pendingSteps = 0;
  }

  /** Counts a step on x, and returns whether the block must end. */
  @Override
  public boolean countStep() {
    // The first blocks are shorter, so that a run of a few steps evaluates a trained model.
    return ++pendingSteps >= Math.min(BLOCK_STEPS, lagSteps());
  }

  /**
   * Applies the block's steps to y, and updates z and x.
   *
   * @param meanSteps the mean steps per learner, as far as this learner knows
   * @param learners n
   * @param rateShare η/η₀, from 0 to 1
   */
  @Override
  public void endBlock(ParameterVector y, double meanSteps, int learners, double rateShare) {
    double meanIncrease =
        Double.isNaN(startMeanSteps) ? pendingSteps : Math.max(0, meanSteps - startMeanSteps);
    behindSteps = Math.max(-lagSteps(), behindSteps + meanIncrease - pendingSteps);
    double caughtUpSteps = CATCH_UP_PER_BLOCK * Math.max(0, behindSteps);
    // A learner that only mixes, as after its last update, gives up its lead so that z follows the
    // others.
    behindSteps -= pendingSteps == 0 ? CATCH_UP_PER_BLOCK * behindSteps : caughtUpSteps;
    double elapsedSteps = pendingSteps + caughtUpSteps;
    float blockGain = (float) (gain / rateFactor);
    startMeanSteps = meanSteps;
    pendingSteps = 0;
    ageSteps += elapsedSteps;
    gain =
        Math.min(
            Math.min(learners, maxGain),
            Math.sqrt(1 + GAIN_GROWTH * rateShare * ageSteps / horizonSteps));
    for (LayerRange range : statistics) {
      mergeStatistics(y, range);
    }
    float rate = (float) Math.min(1, elapsedSteps / lagSteps());
    AnchorKernels.endBlock(y, average, point, start, blockGain, rate, (float) localWeight());
  }

  @Override
  public double lagUpdates(int stepsPerUpdate) {
    return lagSteps() / stepsPerUpdate;
  }

  /** Returns L, the steps by which z trails y. */
  double lagSteps() {
    return Math.min(gain * horizonSteps, 1 + LAG_PER_STEP * ageSteps);
  }

  /** Returns the steps that are in x but not yet in y. */
  @Override
  public double pendingSteps() {
    return pendingSteps;
  }

  @Override
  public void save(StateWriter out) {
    out.putInt(pendingSteps);
    out.putDouble(gain);
    out.putDouble(ageSteps);
    out.putDouble(behindSteps);
    out.putDouble(startMeanSteps);
    out.putParameters(average);
    out.putParameters(point);
    out.putParameters(start);
  }

  @Override
  public void restore(StateReader in) {
    pendingSteps = in.getInt();
    gain = in.getDouble();
    ageSteps = in.getDouble();
    behindSteps = in.getDouble();
    startMeanSteps = in.getDouble();
    in.getParameters(average);
    in.getParameters(point);
    in.getParameters(start);
  }

  @Override
  public void close() {
    average.close();
    point.close();
    start.close();
  }

  /**
   * Merges running statistics that the block's batches have changed in x, and mixing in y. Adding
   * both changes could make a variance negative, so the result stays between the two values. All
   * four vectors get it, so that the end of the block leaves it as it is.
   */
  private void mergeStatistics(ParameterVector y, LayerRange range) {
    Kernels.scale(-1, start, range.offset(), range.length());
    Kernels.axpy(1, y, start, range);
    Kernels.axpy(1, point, start, range);
    Kernels.clamp(start, point, y, range);
    Kernels.copy(start, y, range);
    Kernels.copy(start, average, range);
    Kernels.copy(start, point, range);
  }
}
