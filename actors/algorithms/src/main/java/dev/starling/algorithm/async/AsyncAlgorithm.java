package dev.starling.algorithm.async;

import dev.starling.algorithm.Ages;
import dev.starling.algorithm.AlgorithmSetup;
import dev.starling.algorithm.LocalAlgorithm;
import dev.starling.algorithm.NeighbourDraw;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.params.ParameterVector;
import dev.starling.params.WordBuffer;
import dev.starling.topology.Topology;
import java.util.BitSet;
import java.util.Optional;

/**
 * Base class of asynchronous (wait-free) algorithms. A subclass defines how a learner handles a
 * received message ({@link #take}), to whom it sends ({@link #targets}), what it sends ({@link
 * #write}), and how it steps ({@link #begin}, {@link #move}, {@link #finish}). By default the model
 * is sent to neighbours after each update.
 *
 * <p>Messages may be lost or reordered in transit. For each sender and kind, a message is delivered
 * at most once and never after a newer one. One instance per learner; used by one thread.
 */
public abstract class AsyncAlgorithm extends LocalAlgorithm {
  public static final Setting FANOUT_FRACTION =
      Setting.ofDouble(
          "fanout-fraction",
          1,
          "(0, 1]",
          "Fraction of the neighbours that get a message after an update; at least one does.");

  private final Topology topology;
  private final int self;
  private final double share;
  private final Ages ages;
  private final Optional<SentCopies> copies;
  private final BitSet mixed = new BitSet();
  private final BitSet dropped = new BitSet();

  protected AsyncAlgorithm(AlgorithmSetup setup) {
    super(setup);
    topology = setup.topology();
    self = setup.self();
    share = setup.settings().getDouble(FANOUT_FRACTION);
    ages = setup.ages();
    copies =
        Compressors.parse(setup.settings().compression())
            .map(compressor -> new SentCopies(compressor, setup.parameters()))
            // Compression does not shrink a tiny model.
            .filter(smaller -> smaller.words() < setup.parameters())
            .map(this::saved);
  }

  /**
   * Returns the number of message kinds, which are indexed from 0. Each kind has its own sequence
   * numbers.
   */
  public int kinds() {
    return 1;
  }

  /** Returns the index of the first parameter in a message of {@code kind}. */
  public int firstOf(int kind) {
    return 0;
  }

  /**
   * Returns the exclusive end of that range: a parameter index, or a word index if the message is
   * compressed.
   */
  public int endOf(int kind) {
    return sendsArrays()
        ? WordBuffer.MAX_WORDS
        : copies.map(SentCopies::words).orElse(parameters());
  }

  /** Returns whether messages of {@code kind} are pushes triggered by the gossip clock. */
  public boolean isPush(int kind) {
    return false;
  }

  /** Returns whether messages of {@code kind} are sent as words that need not be floats. */
  public boolean isPacked(int kind) {
    return copies.isPresent() || sendsArrays();
  }

  /** Compresses, in place, the message that {@link #fill} has written. */
  public void pack(int target, Contents message) {
    copies.ifPresent(each -> each.pack(target, message));
  }

  /**
   * Decompresses a message in place.
   *
   * @param out accepts a reply
   * @return whether the message should be passed on to {@link #take}
   */
  public boolean unpack(int source, ParameterVector theta, Contents message, Outbox out) {
    copies.ifPresent(each -> each.unpack(source, theta, message));
    return true;
  }

  /**
   * Queues the messages to send after an update; by default, one of kind 0 to each of the {@link
   * #targets}.
   *
   * @param update number of updates that the learner has made
   */
  protected void share(long update, Outbox out) {
    for (int target : targets(update)) {
      out.add(target, 0);
    }
  }

  /** Samples {@link #fanOut} neighbours, independently for each update. */
  protected int[] targets(long update) {
    return drawn(update, fanOut());
  }

  /**
   * Returns {@code algorithm.fanout-fraction} of the degree; at least 1 if there is a neighbour.
   */
  protected final int fanOut() {
    int degree = topology.degree(self);
    return (int) Math.min(degree, Math.max(1, Math.round(share * degree)));
  }

  /** Samples {@code count} neighbours, independently for each {@code draw}. */
  protected final int[] drawn(long draw, int count) {
    return NeighbourDraw.of(topology, self, seed(), draw, count);
  }

  /**
   * Writes the payload for {@code target} into {@code message} just before it is sent. May modify
   * θ.
   */
  protected void write(int target, ParameterVector theta, Contents message) {
    message.vector().copyFrom(theta);
  }

