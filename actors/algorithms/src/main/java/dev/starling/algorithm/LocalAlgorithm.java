package dev.starling.algorithm;

import dev.starling.algorithm.robust.Attack;
import dev.starling.algorithm.robust.Attacks;
import dev.starling.algorithm.robust.RobustRules;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.params.TensorMask;
import java.util.ArrayList;
import java.util.List;

/**
 * Base class of all algorithms. Wraps the learner's optimizer and delegates steps to it by default.
 * Subclasses allocate state vectors with {@link #vector}; those are saved, reset and freed with the
 * algorithm. One instance per learner; used by one thread.
 */
public abstract class LocalAlgorithm implements Optimizer {
  private final Optimizer local;
  private final Attack attack;
  private final boolean isRobust;
  private final int parameters;
  private final long seed;
  private final List<ParameterVector> vectors = new ArrayList<>();
  private final List<SavedPart> parts = new ArrayList<>();
  private boolean isUnderWay;

  protected LocalAlgorithm(AlgorithmSetup setup) {
    local = setup.local();
    parameters = setup.parameters();
    seed = setup.seed();
    attack = Attacks.parse(setup.settings().attack(), parameters, seed);
    isRobust = RobustRules.isRobust(setup.settings().mixing());
  }

  /** Called when an update begins, with the θ at which its first gradient was evaluated. */
  protected void begin(ParameterVector theta) {}

  /** Takes one step of the current update; see {@link Optimizer#step}. */
  protected void move(ParameterVector theta, ParameterVector gradient, double size) {
    local.step(theta, gradient, size);
  }

  /**
   * Returns whether a Byzantine-robust aggregation rule is set. Such a rule has no effect on a
   * learner that reads one peer at a time.
   */
  public final boolean isRobust() {
    return isRobust;
  }

  /** Returns whether the algorithm sends {@link Message}s instead of vectors of θ's length. */
  public boolean sendsArrays() {
    return false;
  }

  /** Returns the Byzantine attack on outgoing models; a no-op for an honest learner. */
  public final Attack attack() {
    return attack;
  }

  /** Marks the current update as finished. */
  protected final void endUpdate() {
    isUnderWay = false;
  }

  /** Returns whether a step has been taken since the last update finished. */
  protected final boolean hasStepped() {
    return isUnderWay;
  }

  protected final Optimizer local() {
    return local;
  }

  /** Returns the length of θ. */
  protected final int parameters() {
    return parameters;
  }

  /** Returns the run's seed, which all learners share. */
  protected final long seed() {
    return seed;
  }

  /** Allocates a zero vector as long as θ, owned by this algorithm. */
  protected final ParameterVector vector() {
    ParameterVector fresh = ParameterVector.allocate(parameters);
    vectors.add(fresh);
    return fresh;
  }

  /** Registers {@code part} to be saved, restored and freed with the algorithm. */
  protected final <T extends SavedPart> T saved(T part) {
    parts.add(part);
    return part;
  }

  @Override
  public final void step(ParameterVector theta, ParameterVector along, double size) {
    if (!isUnderWay) {
      begin(theta);
      isUnderWay = true;
    }
    move(theta, along, size);
  }

  @Override
  public void observeProgress(long meanSteps, double share) {
    local.observeProgress(meanSteps, share);
  }

  @Override
  public double rateShare() {
    return local.rateShare();
  }

  @Override
  public void scaleDecay(double factor) {
    local.scaleDecay(factor);
  }

  @Override
  public void restrictTo(TensorMask tensors) {
    local.restrictTo(tensors);
  }

  @Override
  public void reset() {
    isUnderWay = false;
    local.reset();
    vectors.forEach(vector -> vector.fill(0));
  }

  @Override
  public final void save(StateWriter out) {
    checkpointAll(new StateFields(out, null));
  }

  @Override
  public final void restore(StateReader in) {
    checkpointAll(new StateFields(null, in));
  }

  private void checkpointAll(StateFields state) {
    isUnderWay = state.field(isUnderWay);
    state.part(local::save, local::restore);
    vectors.forEach(state::vector);
    state.part(attack::save, attack::restore);
    parts.forEach(part -> part.checkpoint(state));
    checkpoint(state);
  }

  /** Saves or restores what neither {@link #vector} nor {@link #saved} covers. */
  protected void checkpoint(StateFields state) {}

  @Override
  public void close() {
    local.close();
    attack.close();
    vectors.forEach(ParameterVector::close);
    parts.forEach(SavedPart::close);
  }
}
