package dev.starling.learning.exchange;

import dev.starling.gossiprate.Placement;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.IntArrayList;

/**
 * The <em>delegates</em> of a run: on each machine, the live learner with the lowest id, which
 * exchanges for the whole machine. Immutable.
 */
public final class Delegates {
  private final Placement placement;

  /** In ascending order. */
  private final int[] delegates;

  /** The live learners of each delegate's machine, by the machine's id. */
  private final Int2IntHashMap sizes;

  /** By learner id: the weight of its machine's learners; null if all weigh the same. */
  private final double[] weights;

  /**
   * @param learners n
   * @param isLive by learner id
   */
  public Delegates(Placement placement, int learners, IntPredicate isLive) {
    this.placement = placement;
    sizes = new Int2IntHashMap(0);
    weights = null;
    IntArrayList lowest = new IntArrayList();
    for (int learner = 0; learner < learners; learner++) {
      int machine = placement.machineOf(learner);
      if (machine != Placement.NOWHERE && isLive.test(learner)) {
        if (sizes.put(machine, sizes.get(machine) + 1) == 0) {
          lowest.addInt(learner);
        }
      }
    }
    delegates = lowest.toIntArray();
  }

  private Delegates(Delegates other, double[] weights) {
    placement = other.placement;
    delegates = other.delegates;
    sizes = other.sizes;
    this.weights = weights;
  }

  /**
   * Returns these delegates, with exchanges that conserve a weighted sum of the models.
   *
   * @param byLearner positive weights; not copied
   */
  public Delegates weighted(double[] byLearner) {
    return new Delegates(this, byLearner);
  }

  /** Returns the number of machines with a live learner. */
  public int count() {
    return delegates.length;
  }

  /** Returns the delegate of a rank from 0 to {@link #count} − 1. */
  public int at(int rank) {
    return delegates[rank];
  }

  /** Returns a learner's rank among the delegates; negative if it is none. */
  public int rankOf(int learner) {
    return Arrays.binarySearch(delegates, learner);
  }

  /** Returns the number of live learners on the machine of {@code learner}, at least 1. */
  int sizeAt(int learner) {
    return Math.max(1, sizes.get(placement.machineOf(learner)));
  }

  /**
   * Returns the factor on a move at the machine of {@code learner}, which is 1 between machines of
   * equal size. The smaller machine moves further, so that the sum over all learners is conserved.
   */
  public float moveFactor(int learner, int peer) {
    float own = weightAt(learner);
    float other = weightAt(peer);
    return 2 * other / (own + other);
  }

  private float weightAt(int learner) {
    return sizeAt(learner) * (weights == null ? 1 : (float) weights[learner]);
  }
}
