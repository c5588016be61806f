package dev.starling.model;

import dev.starling.check.Check;
import dev.starling.params.Kernels;
import dev.starling.params.LayerRange;
import dev.starling.params.NamedTensor;
import dev.starling.params.ParameterVector;
import dev.starling.params.TensorSpans;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The division of a model into the tensors that stay with a learner, and the shared ones, which are
 * joined into θ. Those that never take a peer's values, such as frozen ones, stay too. Immutable.
 */
public final class PersonalTensors {
  private static final int MAX_LISTED = 20;

  private final List<LayerRange> personal = new ArrayList<>();
  private final List<LayerRange> shared;
  private final List<NamedTensor> sharedTensors = new ArrayList<>();
  private final int wholeLength;

  /**
   * @param patterns names of tensors or submodules, in which * stands for any text
   * @throws IllegalArgumentException if a pattern matches nothing, or no tensor is left to share
   */
  public PersonalTensors(Model model, List<String> patterns) {
    wholeLength = model.parameters();
    List<NamedTensor> all = Models.namedTensors(model);
    List<Predicate<String>> matchers = patterns.stream().map(each -> matcherOf(each, all)).toList();
    List<LayerRange> own = PartitionTask.ownRangesOf(model);
    for (NamedTensor tensor : all) {
      boolean isOwn = own.stream().anyMatch(range -> overlap(range, tensor.range()) > 0);
      if (isOwn || matchers.stream().anyMatch(matcher -> matcher.test(tensor.name()))) {
        personal.add(tensor.range());
      } else {
        LayerRange joined = new LayerRange(sharedLength(), tensor.range().length());
        sharedTensors.add(new NamedTensor(tensor.name(), tensor.shape(), joined));
      }
    }
    Check.argument(
        sharedLength() > 0,
        "run.personal names all tensors that are trained; to train alone, set gossip.rate = 0");
    shared = LayerRange.complement(personal, wholeLength);
  }

  private static Predicate<String> matcherOf(String pattern, List<NamedTensor> all) {
    String prefix =
        Stream.of(pattern.replaceFirst("\\.$", "").split("\\*", -1))
            .map(Pattern::quote)
            .collect(Collectors.joining(".*"));
    Predicate<String> matcher = Pattern.compile(prefix + "(\\..*)?").asMatchPredicate();
    List<String> names = all.stream().map(NamedTensor::name).toList();
    // The head, which is asked for most, comes last.
    Check.argument(
        names.stream().anyMatch(matcher),
        "run.personal has '%s', which matches no tensor or submodule; the model has %s%s",
        pattern,
        names.size() > MAX_LISTED ? "…, " : "",
        String.join(", ", names.subList(Math.max(0, names.size() - MAX_LISTED), names.size())));
    return matcher;
  }

  private static int overlap(LayerRange one, LayerRange other) {
    int end = Math.min(one.offset() + one.length(), other.offset() + other.length());
    return Math.max(0, end - Math.max(one.offset(), other.offset()));
  }

  /** Returns the length of θ. */
  public int sharedLength() {
    return sharedTensors.isEmpty() ? 0 : end(sharedTensors.getLast().range());
  }

  private static int end(LayerRange range) {
    return range.offset() + range.length();
  }

  int wholeLength() {
    return wholeLength;
  }

  /** Returns the ranges in the whole model that stay. */
  List<LayerRange> personal() {
    return personal;
  }

  /** Returns the tensors of θ. */
  List<NamedTensor> sharedTensors() {
    return sharedTensors;
  }

  /** Returns the layers of θ for those of the whole model. */
  List<LayerRange> inShared(List<LayerRange> layers) {
    return LayerRange.consecutive(
        layers.stream()
            .mapToLong(layer -> shared.stream().mapToLong(range -> overlap(range, layer)).sum())
            .toArray());
  }

  /** Returns the indices in θ of those indices of the whole model that are shared. */
  int[] inShared(int[] indices) {
    return Arrays.stream(indices).map(this::inShared).filter(index -> index >= 0).toArray();
  }

  private int inShared(int index) {
    int at = 0;
    for (LayerRange range : shared) {
      if (index < end(range)) {
        return index < range.offset() ? -1 : at + index - range.offset();
      }
      at += range.length();
    }
    return -1;
  }

  TensorSpans inShared(TensorSpans spans) {
    Map<Integer, TensorSpans.Kind> kinds = new HashMap<>();
    for (LayerRange range : spans.isKnown() ? shared : List.<LayerRange>of()) {
      for (int start = range.offset(); start < end(range); start = spans.endAt(start)) {
        kinds.put(inShared(start), spans.kindAt(start));
      }
    }
    return TensorSpans.of(kinds);
  }

  /** Copies θ to its places in the whole model. */
  void scatter(ParameterVector theta, ParameterVector whole) {
    int at = 0;
    for (LayerRange range : shared) {
      Kernels.copy(theta, at, whole, range.offset(), range.length());
      at += range.length();
    }
  }

  /** Copies the shared tensors of the whole model to θ. */
  void gather(ParameterVector whole, ParameterVector theta) {
    int at = 0;
    for (LayerRange range : shared) {
      Kernels.copy(whole, range.offset(), theta, at, range.length());
      at += range.length();
    }
  }
}
