package dev.starling.algorithm;

import dev.starling.params.AnchorKernels;
import dev.starling.params.DeferredNorm;
import dev.starling.params.Kernels;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import dev.starling.params.ParameterView;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.function.Consumer;

/**
 * The state that anchored gossip adds to push gossip; Starling's own method. Besides the model y,
 * which is pushed and mixed as in plain gossip, a learner keeps the <em>anchor</em> z, a moving
 * average of the models that it receives, and the <em>pending steps</em> p, which it has computed
 * but not yet applied to y. The anchor is the model that is evaluated and saved.
 *
 * <pre>
 *  own step:       x = z + ν·(y − z);   p ← p + (the optimizer's step at x);   release
 *  y_j arrives:    z ← z + a·(y_j − z);   y ← y + w·(y_j − y);   release
 *  release:        y ← y − q·p;   p ← (1 − q)·p;   q = 1/(1 + R)
 * </pre>
 *
 * <p>R is a moving average of the models received per own update. The gradient is thus taken near
 * the consensus, not at a model that has drifted toward the learner's own data, and a slow
 * learner's long step enters y in parts, between the models that it receives.
 *
 * <p>The anchor trails the received models by 1/(a·R) updates. To keep this lag below a bound L
 * when few models arrive, a rises up to ½; if that does not suffice, the anchor also follows the
 * learner's own y. A learner that hears from nobody therefore runs SGD with an exponential moving
 * average. L starts low and grows with the updates, so that the anchor of a short run keeps up. A
 * slow link {@link #allowLag raises} it.
 *
 * <p>With pushes between machines, most models come from the learner's own machine. a is then
 * multiplied by an importance weight, so that every peer has the same share of z.
 *
 * <p>The {@link DriftLimit} raises ν and releases p early while y is far from z.
 *
 * <p>Owns z and p. Used by one thread.
 */
public final class Anchor implements Averaging {
  public static final Setting ANCHOR_RATE =
      Setting.ofDouble(
          "anchor-rate",
          0.02,
          "(0, 0.5]",
          "Weight of each received model in the anchor; raised as far as max-lag requires.");

  public static final Setting MAX_LAG =
      Setting.ofDouble(
          "max-lag",
          16,
          "[1, inf)",
          "Updates by which the anchor may trail the pushed models when few of them arrive.");

  public static final Setting LOCAL_WEIGHT =
      Setting.ofDouble(
          "local-weight",
          0.2,
          "(0, 1]",
          "Weight of the learner's pushed model, against the anchor, in the point where the"
              + " gradient is taken; at least 1/n, and at least the optimizer's momentum, is used.");

  public static final Setting WARMUP =
      Setting.ofDouble(
          "warmup",
          100,
          "[0, inf)",
          "Updates over which the learning rate rises where machines exchange; at most a twentieth of a cosine schedule.");

  /** Cap of the objective scale. Pending steps spread a long step out, so it can be high. */
  public static final double MAX_SCALE = 40;

  private static final double MAX_ANCHOR_RATE = 0.5;
  private static final double MAX_WARMUP_PROGRESS = 0.05;

  /** Weight of the latest update in R. */
  private static final double RECEIPT_SMOOTHING = 0.1;

  /** The lag bound L as a share of the updates made so far, until it reaches {@link #MAX_LAG}. */
  private static final double LAG_PER_UPDATE = 0.25;

  /** Fewer pending steps than this are applied at once, which spares later passes over p. */
  private static final double NEGLIGIBLE_STEPS = 1e-4;

  /**
   * Precedes the {@link DriftLimit} in a saved state. States without one begin with R, which is
   * never negative.
   */
  private static final double HAS_DRIFT_LIMIT = -1;

  private final DriftLimit limit;
  private final double minRate;
  private final double maxLag;
  private final double warmupUpdates;
  private final float localWeight;
  private final ParameterVector anchor;
  private final ParameterVector pending;
  private final ParameterVector point;
  private final LayerRange[] statistics;
  private final Consumer<ParameterVector> giveBack;

  /** See {@link #allowLag}. */
  private double linkLag;

