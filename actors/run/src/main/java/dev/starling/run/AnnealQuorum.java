package dev.starling.run;

import dev.starling.learning.settings.Anneal;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * Decides one anneal for all learners, once the latest votes of half of the live learners ask for
 * one. If the first vote decided, noise would end a run the sooner the more learners it has.
 * Learners vote after each validation, so a lost vote or a new coordinator only delays the
 * decision. Used by one thread.
 */
public final class AnnealQuorum {

  private final BitSet inFavour = new BitSet();
  private Anneal decided = Anneal.NONE;

  /**
   * Counts a vote, and returns whether it has brought the decision.
   *
   * @param isDiverged selects the learners that cannot vote, and so are no part of the quorum
   */
  public boolean count(AnnealVote vote, BitSet live, IntPredicate isDiverged) {
    BitSet voters = new BitSet();
    // A vote shows that its learner has recovered, which the caller may not know yet.
    live.stream().filter(id -> id == vote.learner() || !isDiverged.test(id)).forEach(voters::set);
    inFavour.set(vote.learner(), vote.anneal().isPresent());
    inFavour.and(voters);
    if (decided.isPresent()
        || (!vote.isFollowed() && 2 * inFavour.cardinality() < voters.cardinality())) {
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
