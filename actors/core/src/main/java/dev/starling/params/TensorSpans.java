package dev.starling.params;

import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The positions of a model's tensors in θ, and what each tensor holds. A tensor ends where the next
 * one begins, and the last one has no end. Immutable.
 */
public final class TensorSpans {
  /** The spans of a model that does not declare its tensors. */
  public static final TensorSpans UNKNOWN = of(Map.of());

  /** The content of a tensor. */
  public enum Kind {
    WEIGHTS,
    /** Values that no gradient moves, such as frozen weights, a mask or a queue of features. */
    UNTRAINED,
    /** A running statistic that may have any sign, such as the mean of batch normalization. */
    STATISTIC,
    /** A running statistic that must stay positive. */
    VARIANCE;

    /** Returns whether quantization must leave the values as they are. */
    public boolean isSentExactly() {
      return this == STATISTIC || this == VARIANCE;
    }
  }

  private final int[] starts;
  private final Kind[] kinds;

  private TensorSpans(SortedMap<Integer, Kind> byStart) {
    starts = byStart.keySet().stream().mapToInt(Integer::intValue).toArray();
    kinds = byStart.values().toArray(Kind[]::new);
  }

  /** Takes each tensor's kind by its first index. Values before the first tensor are weights. */
  public static TensorSpans of(Map<Integer, Kind> byStart) {
    return new TensorSpans(new TreeMap<>(byStart));
  }

  public boolean isKnown() {
    return starts.length > 0;
  }

  public Kind kindAt(int index) {
    int tensor = tensorAt(index);
    return tensor < 0 ? Kind.WEIGHTS : kinds[tensor];
  }

  /** Returns the end of the tensor at {@code index}; {@link Integer#MAX_VALUE} for the last. */
  public int endAt(int index) {
    int next = tensorAt(index) + 1;
    return next < starts.length ? starts[next] : Integer.MAX_VALUE;
  }

  /** Returns the spans of the part of θ that begins at {@code offset}. */
  public TensorSpans from(int offset) {
    SortedMap<Integer, Kind> shifted = new TreeMap<>();
    for (int i = 0; i < starts.length; i++) {
      shifted.put(Math.max(0, starts[i] - offset), kinds[i]);
    }
    return new TensorSpans(shifted);
  }

  private int tensorAt(int index) {
    int found = Arrays.binarySearch(starts, index);
    return found >= 0 ? found : -found - 2;
  }
}
