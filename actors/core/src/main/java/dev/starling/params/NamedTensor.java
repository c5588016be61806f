package dev.starling.params;

import java.util.List;
import java.util.stream.IntStream;

/**
 * One tensor of a model, in θ and in every vector that is laid out like θ.
 *
 * @param name for a PyTorch module, the name in its {@code state_dict}
 * @param shape of the values, which are in row-major order
 */
public record NamedTensor(String name, List<Integer> shape, LayerRange range) {
  public NamedTensor {
    shape = List.copyOf(shape);
  }

  /** Returns a tensor of one dimension. */
  public static NamedTensor flat(String name, LayerRange range) {
    return new NamedTensor(name, List.of(range.length()), range);
  }

  /** Returns a tensor for each layer, named "layer0", "layer1" and so on. */
  public static List<NamedTensor> ofLayers(List<LayerRange> layers) {
    return IntStream.range(0, layers.size())
        .mapToObj(i -> flat("layer" + i, layers.get(i)))
        .toList();
  }
}
