package dev.starling.sim.experiment;

/** A metric that a user's algorithm declares and records. It has no prediction and no ranking. */
record CustomFigure(String key, String title) implements SweptFigure {
  @Override
  public double minimum() {
    return Double.NEGATIVE_INFINITY;
  }

  @Override
  public boolean hasCurve() {
    return true;
  }

  @Override
  public boolean isRanked() {
    return false;
  }
}
