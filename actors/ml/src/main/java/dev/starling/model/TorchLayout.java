package dev.starling.model;

import dev.starling.params.LayerRange;
import dev.starling.params.NamedTensor;
import dev.starling.params.TensorSpans;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The tensors of a PyTorch module in θ, as {@code starling_worker/tensors.py} has laid them out;
 * see docs/formats.md. Immutable.
 */
public final class TorchLayout {
  /** The label of a parameter of the loss. These come last. */
  private static final Pattern OF_LOSS = Pattern.compile("\\G (loss:.*?\\[([\\d,]*)])");

  /** How a tensor changes. The worker uses the same names. */
  enum Role {
    TRAINED(TensorSpans.Kind.WEIGHTS),
    FROZEN(TensorSpans.Kind.UNTRAINED),
    /** A buffer of floats, such as a mask, which mixing must not even round. */
    BUFFER(TensorSpans.Kind.UNTRAINED),
    /** The bits of any other tensor, such as a counter. */
    ENCODED(TensorSpans.Kind.STATISTIC),
    MEAN(TensorSpans.Kind.STATISTIC),
    VARIANCE(TensorSpans.Kind.VARIANCE);

    private final TensorSpans.Kind kind;

    Role(TensorSpans.Kind kind) {
      this.kind = kind;
    }

    boolean isRunningStatistic() {
      return this == MEAN || this == VARIANCE;
    }
  }

  /**
   * @param label the name in the state_dict and the shape, such as {@code fc.weight[10,64]}
   */
  private record Part(String label, Role role, LayerRange range) {
    String module() {
      return label.substring(0, label.lastIndexOf('.') + 1);
    }

    NamedTensor named() {
      int bracket = label.lastIndexOf('[');
      String name = label.substring(0, bracket);
      List<Integer> shape = shapeOf(label.substring(bracket + 1, label.indexOf(']', bracket)));
      return role == Role.ENCODED || valuesOf(shape) != range.length()
          ? NamedTensor.flat(name, range)
          : new NamedTensor(name, shape, range);
    }
  }

  private final List<Part> parts = new ArrayList<>();

  /**
   * @param described a line per tensor: its role, its number of values, and its label
   */
  TorchLayout(String described) {
    for (String line : described.lines().toList()) {
      String[] fields = line.split(" ", 3);
      add(fields[2], Role.valueOf(fields[0]), Integer.parseInt(fields[1]));
    }
  }

  /**
   * Creates the layout of a saved model. Its loss is not needed for predictions. If it is absent,
   * the parameters of the loss are taken from {@code savedLabels}, and only fill their place.
   *
   * @throws IllegalArgumentException if the module has other tensors than the saved one
   */
  TorchLayout(String described, String savedLabels, Object code) {
    this(described);
    String ofModule = labels();
    Matcher ofLoss =
        OF_LOSS.matcher(savedLabels.substring(Math.min(ofModule.length(), savedLabels.length())));
    while (ofLoss.find()) {
      add(ofLoss.group(1), Role.FROZEN, valuesOf(shapeOf(ofLoss.group(2))));
    }
    if (!labels().equals(savedLabels)) {
      throw new IllegalArgumentException(
          "%s has the tensors %s, but the saved model has %s"
              .formatted(code, ofModule, savedLabels));
    }
  }

  private static List<Integer> shapeOf(String sizes) {
    return Arrays.stream(sizes.split(",", -1))
        .filter(size -> !size.isEmpty())
        .map(Integer::valueOf)
        .toList();
  }

  private static int valuesOf(List<Integer> shape) {
    return shape.stream().reduce(1, Math::multiplyExact);
  }

  private void add(String label, Role role, int values) {
    parts.add(new Part(label, role, new LayerRange(length(), values)));
  }

  int length() {
    return parts.isEmpty() ? 0 : parts.getLast().range.offset() + parts.getLast().range.length();
  }

  /** Returns the name and the shape of each tensor, separated by spaces. */
  String labels() {
    return parts.stream().map(Part::label).collect(Collectors.joining(" "));
  }

  LayerRange range(int tensor) {
    return parts.get(tensor).range;
  }

  /** Returns the ranges of the tensors with some roles. Neighbours are joined. */
  List<LayerRange> ranges(Predicate<Role> isChosen) {
    List<LayerRange> others =
        parts.stream().filter(part -> !isChosen.test(part.role)).map(Part::range).toList();
    return LayerRange.complement(others, length());
  }

  int[] indices(Predicate<Role> isChosen) {
    return ranges(isChosen).stream()
        .flatMapToInt(range -> IntStream.range(range.offset(), range.offset() + range.length()))
        .toArray();
  }

  /** Returns a range for each run of tensors that belong to one submodule. */
  List<LayerRange> layers() {
    long[] lengths = new long[parts.size()];
    int layer = 0;
    for (int i = 0; i < lengths.length; i++) {
      layer = parts.get(i).module().equals(parts.get(layer).module()) ? layer : i;
      lengths[layer] += parts.get(i).range.length();
    }
    return LayerRange.consecutive(lengths);
  }

  /** Returns the tensors. One whose bits are encoded has one dimension. */
  List<NamedTensor> namedTensors() {
    return parts.stream().map(Part::named).toList();
  }

  TensorSpans spans() {
    return TensorSpans.of(
        parts.stream()
            .collect(Collectors.toMap(part -> part.range.offset(), part -> part.role.kind)));
  }

  /** Copies the tensors that another layout also has from a θ of that layout into one of this. */
  public void copyCommonTensors(TorchLayout other, float[] from, float[] to) {
    Map<String, LayerRange> sources =
        other.parts.stream().collect(Collectors.toMap(Part::label, Part::range));
    for (Part part : parts) {
      LayerRange source = sources.get(part.label);
      if (source != null) {
        System.arraycopy(from, source.offset(), to, part.range.offset(), source.length());
      }
    }
  }
}