  /** 1/k; see {@link #move}. */
  private float machineShare = 1;

  /** R. */
  private double receiptsPerUpdate;

  /** Models received since the last own update; a partial push counts by its share. */
  private double receipts;

  private long updates;

  /** The sum over the learner's steps of the share that is still in p. */
  private double pendingSteps;

  /** Models received since a return with an outdated anchor; negative otherwise. */
  private double receiptsSinceReturn = -1;

  /** ν of the step in progress. */
  private float stepWeight;

  /** The drift before the latest measured step, and that step's length. */
  private final DeferredNorm drift = new DeferredNorm();

  private final DeferredNorm stepLength = new DeferredNorm();

  /** Whether the step in progress is measured. */
  private boolean isMeasured;

  /** Whether the {@link DriftLimit} has yet to see the two norms. */
  private boolean isUnobserved;

  /**
   * @param learners n
   * @param momentum the optimizer's β, or β₁
   * @param statistics indices of running statistics, for which x is y
   * @param point scratch memory for x, as long as the model; borrowed, and used only between {@link
   *     #beginStep} and {@link #endStep}, so the learners of a thread can share it
   * @param giveBack called once with {@code point} when this object is closed
   */
  public Anchor(
      AlgorithmSettings settings,
      int learners,
      double momentum,
      DriftLimit limit,
      int[] statistics,
      ParameterVector point,
      Consumer<ParameterVector> giveBack) {
    this.giveBack = giveBack;
    this.limit = limit;
    minRate = settings.getDouble(ANCHOR_RATE);
    maxLag = settings.getDouble(MAX_LAG);
    warmupUpdates = settings.getDouble(WARMUP);
    // Among few learners, the own model is a large part of the consensus. Momentum adds its own lag
    // to the anchor's, and a low ν would then make the model oscillate.
    localWeight =
        (float) Math.max(settings.getDouble(LOCAL_WEIGHT), Math.max(1.0 / learners, momentum));
    this.point = point;
    this.statistics = LayerRange.covering(statistics).toArray(LayerRange[]::new);
    anchor = ParameterVector.allocate(point.length());
    pending = ParameterVector.allocate(point.length());
  }

  @Override
  public ParameterVector model(ParameterVector y) {
    return anchor;
  }

  @Override
  public boolean tracksPeers() {
    return true;
  }

  /** Sets z = y and p = 0, at the start and after y has been replaced. */
  @Override
  public void resetTo(ParameterVector y) {
    anchor.copyFrom(y);
    isUnobserved = false;
    limit.reset();
    discardPending();
  }

  /**
   * Marks y, z and p as outdated. The next model replaces y and discards p, and the m-th model
   * enters z with a weight of at least 1/m.
   */
  @Override
  public void onReturned() {
    receiptsSinceReturn = 0;
  }

  /**
   * Returns the objective scale that pending steps can absorb, which grows with R. A learner whose
   * peers only seem faster, as when a network partition heals, must not take very long steps.
   */
  @Override
  public double absorbableScale() {
    return 1.5 * receiptsPerUpdate;
  }

  @Override
  public void followExchanges(int updateLength, int machineLearners) {
    boolean exchanges = updateLength > 0;
    boolean isAlone = exchanges && machineLearners == 1;
    allowLag(updateLength);
    shareMoves(exchanges ? machineLearners : 1);
    allowDrift(isAlone ? updateLength : 1);
  }

  /**
   * Raises L to the staleness that a slow link has set, in updates. With a shorter lag, the anchor
   * would follow the learner's own y between two moves, and drift with it toward the local data.
   */
  void allowLag(double updates) {
    linkLag = updates;
  }

  /**
   * Widens the {@link DriftLimit} of a learner that receives only moves. At an update length beyond
   * {@link #MAX_LAG}, as behind a very slow link, the narrow limit applies again.
   *
   * @param updates the update length of the node's plan; 1 if pushes also reach the learner,
   *     because a large drift then shows that its neighbours stall
   */
  void allowDrift(int updates) {
    limit.setUpdateLength(updates <= maxLag ? updates : 1);
  }

