package dev.starling.federation;

import dev.starling.learning.LocalTask;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;

/**
 * A site's task: samples with a seed of the site's own, reports its steps, and reveals no hash of
 * its draws. With the run's seed, the submitter would know which rows each update comes from. Used
 * by one thread.
 *
 * <p>The gradient of the squared loss is unbounded, so one row with an outlying feature would make
 * SGD diverge at any useful rate. A linear regression therefore takes at most the step that brings
 * its batch's loss L to 0, which is 2L/‖g‖² (the stochastic Polyak step size; Loizou et al.,
 * AISTATS 2021). Unlike gradient clipping, that limit does not depend on the size of the errors, so
 * a site with large errors keeps its weight. The limit ends as the learning rate decays.
 */
final class SiteTask implements LocalTask {
  private final LocalTask task;
  private final RandomStream order;
  private final Runnable onStep;
  private final double momentumGain;

  /** The learning rate of the last step, which is close to that of the next. */
  private double lastRate;

  /**
   * @param onStep runs before each mini-batch
   * @param momentumGain 1/(1 − β), by which momentum lengthens a step; 0 for no limit on the steps
   */
  SiteTask(LocalTask task, RandomStream order, Runnable onStep, double momentumGain) {
    this.momentumGain = momentumGain;
    this.task = task;
    this.order = order;
    this.onStep = onStep;
  }

  @Override
  public int parameters() {
    return task.parameters();
  }

  @Override
  public int samples() {
    return task.samples();
  }

  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    task.initialise(theta, random);
  }

  @Override
  public double nextBatch(ParameterVector theta, RandomStream ofRun) {
    onStep.run();
    double loss = task.nextBatch(theta, order);
    if (momentumGain > 0) {
      double norm = Kernels.norm(task.gradient());
      double share = 2 * loss / (momentumGain * lastRate * norm * norm);
      if (share < 1) {
        Kernels.scale((float) share, task.gradient());
      }
    }
    return loss;
  }

  @Override
  public void beforeStep(long step, boolean decouplesDecay) {
    task.beforeStep(step, decouplesDecay);
  }

  @Override
  public double decayFactor() {
    return task.decayFactor();
  }

  @Override
  public void afterStep(ParameterVector theta, double stepSize) {
    lastRate = stepSize;
    task.afterStep(theta, stepSize);
  }

  @Override
  public ParameterVector gradient() {
    return task.gradient();
  }

  @Override
  public boolean hasOwnParameters() {
    return false;
  }
}
