package dev.starling.learning.mixing;

import dev.starling.gossiprate.GossipPlan;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.random.RandomStream;
import dev.starling.topology.PeerSelector;
import dev.starling.topology.Topology;
import dev.starling.version.VersionVector;
import java.util.BitSet;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The set of reachable learners, with uniform sampling of a live neighbour. No set is stored while
 * all learners are live, since it would cost n bits for each of n learners.
 */
public final class LivePeers {
  /** Draws under a plan before falling back to any live learner. */
  private static final int PLANNED_DRAWS = 16;

  private final int self;
  private final int size;
  private final PeerSelector selector;
  private final FirstDraws first = new FirstDraws();
  private RandomStream random;

  /** Null while all learners are live. */
  private BitSet live;

  private int count;
  private GossipPlan plan = GossipPlan.NONE;

  /** The learners that this one may mix with; null for all. */
  private BitSet among;

  /** Creates the view that {@code self} has of {@code topology}, with every learner live. */
  public LivePeers(int self, Topology topology, RandomStream random) {
    this.self = self;
    this.selector = new PeerSelector(topology);
    this.random = random;
    size = topology.size();
    count = size;
  }

  /**
   * Creates a view restricted to a subset of the learners.
   *
   * @param among the learners to mix with, including {@code self}; an empty optional means all
   */
  public LivePeers(int self, Topology topology, Optional<BitSet> among, RandomStream random) {
    this(self, topology, random);
    this.among = among.orElse(null);
    among.ifPresent(this::change);
  }

  /**
   * Sets the live learners to this one plus those in {@code changed}, which is copied.
   *
   * @return whether their number has changed
   */
  public boolean change(BitSet changed) {
    int before = count;
    if (live == null) {
      live = new BitSet(size);
    }
    live.clear();
    live.or(changed);
    if (among != null) {
      live.and(among);
    }
    live.set(self);
    count = live.cardinality();
    if (count == size) {
      live = null;
    }
    return count != before;
  }

  /** Returns n, the number of live learners, including this one. */
  public int count() {
    return count;
  }

  /** Returns the live learners, including this one, in ascending order. */
  public int[] learners() {
    return live == null ? IntStream.range(0, size).toArray() : live.stream().toArray();
  }

  /** Whether every learner of the run is live. */
  public boolean areAll() {
    return live == null;
  }

  public boolean contains(int learner) {
    return live == null || live.get(learner);
  }

  /** Counts the origins in {@code versions} that are live and have been heard from. */
  public int countHeard(VersionVector versions) {
    return versions.countHeard(this::contains);
  }

  /** Divides the draws between this machine and the others as {@code next} says. */
  public void follow(GossipPlan next) {
    plan = next;
  }

  /**
   * Draws a live neighbour uniformly, or under a plan uniformly within this machine or outside it;
   * returns −1 if there is none.
   */
  public int draw() {
    for (int i = 0; plan.isActive() && i < PLANNED_DRAWS; i++) {
      int planned = drawPlanned();
      if (planned >= 0 && planned != self && contains(planned)) {
        first.add(planned);
        return planned;
      }
    }
    int peer = live == null ? selector.select(self, random) : selector.select(self, live, random);
    first.add(peer);
    return peer;
  }

  /** Draws any learner, live or not; −1 if the drawn side has none. */
  private int drawPlanned() {
    int[] neighbours = plan.neighbours();
    if (random.nextDouble() * plan.pushes() < plan.localPushes()) {
      // The last neighbour takes this learner's place, so that the others are equally likely.
      int drawn = neighbours[random.nextInt(Math.max(1, neighbours.length - 1))];
      return drawn == self ? neighbours[neighbours.length - 1] : drawn;
    }
    if (neighbours.length >= size) {
      return -1;
    }
    int drawn = random.nextInt(size - neighbours.length);
    for (int i = 0; i < neighbours.length && neighbours[i] <= drawn; i++) {
      drawn++;
    }
    return drawn;
  }

  /** Predicts the next {@link #draw} without advancing the random stream; −1 if unknown. */
  public int likelyDraw() {
    return selector.likely(self, random);
  }

  /** Prefetch hook for {@code LearnerPrefetcher}. */
  public long prefetch() {
    return self + random.state() + first.value();
  }

  /** Returns the hash of the first peers drawn. */
  public FirstDraws first() {
    return first;
  }

  /** Saves the random stream. The live set is not saved, because the host supplies it. */
  public void save(StateWriter out) {
    out.putLong(random.state());
  }

  public void restore(StateReader in) {
    random = RandomStream.restored(in.getLong());
  }
}
