package dev.starling.params;

import java.util.List;
import java.util.function.Consumer;

/** A choice among the tensors of θ, such as those to which a batch has given a gradient. */
public interface TensorMask {
  TensorMask ALL = (length, action) -> action.accept(new LayerRange(0, length));
  TensorMask NONE = (_, _) -> {};

  /**
   * Applies element-wise {@link Kernels} to the chosen tensors. The action must use the given range
   * of each of its vectors.
   *
   * @param length that of θ
   */
  void forEach(int length, Consumer<LayerRange> action);

  static TensorMask of(List<LayerRange> ranges) {
    return ranges.isEmpty() ? NONE : (_, action) -> ranges.forEach(action);
  }

  /**
   * @param ranges ascending
   */
  static TensorMask without(List<LayerRange> ranges) {
    return ranges.isEmpty()
        ? ALL
        : (length, action) -> LayerRange.complement(ranges, length).forEach(action);
  }
}
