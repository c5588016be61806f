package dev.starling.federation;

import dev.starling.learning.LocalTask;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A site's task: samples with a seed of the site's own, counts its steps, and reveals no hash of
 * its draws. With the run's seed, the submitter would know which rows each update comes from. Used
 * by one thread.
 */
final class SiteTask implements LocalTask {
  private final LocalTask task;
  private final RandomStream order;
  private final AtomicLong steps;

  /**
   * @param steps counts the mini-batches; other threads may read it
   */
  SiteTask(LocalTask task, RandomStream order, AtomicLong steps) {
    this.task = task;
    this.order = order;
    this.steps = steps;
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
    steps.incrementAndGet();
    return task.nextBatch(theta, order);
  }

  @Override
  public void beforeStep(long step, boolean decouplesDecay) {
    task.beforeStep(step, decouplesDecay);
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
