package dev.starling.learning.settings;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.check.Check;
import java.util.Optional;

/**
 * Selects and configures the protocol by which a learner communicates with its peers.
 *
 * @param exchangeSlots number of concurrent exchanges that a learner answers, at least 1; each slot
 *     allocates a buffer of the size of θ on first use
 * @param exchangeTimeoutNs time without an answer after which a request is repeated, or {@link
 *     #MEASURED}. Asynchronous algorithms request only a lost model, and back off up to this time.
 * @param algorithm present for every protocol except plain push and exchange
 */
public record GossipSettings(
    Protocol protocol,
    int exchangeSlots,
    long exchangeTimeoutNs,
    Optional<AlgorithmSettings> algorithm) {
  public static final int DEFAULT_EXCHANGE_SLOTS = 4;

  /** The timeout that follows the measured round trips; only for exchanges and rounds. */
  public static final long MEASURED = 0;

  private static final long MODEL_REQUEST_TIMEOUT_NS = 1_000_000_000;

  /** Long, because a requested full model is slow on a link that needs compression. */
  private static final long WEAK_LINK_TIMEOUT_NS = 600_000_000_000L;

  /** One-way push gossip. */
  public static final GossipSettings PUSH = of(Protocol.PUSH);

  /** Pairwise averaging that preserves the sum of the two models. */
  public static final GossipSettings EXCHANGE = of(Protocol.EXCHANGE);

  public GossipSettings {
    Check.atLeast("exchange slots", exchangeSlots, 1);
    Check.atLeast("exchange timeout in ns", (double) exchangeTimeoutNs, 0);
    boolean isPlain = protocol == Protocol.PUSH || protocol == Protocol.EXCHANGE;
    boolean isAnchoredPush =
        protocol == Protocol.PUSH && algorithm.filter(AlgorithmSettings::keepsAverage).isPresent();
    if (algorithm.isPresent() == isPlain && !isAnchoredPush) {
      throw new IllegalArgumentException(protocol + " with the algorithm " + algorithm);
    }
  }

  /** Returns settings for an algorithm that mixes in synchronous rounds. */
  public static GossipSettings rounds(AlgorithmSettings algorithm) {
    return following(Protocol.ROUNDS, algorithm);
  }

  /** Returns settings for an asynchronous (wait-free) algorithm that sends after its updates. */
  public static GossipSettings asynchronous(AlgorithmSettings algorithm) {
    return following(Protocol.ASYNCHRONOUS, algorithm).withTimeoutNs(MODEL_REQUEST_TIMEOUT_NS);
  }

  /** Returns settings for push gossip by the user's class that {@code algorithm} names. */
  public static GossipSettings customPush(AlgorithmSettings algorithm) {
    return following(Protocol.CUSTOM_PUSH, algorithm).withTimeoutNs(MODEL_REQUEST_TIMEOUT_NS);
  }

  /** Returns settings for push gossip with the compression that {@code algorithm} names. */
  public static GossipSettings compressedPush(AlgorithmSettings algorithm) {
    return new GossipSettings(
        Protocol.COMPRESSED_PUSH,
        DEFAULT_EXCHANGE_SLOTS,
        WEAK_LINK_TIMEOUT_NS,
        Optional.of(algorithm));
  }

  public GossipSettings withTimeoutNs(long timeoutNs) {
    return new GossipSettings(protocol, exchangeSlots, timeoutNs, algorithm);
  }

  /** Returns the number of learners that receive a model per gossip event. */
  public int readersPerEvent() {
    return protocol == Protocol.EXCHANGE ? 2 : 1;
  }

  /** Returns uncompressed push gossip with a moving average, configured by {@code algorithm}. */
  public static GossipSettings anchoredPush(AlgorithmSettings algorithm) {
    return following(Protocol.PUSH, algorithm);
  }

  private static GossipSettings following(Protocol protocol, AlgorithmSettings algorithm) {
    return new GossipSettings(protocol, DEFAULT_EXCHANGE_SLOTS, MEASURED, Optional.of(algorithm));
  }

  private static GossipSettings of(Protocol protocol) {
    return new GossipSettings(protocol, DEFAULT_EXCHANGE_SLOTS, MEASURED, Optional.empty());
  }

  /** The communication protocols. */
  public enum Protocol {
    /** The receiver mixes the model in; the sender's model is unchanged. */
    PUSH,
    /** Both learners average their models, which preserves the sum; the mixing weight must be ½. */
    EXCHANGE,
    /** Synchronous rounds: all learners mix after each update. See {@code RoundAlgorithm}. */
    ROUNDS,
    /** Each learner sends after its updates and never waits. See {@code AsyncAlgorithm}. */
    ASYNCHRONOUS,
    /** Push gossip that sends compressed differences instead of models. */
    COMPRESSED_PUSH,
    /** Push gossip whose messages a user's class writes and mixes. */
    CUSTOM_PUSH
  }
}