  /**
   * Handles a complete message from {@code source}. The message is valid only during this call.
   *
   * @param out accepts a reply
   */
  protected abstract void take(ParameterVector theta, int source, Contents message, Outbox out);

  /**
   * Builds the message for {@code target}: calls {@link #write}, then applies the learner's
   * Byzantine attack, if any.
   */
  public final void fill(int target, ParameterVector theta, Contents message) {
    write(target, theta, message);
    attack().alter(message.vector());
  }

  /** Lets the attack, if any, observe the message, then calls {@link #take}. */
  public final void receive(ParameterVector theta, int source, Contents message, Outbox out) {
    if (!sendsArrays()) {
      attack().observe(message.from(), message.part());
    }
    take(theta, source, message, out);
  }

  /**
   * Returns the receiver's state if messages of {@code kind} carry cumulative sums, in which case
   * {@link #take} gets only the increment; null otherwise.
   */
  public CumulativeSums sumsOf(int kind) {
    return null;
  }

  /** Called after the {@code update}-th update, before its messages are sent. */
  protected void finish(ParameterVector theta, long update) {}

  /** Called when {@code learner} has left the run. */
  public void forget(int learner) {}

  /**
   * Called when this learner has resumed from a possibly outdated state, and so may have sent and
   * received more than it remembers.
   */
  public void onReturned() {}

  /**
   * Offers a message to a learner that is silent after a return from a checkpoint, before {@link
   * #receive}. Keeps θ under a robust rule, which trusts no single peer, and with compression,
   * where the learner's copy of the sender's model is outdated too.
   *
   * @return whether the learner may send again
   */
  public final boolean catchUp(ParameterVector theta, Contents message) {
    return isRobust() || copies.isPresent() || adopt(theta, message);
  }

  /**
   * Replaces an outdated θ with the model in {@code message}. Must be overridden if a message can
   * hold something other than a whole model.
   *
   * @return whether the learner may send again
   */
  protected boolean adopt(ParameterVector theta, Contents message) {
    theta.copyFrom(message.vector());
    return true;
  }

  /**
   * Returns whether the algorithm gives fast learners no extra weight. If false, the learning rate
   * of fast learners is scaled down to compensate.
   */
  public boolean correctsForSpeed() {
    return false;
  }

  /** Returns whether {@link Contents#lag} must be computed, which reads all versions twice. */
  public boolean needsLag() {
    return false;
  }

  /** Completes an update: calls {@link #finish}, then queues the outgoing messages. */
  public final void onUpdate(ParameterVector theta, long update, Outbox out) {
    finish(theta, update);
    endUpdate();
    share(update, out);
  }

  /**
   * Returns the number of updates that {@code learner} is known to have made since {@code version}.
   */
  protected final long updatesSince(int learner, long version) {
    return ages.updatesSince(learner, version);
  }

  /**
   * Returns the age of a message on a logical clock, in updates: its {@link Contents#lag}, but at
   * least the updates that its source is known to have made since. Requires {@link #needsLag}.
   */
  protected final double ageOf(int source, Contents message) {
    return Math.max(message.lag(), (double) updatesSince(source, message.version()));
  }

  /** Creates per-peer storage that is saved and freed with the algorithm. */
  protected final PeerVectors peerVectors() {
    return saved(new PeerVectors(parameters()));
  }

  /**
   * Returns whether received models are buffered, in which case {@link #mixed} reports when θ
   * includes them. If false, a model counts as mixed when {@link #take} returns.
   */
  public boolean keepsForLater() {
    return false;
  }

  /** Reports that θ now includes the latest message from {@code source}. */
  protected final void mixed(int source) {
    mixed.set(source);
  }

  /** Removes and returns a learner reported by {@link #mixed}; negative if there is none. */
  public final int nextMixed() {
    return next(mixed);
  }

  /** Reports that the latest buffered message from {@code source} will never be mixed. */
  protected final void dropped(int source) {
    dropped.set(source);
  }

  /** Removes and returns a learner reported by {@link #dropped}; negative if there is none. */
  public final int nextDropped() {
    return next(dropped);
  }

  private static int next(BitSet sources) {
    int source = sources.nextSetBit(0);
    if (source >= 0) {
      sources.clear(source);
    }
    return source;
  }

  protected final int self() {
    return self;
  }

  protected final Topology topology() {
    return topology;
  }
}
