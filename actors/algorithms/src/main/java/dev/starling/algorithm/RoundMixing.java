package dev.starling.algorithm;

import dev.starling.check.Check;
import dev.starling.params.ParameterVector;
import dev.starling.params.WordBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.DoubleConsumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;

/**
 * One synchronous exchange after an update: each learner contributes a vector v_i and receives the
 * weighted sum Σ w_ij·v_j of its own and its peers' vectors. Immutable.
 *
 * @param among the peers to mix with
 * @param offer writes v_i
 * @param take applies the sum
 * @param from first element sent, inclusive
 * @param to end of the elements sent, exclusive; capped at the vector's length
 * @param isPacked whether v_i holds compressed words, which only the algorithm's own {@link
 *     RoundAlgorithm#rule} can sum
 * @param arrays if present, replaces {@code offer} and {@code take}, and nothing is summed
 */
public record RoundMixing(
    Among among,
    Offer offer,
    Take take,
    int from,
    int to,
    boolean isPacked,
    Optional<Arrays> arrays) {

  public RoundMixing {
    Check.argument(from >= 0 && to > from, "nothing to send from %s to %s", from, to);
  }

  /** Creates an uncompressed exchange of a range of elements. */
  public RoundMixing(Among among, Offer offer, Take take, int from, int to) {
    this(among, offer, take, from, to, false, Optional.empty());
  }

  /** Returns a copy that sends that many compressed words instead of the vector. */
  RoundMixing packedInto(int words) {
    return new RoundMixing(among, offer, take, 0, words, true, Optional.empty());
  }

  /** Returns an exchange of messages with the neighbours. */
  public static RoundMixing ofArrays(Arrays arrays) {
    return new RoundMixing(
        Among.NEIGHBOURS,
        (_, _) -> {},
        (_, _, _) -> {},
        0,
        WordBuffer.MAX_WORDS,
        true,
        Optional.of(arrays));
  }

  /** Creates an uncompressed exchange of the whole vector. */
  public RoundMixing(Among among, Offer offer, Take take) {
    this(among, offer, take, 0, Integer.MAX_VALUE);
  }

  /** Returns an exchange that mixes the models: θ_i ← Σ w_ij·θ_j. */
  public static RoundMixing ofModels(Among among) {
    return ofModels(among, ParameterVector::copyFrom);
  }

  /** Returns an exchange of the models, in which {@code take} gets θ and the weighted sum. */
  static RoundMixing ofModels(Among among, BiConsumer<ParameterVector, ParameterVector> take) {
    return new RoundMixing(
        among,
        (theta, offered) -> offered.copyFrom(theta),
        (theta, offered, mixed) -> take.accept(theta, mixed));
  }

  /** Returns a copy that sends only the elements from {@code first} to before {@code end}. */
  RoundMixing within(int first, int end) {
    return new RoundMixing(among, offer, take, first, end);
  }

  /** Returns an exchange that mixes one scalar per learner, with negligible traffic. */
  public static RoundMixing ofNumber(Among among, DoubleSupplier own, DoubleConsumer mean) {
    return new RoundMixing(
        among,
        (theta, offered) -> offered.set(0, (float) own.getAsDouble()),
        (theta, offered, mixed) -> mean.accept(mixed.get(0)),
        0,
        1);
  }

  /** The scope of an exchange. */
  public enum Among {
    /** Each learner mixes with its neighbours in this round, using the graph's weights. */
    NEIGHBOURS,
    /** All-reduce: every learner gets the global mean, up to rounding, without a server. */
    EVERYBODY
  }

  /**
   * The two ends of an exchange of messages.
   *
   * @param make gets the learner's model after its update, and only reads it
   * @param take gets the model, which it may modify, and the messages, the learner's own first
   */
  public record Arrays(
      Function<ParameterVector, Message> make,
      BiConsumer<ParameterVector, List<WeightedMessage>> take) {}

  /** Writes a learner's contribution v_i. */
  @FunctionalInterface
  public interface Offer {
    /**
     * @param theta the learner's model after its update; only read
     * @param offered the output, as long as θ; the range that is sent must be written
     */
    void write(ParameterVector theta, ParameterVector offered);
  }

  /** Applies the result of an exchange. */
  @FunctionalInterface
  public interface Take {
    /**
     * @param theta the learner's model, unchanged since the offer unless updates {@linkplain
     *     RoundAlgorithm#overlap() overlap} the exchange; may be modified
     * @param offered the learner's own contribution; only read
     * @param mixed the weighted sum, valid in the range that is sent; only read
     */
    void use(ParameterVector theta, ParameterVector offered, ParameterVector mixed);
  }
}
