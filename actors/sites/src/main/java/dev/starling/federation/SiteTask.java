package dev.starling.federation;

import dev.starling.learning.LocalTask;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;

/**
 * A site's task: samples with a seed of the site's own, reports its steps, and reveals no hash of
 * its draws. With the run's seed, the submitter would know which rows each update comes from. Used
 * by one thread.
 */
final class SiteTask implements LocalTask {
  private final LocalTask task;
  private final RandomStream order;
  private final Runnable onStep;

  /**
   * @param onStep runs before each mini-batch
   */
  SiteTask(LocalTask task, RandomStream order, Runnable onStep) {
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
    return task.nextBatch(theta, order);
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
