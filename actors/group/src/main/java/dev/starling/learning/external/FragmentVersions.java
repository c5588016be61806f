package dev.starling.learning.external;

import dev.starling.version.Origins;
import dev.starling.version.Version;
import dev.starling.version.VersionVector;
import java.util.Arrays;

/**
 * One version vector for each fragment of a member's model, since each is exchanged with other
 * peers at other times. A version is valid only while its incarnation is that of its slot's holder.
 * Used by the node's thread.
 */
final class FragmentVersions {
  private static final int SLOTS = ExternalLearner.SLOTS;
  private static final Origins ORIGINS = Origins.of(SLOTS, SLOTS, SLOTS, 0);

  private final int[] incarnations = new int[SLOTS];
  private final long[] scratch = new long[SLOTS];
  private final VersionVector[] byFragment;

  /** The versions that every fragment contains; null before the first claim. */
  private VersionVector whole;

  FragmentVersions(int fragments) {
    byFragment = new VersionVector[fragments];
  }

  /** Replaces all vectors with those of a new slot, keeping the versions of the other members. */
  void claim(int slot, long own) {
    Arrays.setAll(byFragment, fragment -> moved(byFragment[fragment], slot, own));
    whole = moved(whole, slot, own);
  }

  private VersionVector moved(VersionVector former, int slot, long own) {
    VersionVector next = new VersionVector(ORIGINS, slot, own);
    if (former != null) {
      next.replace(valid(former.lendColumns()));
    }
    return next;
  }

  /** Sets the incarnation of each slot's holder, or 0, and forgets former holders. */
  void setHolders(int[] bySlot) {
    if (!Arrays.equals(bySlot, incarnations)) {
      System.arraycopy(bySlot, 0, incarnations, 0, SLOTS);
      whole.replace(valid(whole.lendColumns()));
      for (VersionVector versions : byFragment) {
        versions.replace(valid(versions.lendColumns()));
      }
    }
  }

  int holderOf(int slot) {
    return incarnations[slot];
  }

  VersionVector whole() {
    return whole;
  }

  VersionVector of(int fragment) {
    return byFragment[fragment];
  }

  void advanceOwn() {
    whole.advanceOwn();
    for (VersionVector versions : byFragment) {
      versions.advanceOwn();
    }
  }

  /** Merges the versions of a peer into one fragment. */
  void raise(int fragment, long[] peerVersions) {
    byFragment[fragment].raise(valid(peerVersions));
    // The minimum over the fragments can only have risen to a version that the peer has brought.
    for (VersionVector versions : byFragment) {
      for (int slot = 0; slot < SLOTS; slot++) {
        scratch[slot] = Math.min(scratch[slot], versions.column(slot));
      }
    }
    whole.raise(scratch);
  }

  /** Returns the steps of a slot's holder that a fragment contains on average, rounded. */
  long meanStepsOf(int slot) {
    long sum = 0;
    for (VersionVector versions : byFragment) {
      sum += Version.count(versions.of(slot));
    }
    // Half-way cases go to the even number, so that the rounding has no bias.
    return (long) Math.rint((double) sum / byFragment.length);
  }

  /** Returns {@link #scratch}, with those of the versions that are of their slot's holder. */
  private long[] valid(long[] bySlot) {
    for (int slot = 0; slot < SLOTS; slot++) {
      boolean isValid = Version.incarnation(bySlot[slot]) == incarnations[slot];
      scratch[slot] = isValid ? bySlot[slot] : Version.NONE;
    }
    return scratch;
  }
}
