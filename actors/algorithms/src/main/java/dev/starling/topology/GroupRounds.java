package dev.starling.topology;

/**
 * A finite sequence of symmetric mixing matrices after which the members 0 to {@link #size()} − 1
 * of a group all hold their exact average, for any initial values. Immutable.
 */
interface GroupRounds {

  int size();

  /** Returns the number of rounds; 0 for a group of one. */
  int count();

  /**
   * Returns the row of {@code member}, with indices relative to the group.
   *
   * @param round in [0, {@code count()})
   */
  MixingRow row(int member, int round);
}