  /**
   * Returns the factor of the linear warm-up on the learning rate, in (0, 1]. Until the first
   * exchanges have arrived and the {@link DriftCorrection} has learned from them, a machine follows
   * its own classes. At the full rate it overshoots, and many ReLU units never become active again.
   *
   * @param meanUpdates updates per learner so far
   * @param progress the share of the schedule that has passed
   */
  double warmupFactor(double meanUpdates, double progress) {
    boolean exchanges = linkLag > 0;
    return exchanges && meanUpdates + 1 < warmupUpdates
        ? Math.min(1, Math.max((meanUpdates + 1) / warmupUpdates, progress / MAX_WARMUP_PROGRESS))
        : 1;
  }

  @Override
  public double beginUpdate(double objectiveScale, double meanUpdates, double progress) {
    observeStep();
    limit.observeScale(objectiveScale);
    return warmupFactor(meanUpdates, progress);
  }

  /** Returns the factor of the {@link DriftLimit} on the learning rate, in (0, 1]. */
  @Override
  public double stepFactor() {
    observeStep();
    return limit.rateFactor();
  }

  @Override
  public ParameterVector beginStep(ParameterVector y) {
    observeStep();
    isMeasured = limit.countStep();
    if (isMeasured) {
      AnchorKernels.drift(y, anchor, pending, point, localWeight);
      measurePoint(drift);
    }
    double excess = limit.excess();
    stepWeight = (float) (localWeight + excess * (1 - localWeight));
    pendingSteps *= 1 - excess;
    AnchorKernels.beginStep(y, anchor, pending, point, stepWeight, (float) excess);
    // A moving average that is updated at the lagging anchor overshoots, and a variance could turn
    // negative.
    for (LayerRange range : statistics) {
      Kernels.axpy(-1, point, pending, range);
      Kernels.axpy(1, y, pending, range);
      Kernels.copy(y, point, range);
    }
    return point;
  }

  /**
   * Adds the change of x since {@link #beginStep} to p, and releases a share of p into y.
   *
   * @param endsUpdate whether this is the last step of an update
   */
  @Override
  public void endStep(ParameterVector y, boolean endsUpdate) {
    if (isMeasured) {
      AnchorKernels.collectStep(y, anchor, pending, point, stepWeight);
      measurePoint(stepLength);
      isUnobserved = true;
    }
    pendingSteps++;
    release(y, isMeasured ? null : point, endsUpdate);
  }

  @Override
  public void skipUpdate(ParameterVector y) {
    release(y, null, true);
  }

  /**
   * Releases a share of p into y, and lets z follow y as far as the lag bound requires.
   *
   * @param stepped x after a step that is not yet in p; null if there is none
   */
  private void release(ParameterVector y, ParameterVector stepped, boolean endsUpdate) {
    double ownWeight = 0;
    if (endsUpdate) {
      updates++;
      receiptsPerUpdate +=
          Math.max(RECEIPT_SMOOTHING, 1.0 / updates) * (receipts - receiptsPerUpdate);
      receipts = 0;
      ownWeight = Math.max(0, 1 / lagBound() - MAX_ANCHOR_RATE * receiptsPerUpdate);
    }
    double share = releasedShare();
    AnchorKernels.endStep(y, anchor, pending, stepped, (float) share, (float) ownWeight);
    pendingSteps *= 1 - share;
  }

  /**
   * Mixes a slice of a received model into y and z, and releases that slice of p.
   *
   * @param weight w
   * @param importance factor on a, with a mean of 1 over the received models
   */
  @Override
  public void mix(
      ParameterVector y, int offset, ParameterView received, double weight, double importance) {
    boolean replaces = receiptsSinceReturn >= 0 && receiptsSinceReturn < 1;
    if (replaces && pendingSteps > 0) {
      discardPending();
    } else if (pendingSteps > 0 && pendingSteps < NEGLIGIBLE_STEPS) {
      Kernels.axpy(-1, pending, y);
      discardPending();
    }
    double share = pendingSteps > 0 ? releasedShare() : 0;
    double rate = Math.min(MAX_ANCHOR_RATE, importance * rate());
    if (receiptsSinceReturn >= 0) {
      rate = Math.max(rate, 1 / (receiptsSinceReturn + 1));
    }
    AnchorKernels.mix(
        y,
        anchor,
        pending,
        offset,
        received,
        replaces ? 1 : (float) weight,
        (float) rate,
        (float) share);
    double part = (double) received.length() / anchor.length();
    receipts += part;
    if (offset + received.length() == anchor.length()) {
      pendingSteps *= 1 - share;
      receiptsSinceReturn += receiptsSinceReturn < 0 ? 0 : 1;
    }
  }

