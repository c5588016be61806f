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

  /** Returns the runs of consecutive indices. */
  public static List<LayerRange> covering(int[] indices) {
    List<LayerRange> ranges = new ArrayList<>();
    int first = 0;
    for (int next = 1; next <= indices.length; next++) {
      if (next == indices.length || indices[next] != indices[next - 1] + 1) {
        ranges.add(new LayerRange(indices[first], next - first));
        first = next;
      }
    }
    return ranges;
  }

  /** Returns the ranges that ascending, disjoint {@code ranges} leave of a vector. */
  public static List<LayerRange> complement(List<LayerRange> ranges, int vectorLength) {
    List<LayerRange> rest = new ArrayList<>();
    int from = 0;
    for (LayerRange range : ranges) {
      if (range.offset > from) {
        rest.add(new LayerRange(from, range.offset - from));
      }
      from = range.offset + range.length;
    }
    if (from < vectorLength) {
      rest.add(new LayerRange(from, vectorLength - from));
    }
    return rest;
  }

  /** Returns this layer's part of {@code vector}, as a view that is valid as long as the vector. */
  public ParameterVector of(ParameterVector vector) {
    return vector.slice(offset, length);
  }
}
