package dev.starling.topology;

/**
 * A few rounds after which the members 0 to {@link #size()} − 1 of a group all hold its exact mean,
 * whatever they began with. Whoever reads is read, with the same weight. Immutable.
 */
interface GroupRounds {

  int size();

  /** How many rounds it takes; 0 for a group of one. */
  int count();

  /**
   * Whom {@code member} reads, by their numbers in the group.
   *
   * @param round in [0, {@code count()})
   */
  MixingRow row(int member, int round);
}