  /** Sets k, the number of learners that apply each {@link #move} together; at least 1. */
  void shareMoves(int machineLearners) {
    machineShare = 1f / machineLearners;
  }

  /**
   * Adds a slice of a move between machines to y and z, and releases that slice of p. The move
   * brings y into z with the weight 1/k, which is the share of y in the machine's mean, and counts
   * as 1/k of a received model. A larger weight would pull z, and so the point of the gradient,
   * toward the learner's own data.
   */
  @Override
  public void move(ParameterVector y, int offset, ParameterView move) {
    double share = pendingSteps > NEGLIGIBLE_STEPS ? releasedShare() : 0;
    AnchorKernels.move(
        y, anchor, pending, offset, move, (float) rate(), machineShare, (float) share);
    receipts += (double) machineShare * move.length() / anchor.length();
    if (offset + move.length() == anchor.length()) {
      pendingSteps *= 1 - share;
    }
  }

  /** Returns the mean age of the models in the anchor, in own updates, at the current rates. */
  @Override
  public double lagUpdates(int stepsPerUpdate) {
    return Math.min(lagBound(), 1 / (minRate * receiptsPerUpdate));
  }

  /** Returns how many of the learner's steps are not yet in y; a step counts by its share. */
  @Override
  public double pendingSteps() {
    return pendingSteps;
  }

  @Override
  public void save(StateWriter out) {
    observeStep();
    out.putDouble(HAS_DRIFT_LIMIT);
    limit.save(out);
    out.putDouble(receiptsPerUpdate);
    out.putDouble(receipts);
    out.putLong(updates);
    out.putDouble(pendingSteps);
    out.putDouble(receiptsSinceReturn);
    out.putParameters(anchor);
    out.putParameters(pending);
  }

  @Override
  public void restore(StateReader in) {
    receiptsPerUpdate = in.getDouble();
    if (receiptsPerUpdate == HAS_DRIFT_LIMIT) {
      limit.restore(in);
      receiptsPerUpdate = in.getDouble();
    }
    receipts = in.getDouble();
    updates = in.getLong();
    pendingSteps = in.getDouble();
    receiptsSinceReturn = in.getDouble();
    in.getParameters(anchor);
    in.getParameters(pending);
  }

  @Override
  public void close() {
    if (!anchor.isClosed()) {
      anchor.close();
      pending.close();
      giveBack.accept(point);
    }
  }

  /** Takes the Euclidean norm of the scratch vector, without the running statistics. */
  private void measurePoint(DeferredNorm norm) {
    for (LayerRange range : statistics) {
      Kernels.clear(point, range.offset(), range.length());
    }
    norm.measure(point);
  }

  /** Passes on the latest measurement. Only the next step needs it, so a device gets that long. */
  private void observeStep() {
    if (isUnobserved) {
      isUnobserved = false;
      limit.observe(drift.value(), stepLength.value());
    }
  }

  /** Returns a. */
  private double rate() {
    return Math.max(minRate, Math.min(MAX_ANCHOR_RATE, 1 / (lagBound() * receiptsPerUpdate)));
  }

  /** Returns L, in updates. */
  private double lagBound() {
    return Math.min(Math.max(maxLag, linkLag), 1 + LAG_PER_UPDATE * updates);
  }

  /** Returns q. */
  private double releasedShare() {
    return 1 / (1 + receiptsPerUpdate);
  }

  private void discardPending() {
    pending.fill(0);
    pendingSteps = 0;
  }
}
