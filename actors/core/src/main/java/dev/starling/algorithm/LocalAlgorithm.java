package dev.starling.algorithm;

import dev.starling.algorithm.robust.Attack;
import dev.starling.algorithm.robust.Attacks;
import dev.starling.algorithm.robust.RobustRules;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * What all algorithms have in common: they stand where the learner's optimizer would, and step as
 * it does unless they say otherwise. Vectors that one needs beside θ it gets from {@link #vector},
 * and they are saved, cleared and given back with it. One object a learner; used by one thread.
 */
public abstract class LocalAlgorithm implements Optimizer {
  private final Optimizer local;
  private final Attack attack;
  private final boolean isRobust;
  private final int parameters;
  private final List<ParameterVector> vectors = new ArrayList<>();
  private boolean isUnderWay;

  /**
   * @param local the learner's own way of stepping; becomes this object's
   * @param parameters length of θ
   * @param seed of the run
   */
  protected LocalAlgorithm(AlgorithmSettings settings, Optimizer local, int parameters, long seed) {
    this.local = local;
    attack = Attacks.parse(settings.attack(), parameters, seed);
    isRobust = RobustRules.isWary(settings.mixing());
    this.parameters = parameters;
  }

  /** An update begins at {@code theta}, where the gradient of its first step was taken. */
  protected void begin(ParameterVector theta) {}

  /** One step of the update under way: see {@link Optimizer#step}. */
  protected void move(ParameterVector theta, ParameterVector gradient, double size) {
    local.step(theta, gradient, size);
  }

  /**
   * Returns whether a robust rule mixes, which does nothing where a learner reads one other at a
   * time.
   */
  public final boolean isRobust() {
    return isRobust;
  }

  /** What this learner sends where others send models; an honest one changes nothing. */
  public final Attack attack() {
    return attack;
  }

  /** The update under way is over. */
  protected final void endUpdate() {
    isUnderWay = false;
  }

  /** Whether a step has been made since the last update was over. */
  protected final boolean hasStepped() {
    return isUnderWay;
  }

  /** The learner's own way of stepping. */
  protected final Optimizer local() {
    return local;
  }

  /** Length of θ. */
  protected final int parameters() {
    return parameters;
  }

  /** A vector of zeros, as long as θ. */
  protected final ParameterVector vector() {
    ParameterVector fresh = ParameterVector.allocate(parameters);
    vectors.add(fresh);
    return fresh;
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
  public void reset() {
    isUnderWay = false;
    local.reset();
    vectors.forEach(vector -> vector.fill(0));
  }

  @Override
  public void save(StateWriter out) {
    out.putInt(isUnderWay ? 1 : 0);
    local.save(out);
    vectors.forEach(out::putParameters);
    attack.save(out);
  }

  @Override
  public void restore(StateReader in) {
    isUnderWay = in.getInt() == 1;
    local.restore(in);
    vectors.forEach(in::getParameters);
    attack.restore(in);
  }

  @Override
  public void close() {
    local.close();
    attack.close();
    vectors.forEach(ParameterVector::close);
  }
}
