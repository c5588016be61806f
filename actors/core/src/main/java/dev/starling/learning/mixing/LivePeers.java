package dev.starling.learning.mixing;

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
 * Which learners can be reached now, and the draw of one neighbour among them. As long as all can
 * be, a learner holds no set of them: it would be n bits for each of n learners.
 */
public final class LivePeers {
  private final int self;
  private final int size;
  private final PeerSelector selector;
  private final FirstDraws first = new FirstDraws();
  private RandomStream random;

  /** Null while all are. */
  private BitSet live;

  private int count;

  /** Null for all. */
  private BitSet among;

  /** All of {@code topology} as seen by {@code self}, every learner live. */
  public LivePeers(int self, Topology topology, RandomStream random) {
    this.self = self;
    this.selector = new PeerSelector(topology);
    this.random = random;
    size = topology.size();
    count = size;
  }

  /**
   * As above, of whom this learner mixes with some alone.
   *
   * @param among whom, itself included; all where it is empty
   */
  public LivePeers(int self, Topology topology, Optional<BitSet> among, RandomStream random) {
    this(self, topology, random);
    this.among = among.orElse(null);
    among.ifPresent(this::change);
  }

  /** From now on the live learners are those in {@code changed}, which is copied, and this one. */
  public void change(BitSet changed) {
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
  }

  /** n: live learners, this one included. */
  public int count() {
    return count;
  }

  /** The live learners, this one included, in rising order. */
  public int[] learners() {
    return live == null ? IntStream.range(0, size).toArray() : live.stream().toArray();
  }

  /** Whether every learner of the run is live. */
  public boolean areAll() {
    return live == null;
  }

  /** Whether {@code learner} is live. */
  public boolean contains(int learner) {
    return live == null || live.get(learner);
  }

  /** How many origins in {@code versions} are live and were ever heard of. */
  public int countHeard(VersionVector versions) {
    return versions.countHeard(this::contains);
  }

  /** A uniformly drawn live neighbour, or −1 when there is none. */
  public int draw() {
    int peer = live == null ? selector.select(self, random) : selector.select(self, live, random);
    first.add(peer);
    return peer;
  }

  /** Whom the next {@link #draw} most likely names; −1 where that is not known. Draws nothing. */
  public int likelyDraw() {
    return selector.likely(self, random);
  }

  /** For {@code LearnerPrefetcher}. */
  public long prefetch() {
    return self + random.state() + first.value();
  }

  /** Whom the first draws named. */
  public FirstDraws first() {
    return first;
  }

  /** Saves the stream of draws; who is live the host knows better. */
  public void save(StateWriter out) {
    out.putLong(random.state());
  }

  public void restore(StateReader in) {
    random = RandomStream.restored(in.getLong());
  }
}
