package dev.starling.gossiprate;

/** A constant λ, the baseline for all other controllers. λ is 0 for a learner without peers. */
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
