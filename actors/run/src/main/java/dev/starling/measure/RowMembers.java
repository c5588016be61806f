package dev.starling.measure;

import dev.starling.version.Origins;
import java.util.BitSet;

/**
 * The membership over which a row is joined: the live tracked learners are origins, and the live
 * learners on this node are holders. Immutable.
 *
 * @param live all live learners; must not be modified
 * @param holders the live learners on this node
 * @param columns the columns of the live origins
 * @param sources the holders that are also tracked origins
 */
record RowMembers(BitSet live, BitSet holders, BitSet columns, BitSet sources) {

  /**
   * Derives the membership from the {@code live} learners and those {@code hosted} on this node.
   */
  static RowMembers of(Origins origins, BitSet live, BitSet hosted) {
    BitSet all = (BitSet) live.clone();
    BitSet holders = (BitSet) live.clone();
    holders.and(hosted);
    BitSet columns = new BitSet(origins.count());
    BitSet sources = new BitSet(origins.learners());
    for (int column = 0; column < origins.count(); column++) {
      int origin = origins.learnerAt(column);
      columns.set(column, all.get(origin));
      sources.set(origin, holders.get(origin));
    }
    return new RowMembers(all, holders, columns, sources);
  }

  /** Returns the number of pairs in a row, over all nodes. */
  long allPairs() {
    return (long) columns.cardinality() * (live.cardinality() - 1);
  }

  /**
   * Returns the fraction of a row's pairs whose holder is on this node; 0 if there are no pairs.
   */
  double share() {
    long held = (long) columns.cardinality() * holders.cardinality() - sources.cardinality();
    return allPairs() == 0 ? 0 : (double) held / allPairs();
  }
}
