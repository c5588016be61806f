package dev.starling.learning.external;

import dev.starling.check.Check;
import dev.starling.params.TensorSpans;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The tensors of a model, in order, which must be equal on all members of a group. Immutable.
 *
 * @param shared the tensors that are mixed; each begins on a cache line of θ
 * @param copied the tensors that only a newcomer takes from a peer; they follow the shared ones
 * @param frozen the tensors that stay with the trainer, and are only compared
 */
public record TensorLayout(List<Tensor> shared, List<Tensor> copied, List<Tensor> frozen) {
  /** One Java mapping holds less than 2 GiB. */
  public static final int MAX_PARAMETERS = 536_000_000;

  /** Keeps the description within one control message. */
  static final int MAX_DESCRIPTION_BYTES = 3_000_000;

  private static final int ALIGNMENT = 16;

  /**
   * @throws IllegalArgumentException if there are no parameters to share, or too many
   */
  public TensorLayout {
    shared = List.copyOf(shared);
    copied = List.copyOf(copied);
    frozen = List.copyOf(frozen);
    double length = shared.stream().mapToDouble(Tensor::paddedLength).sum();
    Check.argument(length != 0, "the model has no trainable parameters to share");
    length += copied.stream().mapToDouble(Tensor::paddedLength).sum();
    if (length > MAX_PARAMETERS) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "the model has %,.0f parameters to share, and the limit is %,d: freeze some of them",
              length,
              MAX_PARAMETERS));
    }
    if (bytesOf(describe(shared, copied, frozen)).length > MAX_DESCRIPTION_BYTES) {
      throw new IllegalArgumentException(
          "the names and shapes of the model's %d tensors exceed the limit of %d bytes"
              .formatted(shared.size() + copied.size() + frozen.size(), MAX_DESCRIPTION_BYTES));
    }
  }

  /** Creates a layout without copied tensors. */
  public TensorLayout(List<Tensor> shared, List<Tensor> frozen) {
    this(shared, List.of(), frozen);
  }

  /**
   * One tensor.
   *
   * @param shape its dimensions; empty for a scalar
   * @param details further text that must be equal on all members, such as the element type
   */
  public record Tensor(String name, List<Long> shape, String details) {
    public Tensor {
      shape = List.copyOf(shape);
      if (shape.stream().anyMatch(size -> size < 0)) {
        throw new IllegalArgumentException("tensor " + name + " has a negative size: " + shape);
      }
    }

    /** A double, so that no shape overflows. */
    private double paddedLength() {
      double length = shape.contains(0L) ? 0 : 1;
      for (int i = 0; i < shape.size() && length > 0; i++) {
        length *= (double) shape.get(i);
      }
      return Math.ceil(length / ALIGNMENT) * ALIGNMENT;
    }

    /** Recognizes running statistics by the names that PyTorch gives them. */
    private TensorSpans.Kind kind() {
      if (name.endsWith("running_var")) {
        return TensorSpans.Kind.VARIANCE;
      }
      return name.endsWith("running_mean") ? TensorSpans.Kind.STATISTIC : TensorSpans.Kind.WEIGHTS;
    }

    private String describe() {
      return (name + " " + shape + " " + details).strip();
    }
  }

  public static TensorLayout ofVector(long length) {
    return new TensorLayout(List.of(new Tensor("parameters", List.of(length), "")), List.of());
  }

  /**
   * Returns the index in θ of the first value of each shared and each copied tensor, followed by
   * the end of the last.
   */
  public int[] offsets() {
    List<Tensor> all = Stream.concat(shared.stream(), copied.stream()).toList();
    int[] offsets = new int[all.size() + 1];
    for (int i = 0; i < all.size(); i++) {
      offsets[i + 1] = offsets[i] + (int) all.get(i).paddedLength();
    }
    return offsets;
  }

  /** Returns the shared tensors at their {@link #offsets}. */
  public TensorSpans spans() {
    int[] offsets = offsets();
    Map<Integer, TensorSpans.Kind> byStart = new HashMap<>();
    for (int i = 0; i < shared.size(); i++) {
      byStart.put(offsets[i], shared.get(i).kind());
    }
    return TensorSpans.of(byStart);
  }

  public ModelShape shape() {
    int[] offsets = offsets();
    return new ModelShape(offsets[shared.size()], offsets[offsets.length - 1]);
  }

  /** Returns one line per tensor. */
  public List<String> description() {
    return describe(shared, copied, frozen);
  }

  /** Returns the first 64 bits of the SHA-256 of the description. */
  public long hash() {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(bytesOf(description()));
      return ByteBuffer.wrap(digest).getLong();
    } catch (NoSuchAlgorithmException absent) {
      throw new IllegalStateException("every JDK has SHA-256", absent);
    }
  }

  /** Names the first tensor that differs from another member's {@link #description()}. */
  public Optional<String> firstDifference(List<String> other) {
    List<String> own = description();
    for (int i = 0; i < Math.max(own.size(), other.size()); i++) {
      String here = i < own.size() ? "'" + own.get(i) + "'" : "missing";
      String otherTensor = i < other.size() ? "'" + other.get(i) + "'" : "missing";
      if (!here.equals(otherTensor)) {
        return Optional.of("tensor %d is %s here and %s there".formatted(i, here, otherTensor));
      }
    }
    return Optional.empty();
  }

  private static List<String> describe(
      List<Tensor> shared, List<Tensor> copied, List<Tensor> frozen) {
    return Stream.of(
            shared.stream().map(Tensor::describe),
            copied.stream().map(tensor -> tensor.describe() + " (copied)"),
            frozen.stream().map(tensor -> tensor.describe() + " (frozen)"))
        .flatMap(lines -> lines)
        .toList();
  }

  private static byte[] bytesOf(List<String> description) {
    return String.join("\n", description).getBytes(StandardCharsets.UTF_8);
  }
}
