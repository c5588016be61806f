package dev.starling.model;

import dev.starling.params.ParameterVector;

/**
 * A snapshot, taken after the last batch, of the parameters that stay local to a learner during
 * mixing. Used by one thread.
 */
final class OwnParameters {
  /** The empty instance, which most models use. Never written, so all threads can share it. */
  private static final OwnParameters NONE = new OwnParameters(new int[0]);

  private final int[] indices;
  private final float[] values;
  private boolean areKnown;

  private OwnParameters(int[] indices) {
    this.indices = indices;
    values = new float[indices.length];
  }

  /**
   * @param indices indices into θ; not copied
   */
  static OwnParameters at(int[] indices) {
    return indices.length == 0 ? NONE : new OwnParameters(indices);
  }

  void take(ParameterVector theta) {
    if (isEmpty()) {
      return;
    }
    for (int i = 0; i < indices.length; i++) {
      values[i] = theta.get(indices[i]);
    }
    areKnown = true;
  }

  /** Restores the snapshot into θ. Does nothing before the first {@link #take}. */
  void putBack(ParameterVector theta) {
    for (int i = 0; areKnown && i < indices.length; i++) {
      theta.set(indices[i], values[i]);
    }
  }

  void forget() {
    if (!isEmpty()) {
      areKnown = false;
    }
  }

  boolean isEmpty() {
    return indices.length == 0;
  }
}
