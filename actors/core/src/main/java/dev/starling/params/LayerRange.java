package dev.starling.params;

import java.util.ArrayList;
import java.util.List;

/**
 * The position of one layer's parameters, weights and biases together, in θ and in every vector
 * that is laid out like θ.
 */
public record LayerRange(int offset, int length) {
  /** Returns consecutive ranges of these lengths from offset 0, without the empty ones. */
  public static List<LayerRange> consecutive(long... lengths) {
    List<LayerRange> ranges = new ArrayList<>();
    long offset = 0;
    for (long length : lengths) {
      if (length > 0) {
        ranges.add(new LayerRange(Math.toIntExact(offset), Math.toIntExact(length)));
      }
      offset += length;
    }
    return List.copyOf(ranges);
  }

  /** Returns this layer's part of {@code vector}, as a view that is valid as long as the vector. */
  public ParameterVector of(ParameterVector vector) {
    return vector.slice(offset, length);
  }
}
