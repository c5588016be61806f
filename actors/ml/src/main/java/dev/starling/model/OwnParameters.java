package dev.starling.model;

import dev.starling.params.LayerRange;
import dev.starling.params.ParameterVector;
import java.util.ArrayList;
import java.util.List;

/**
 * A snapshot, taken after the last batch, of the parameters that stay local to a learner during
 * mixing. Used by one thread.
 */
final class OwnParameters {
  /** The empty instance, which most models use. Never written, so all threads can share it. */
  private static final OwnParameters NONE = new OwnParameters(List.of());

  private final LayerRange[] ranges;
  private final float[] values;
  private boolean areKnown;

  private OwnParameters(List<LayerRange> ranges) {
    this.ranges = ranges.toArray(LayerRange[]::new);
    values = new float[ranges.stream().mapToInt(LayerRange::length).sum()];
  }

  static OwnParameters in(List<LayerRange> ranges) {
    return ranges.isEmpty() ? NONE : new OwnParameters(ranges);
  }

  /**
   * @param indices indices into θ
   */
  static OwnParameters at(int[] indices) {
    List<LayerRange> ranges = new ArrayList<>();
    int first = 0;
    for (int next = 1; next <= indices.length; next++) {
      if (next == indices.length || indices[next] != indices[next - 1] + 1) {
        ranges.add(new LayerRange(indices[first], next - first));
        first = next;
      }
    }
    return in(ranges);
  }

  void take(ParameterVector theta) {
    int at = 0;
    for (LayerRange range : ranges) {
      theta.copyTo(range.offset(), values, at, range.length());
      at += range.length();
      areKnown = true;
    }
  }

  /** Restores the snapshot into θ. Does nothing before the first {@link #take}. */
  void putBack(ParameterVector theta) {
    for (int i = 0, at = 0; areKnown && i < ranges.length; at += ranges[i++].length()) {
      theta.copyFrom(ranges[i].offset(), values, at, ranges[i].length());
    }
  }

  void forget() {
    if (!isEmpty()) {
      areKnown = false;
    }
  }

  boolean isEmpty() {
    return ranges.length == 0;
  }
}
