package dev.starling.run;

import dev.starling.learning.settings.Anneal;
import java.util.BitSet;

/**
 * Decides one anneal for all learners, once the latest votes of half of the live learners ask for
 * one. If the first vote decided, noise would end a run the sooner the more learners it has.
 * Learners vote after each validation, so a lost vote or a new coordinator only delays the
 * decision. Used by one thread.
 */
public final class AnnealQuorum {

  private final BitSet inFavour = new BitSet();
  private Anneal decided = Anneal.NONE;

  /** Counts a vote, and returns whether it has brought the decision. */
  public boolean count(AnnealVote vote, BitSet live) {
    inFavour.set(vote.learner(), vote.anneal().isPresent());
    inFavour.and(live);
    if (decided.isPresent()
        || (!vote.isFollowed() && 2 * inFavour.cardinality() < live.cardinality())) {
      return false;
    }
    decided = vote.anneal();
    return decided.isPresent();
  }

  /** Takes over what a former coordinator has decided. */
  public void resume(Anneal earlier) {
    decided = earlier;
  }

  /** Returns {@link Anneal#NONE} until the decision. */
  public Anneal decided() {
    return decided;
  }
}
