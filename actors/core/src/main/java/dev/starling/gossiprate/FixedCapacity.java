package dev.starling.gossiprate;

/** A given λ: the baseline of every controller. 0 for a learner alone. */
final class FixedCapacity implements CapacityController {
  private final double rate;

  FixedCapacity(CapacitySettings.Fixed settings) {
    this.rate = settings.rate();
  }

  @Override
  public double rate(double updateRate, int live) {
    return live > 1 ? rate : 0;
  }
}
