package dev.starling.model;

import dev.starling.params.Kernels;
import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import java.util.Arrays;
import java.util.List;

/**
 * A snapshot, taken after the last batch, of the parameters that stay local to a learner during
 * mixing. Used by one thread.
 */
final class OwnParameters {
  /** The empty instance, which most models use. Never written, so all threads can share it. */
  private static final OwnParameters NONE = new OwnParameters(List.of());

  private final LayerRange[] ranges;

  /** Null until the first {@link #take}. */
  private ParameterVector values;

  private OwnParameters(List<LayerRange> ranges) {
    this.ranges = ranges.toArray(LayerRange[]::new);
  }

  static OwnParameters in(List<LayerRange> ranges) {
    return ranges.isEmpty() ? NONE : new OwnParameters(ranges);
  }

  void take(ParameterVector theta) {
    if (values == null && !isEmpty()) {
      values = ParameterVector.allocate(Arrays.stream(ranges).mapToInt(LayerRange::length).sum());
    }
    for (int i = 0, at = 0; i < ranges.length; at += ranges[i++].length()) {
      Kernels.copy(theta, ranges[i].offset(), values, at, ranges[i].length());
    }
  }

  /** Restores the snapshot into θ. Does nothing before the first {@link #take}. */
  void putBack(ParameterVector theta) {
    for (int i = 0, at = 0; values != null && i < ranges.length; at += ranges[i++].length()) {
      Kernels.copy(values, at, theta, ranges[i].offset(), ranges[i].length());
    }
  }

  /** Frees the snapshot. */
  void forget() {
    if (values != null) {
      values.close();
      values = null;
    }
  }

  boolean isEmpty() {
    return ranges.length == 0;
  }
}
