package dev.starling.learning.message;

/** A key into an array of counts. Learners and their hosts each declare theirs in an enum. */
public interface Counter {
  /** Returns the position of this count, unique among the counters of learners and hosts. */
  int index();
}
