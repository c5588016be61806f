package dev.starling.learning.settings;

import dev.starling.algorithm.AlgorithmSettings;
import dev.starling.algorithm.RoundAlgorithm;
import dev.starling.algorithm.async.AsyncAlgorithm;
import java.util.Optional;

/**
 * What a learner says to a peer when its gossip clock ticks.
 *
 * @param protocol the way of saying it
 * @param exchangeSlots exchanges of others that may be under way with one learner at a time, at
 *     least 1; each takes memory of the size of θ from its first use on
 * @param exchangeTimeoutNs after so long without an answer an exchange is asked about again, at the
 *     next tick of the gossip clock; above 0
 * @param algorithm what learners follow, where that is more than a way of gossip
 */
public record GossipSettings(
    Protocol protocol,
    int exchangeSlots,
    long exchangeTimeoutNs,
    Optional<AlgorithmSettings> algorithm) {
  public static final int DEFAULT_EXCHANGE_SLOTS = 4;
  public static final long DEFAULT_EXCHANGE_TIMEOUT_NS = 1_000_000_000;

  /** A whole model that is asked for may take long where pushes have to be packed. */
  private static final long WEAK_LINK_TIMEOUT_NS = 600_000_000_000L;

  /** One model, one way. */
  public static final GossipSettings PUSH = of(Protocol.PUSH);

  /** Both models, averaged so that their sum is kept. */
  public static final GossipSettings EXCHANGE = of(Protocol.EXCHANGE);

  public GossipSettings {
    LearnerSettings.requireAtLeast("exchange slots", exchangeSlots, 1);
    LearnerSettings.requireAtLeast("exchange timeout in ns", exchangeTimeoutNs, 1);
    if (algorithm.isPresent() == (protocol == Protocol.PUSH || protocol == Protocol.EXCHANGE)) {
      throw new IllegalArgumentException(protocol + " with the algorithm " + algorithm);
    }
  }

  /** Gossip on clocks of their own. */
  public GossipSettings(Protocol protocol, int exchangeSlots, long exchangeTimeoutNs) {
    this(protocol, exchangeSlots, exchangeTimeoutNs, Optional.empty());
  }

  /** Learners mix in rounds, as {@code algorithm} has it. */
  public static GossipSettings rounds(AlgorithmSettings algorithm) {
    return following(Protocol.ROUNDS, algorithm);
  }

  /** Learners send after their updates and wait for nobody, as {@code algorithm} has it. */
  public static GossipSettings ownClocks(AlgorithmSettings algorithm) {
    return following(Protocol.OWN_CLOCKS, algorithm);
  }

  /** Pushes are compressed as {@code algorithm} has it. */
  public static GossipSettings packedPush(AlgorithmSettings algorithm) {
    return new GossipSettings(
        Protocol.PACKED_PUSH, DEFAULT_EXCHANGE_SLOTS, WEAK_LINK_TIMEOUT_NS, Optional.of(algorithm));
  }

  /** Learners that read a model at each gossip event. */
  public int readersPerEvent() {
    return protocol == Protocol.EXCHANGE ? 2 : 1;
  }

  private static GossipSettings following(Protocol protocol, AlgorithmSettings algorithm) {
    return new GossipSettings(
        protocol, DEFAULT_EXCHANGE_SLOTS, DEFAULT_EXCHANGE_TIMEOUT_NS, Optional.of(algorithm));
  }

  private static GossipSettings of(Protocol protocol) {
    return new GossipSettings(protocol, DEFAULT_EXCHANGE_SLOTS, DEFAULT_EXCHANGE_TIMEOUT_NS);
  }

  /** The ways of gossip. */
  public enum Protocol {
    /** The peer mixes the model in; the sender stays as it is. */
    PUSH,
    /** Both average, so that the sum is kept; the mixing rule must be ½. */
    EXCHANGE,
    /** All mix after each update, and wait for each other: see {@link RoundAlgorithm}. */
    ROUNDS,
    /** Each sends after each of its updates, and waits for nobody: see {@link AsyncAlgorithm}. */
    OWN_CLOCKS,
    /** As {@link #PUSH}, with compressed differences in place of models. */
    PACKED_PUSH
  }
}
