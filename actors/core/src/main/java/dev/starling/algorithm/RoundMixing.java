package dev.starling.algorithm;

import dev.starling.params.ParameterVector;
import java.util.function.DoubleConsumer;
import java.util.function.DoubleSupplier;

/**
 * One thing that learners mix after an update: each offers a vector, and takes the weighted sum of
 * its own and those of others, Σ w_ij·v_j. Immutable.
 *
 * @param among with whom
 * @param offer writes v_i
 * @param take makes use of the sum
 * @param from first element that is sent
 * @param to the element after the last; beyond the end of the vector it means all
 * @param isPacked whether what is offered are words, which only the algorithm's own {@link
 *     RoundAlgorithm#rule} can add up
 */
public record RoundMixing(Among among, Offer offer, Take take, int from, int to, boolean isPacked) {

  public RoundMixing {
    if (from < 0 || to <= from) {
      throw new IllegalArgumentException("nothing to send from " + from + " to " + to);
    }
  }

  /** Numbers are mixed. */
  public RoundMixing(Among among, Offer offer, Take take, int from, int to) {
    this(among, offer, take, from, to, false);
  }

  /** The same with so many words in place of the vector. */
  RoundMixing packedInto(int words) {
    return new RoundMixing(among, offer, take, 0, words, true);
  }

  /** The whole vector is mixed. */
  public RoundMixing(Among among, Offer offer, Take take) {
    this(among, offer, take, 0, Integer.MAX_VALUE);
  }

  /** θ itself is mixed: θ_i ← Σ w_ij·θ_j. */
  public static RoundMixing ofModels(Among among) {
    return new RoundMixing(
        among,
        (theta, offered) -> offered.copyFrom(theta),
        (theta, offered, mixed) -> theta.copyFrom(mixed));
  }

  /** One number of each learner is mixed, for as good as no traffic. */
  public static RoundMixing ofNumber(Among among, DoubleSupplier own, DoubleConsumer mean) {
    return new RoundMixing(
        among,
        (theta, offered) -> offered.set(0, (float) own.getAsDouble()),
        (theta, offered, mixed) -> mean.accept(mixed.get(0)),
        0,
        1);
  }

  /** Who mixes. */
  public enum Among {
    /** Each learner with its neighbours of the round, by the weights of the graph. */
    NEIGHBOURS,
    /** All learners there are: everyone gets the mean, to rounding, and needs no server for it. */
    EVERYBODY
  }

  /** Writes what a learner offers. */
  @FunctionalInterface
  public interface Offer {
    /**
     * @param theta of the learner, after its update; only read
     * @param offered as long as θ; what is sent of it is to be written
     */
    void write(ParameterVector theta, ParameterVector offered);
  }

  /** Makes use of what came. */
  @FunctionalInterface
  public interface Take {
    /**
     * @param theta of the learner, as it was when it offered unless updates {@linkplain
     *     RoundAlgorithm#overlap() go on} meanwhile; may be changed
     * @param offered what it offered; only read
     * @param mixed the weighted sum, of what is sent; only read
     */
    void use(ParameterVector theta, ParameterVector offered, ParameterVector mixed);
  }
}
