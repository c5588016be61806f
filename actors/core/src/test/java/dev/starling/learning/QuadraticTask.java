package dev.starling.learning;

import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;

/** f(y) = ½·|y − s|²: curvature 1, optimum s in every coordinate, no noise. */
public final class QuadraticTask implements LocalTask, AutoCloseable {
  private final double start;
  private final double optimum;
  private final int samples;
  private final ParameterVector gradient;

  /** Starts at 0. */
  public QuadraticTask(double optimum, int samples, int parameters) {
    this(0, optimum, samples, parameters);
  }

  QuadraticTask(double start, double optimum, int samples, int parameters) {
    this.start = start;
    this.optimum = optimum;
    this.samples = samples;
    this.gradient = ParameterVector.allocate(parameters);
  }

  @Override
  public int parameters() {
    return gradient.length();
  }

  @Override
  public int samples() {
    return samples;
  }

  @Override
  public void initialise(ParameterVector theta, RandomStream random) {
    theta.fill((float) start);
  }

  @Override
  public double nextBatch(ParameterVector theta, RandomStream order) {
    double loss = 0;
    for (int i = 0; i < gradient.length(); i++) {
      double distance = theta.get(i) - optimum;
      gradient.set(i, (float) distance);
      loss += 0.5 * distance * distance;
    }
    return loss;
  }

  @Override
  public ParameterVector gradient() {
    return gradient;
  }

  @Override
  public void close() {
    gradient.close();
  }
}
