package dev.starling.sim.staleness;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The gossip scheme: which learners transmit, what they send, and when. All schemes use the same
 * capacity, n·λ transmissions per time unit across the network.
 */
public enum Scheme {
  /** At each of its ticks, a learner sends its whole model to a random neighbour. */
  PUSH,
  /** At each of its ticks, a learner fetches the whole model of a random neighbour. */
  PULL,
  /** Push-pull: at each of its ticks, a learner exchanges whole models with a random neighbour. */
  EXCHANGE,
  /**
   * Opportunistic scheme a: at each of its ticks, a learner sends only its own updates, and no
   * learner relays.
   */
  OWN_MODEL,
  /**
   * Opportunistic scheme b: the holders of the latest update share the network's capacity until any
   * learner updates again, and forward only that version.
   */
  FRESHEST,
  /**
   * Like {@link #FRESHEST}, but the learner that made the latest update sends its whole mixed
   * model, which includes the other learners' updates.
   */
  LAST_UPDATER;

  /** Returns the scheme called {@code name}: the constant's name in lower case, with hyphens. */
  public static Scheme parse(String name) {
    for (Scheme scheme : values()) {
      if (scheme.toString().equals(name)) {
        return scheme;
      }
    }
    throw new IllegalArgumentException(
        "there is no scheme \""
            + name
            + "\"; choose "
            + Arrays.stream(values()).map(Scheme::toString).collect(Collectors.joining(", ")));
  }

  /**
   * Returns whether the whole capacity serves the latest update, so that learners have no gossip
   * clocks of their own.
   */
  boolean isOpportunistic() {
    return this == FRESHEST || this == LAST_UPDATER;
  }

  /** Returns whether a transmission refreshes only one origin's version. */
  boolean movesOneOrigin() {
    return this == OWN_MODEL || this == FRESHEST;
  }

  /** Returns the number of models that change at one tick. */
  int modelsPerTick() {
    return this == EXCHANGE ? 2 : 1;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
