package dev.starling.algorithm.async;

import dev.starling.algorithm.LocalAlgorithm;
import dev.starling.algorithm.NeighbourDraw;
import dev.starling.algorithm.Setting;
import dev.starling.algorithm.compress.Compressors;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import dev.starling.topology.Topology;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * An algorithm on clocks of its own: what one learner decides without waiting for anybody. A
 * subclass says what it does with what comes ({@link #take}), to whom it sends ({@link #targets})
 * and what ({@link #write}), and how it steps ({@link #begin}, {@link #move}, {@link #finish}). As
 * it stands, this class sends the model to neighbours after each update.
 *
 * <p>Messages may be lost, and may overtake each other: of one sender and kind an older message is
 * never taken after a newer one, and none twice. One object a learner; used by one thread.
 */
public abstract class AsyncAlgorithm extends LocalAlgorithm {
  public static final Setting FANOUT_FRACTION =
      Setting.ofDouble(
              "fanout-fraction",
              1,
              "(0, 1]",
              "Fraction of the neighbours that get a message after an update; at least one does.")
          .withAlias("share");

  private final Topology topology;
  private final int self;
  private final long seed;
  private final double share;
  private final Ages ages;
  private final List<SavedPart> parts = new ArrayList<>();
  private final Optional<SentCopies> copies;
  private final BitSet mixed = new BitSet();
  private final BitSet dropped = new BitSet();

  protected AsyncAlgorithm(AsyncSetup setup) {
    super(setup.settings(), setup.local(), setup.parameters(), setup.seed());
    topology = setup.topology();
    self = setup.self();
    seed = setup.seed();
    share = setup.settings().getDouble(FANOUT_FRACTION);
    ages = setup.ages();
    copies =
        Compressors.parse(setup.settings().compression())
            .map(compressor -> new SentCopies(compressor, setup.parameters()))
            // A tiny model takes no less room that way.
            .filter(smaller -> smaller.words() < setup.parameters())
            .map(this::saved);
  }

  /** How many kinds of messages there are: 0 to before this. Each kind is numbered by itself. */
  public int kinds() {
    return 1;
  }

  /** The first parameter that a message of {@code kind} carries. */
  public int firstOf(int kind) {
    return 0;
  }

  /** The parameter before which it ends; of a packed message, the word. */
  public int endOf(int kind) {
    return copies.map(SentCopies::words).orElse(parameters());
  }

  /** Whether messages of {@code kind} are pushes of the gossip clock. */
  public boolean isPush(int kind) {
    return false;
  }

  /** Whether messages of {@code kind} leave packed. */
  public boolean isPacked(int kind) {
    return copies.isPresent();
  }

  /** Puts what {@link #fill} has written into fewer words. */
  public void pack(int target, Contents message) {
    copies.ifPresent(each -> each.pack(target, message));
  }

  /**
   * Turns a packed message back into what was written.
   *
   * @param out for an answer
   * @return whether there is something to be taken
   */
  public boolean unpack(int source, ParameterVector theta, Contents message, Outbox out) {
    copies.ifPresent(each -> each.unpack(source, theta, message));
    return true;
  }

  /**
   * An update is made: what is to leave now. By default, messages of kind 0 to {@link #targets}.
   *
   * @param update how many the learner has made
   */
  protected void share(long update, Outbox out) {
    for (int target : targets(update)) {
      out.add(target, 0);
    }
  }

  /** {@link #fanOut} neighbours, drawn anew for each update. */
  protected int[] targets(long update) {
    return drawn(update, fanOut());
  }

  /** {@code algorithm.fanout-fraction} of the neighbours, at least one if there is any. */
  protected final int fanOut() {
    int degree = topology.degree(self);
    return (int) Math.min(degree, Math.max(1, Math.round(share * degree)));
  }

  /** {@code count} neighbours, drawn anew for each {@code draw}. */
  protected final int[] drawn(long draw, int count) {
    return NeighbourDraw.of(topology, self, seed, draw, count);
  }

  /** Puts what {@code target} is to get into {@code message}, which leaves now; θ may change. */
  protected void write(int target, ParameterVector theta, Contents message) {
    message.vector().copyFrom(theta);
  }

  /**
   * A message has come whole from {@code source}; it is borrowed for the length of this call.
   *
   * @param out for an answer
   */
  protected abstract void take(ParameterVector theta, int source, Contents message, Outbox out);

  /** What leaves for {@code target}: {@link #write}, unless this learner leads others astray. */
  public final void fill(int target, ParameterVector theta, Contents message) {
    write(target, theta, message);
    attack().alter(message.vector());
  }

  /** As {@link #take}, which it calls. */
  public final void receive(ParameterVector theta, int source, Contents message, Outbox out) {
    attack().hear(message.from(), message.part());
    take(theta, source, message, out);
  }

  /**
   * Where messages of {@code kind} tell sums, {@link #take} gets what is new in them; null where
   * they do not.
   */
  public CumulativeSums sumsOf(int kind) {
    return null;
  }

  /** The {@code update}-th update is made, and what comes of it has not been sent yet. */
  protected void finish(ParameterVector theta, long update) {}

  /** {@code learner} has gone. */
  public void forget(int learner) {}

  /**
   * This learner has come back from a state that may be old: it no longer knows all that it has
   * sent and taken.
   */
  public void onReturned() {}

  /**
   * Whether a learner that makes more updates than others counts for no more by itself. Elsewhere
   * the steps of fast learners are made shorter.
   */
  public boolean isFairToSpeeds() {
    return false;
  }

  /** An update is made: see {@link #finish}. */
  public final void onUpdate(ParameterVector theta, long update, Outbox out) {
    finish(theta, update);
    endUpdate();
    share(update, out);
  }

  /** Updates that {@code learner} is known to have made since {@code version}. */
  protected final long updatesSince(int learner, long version) {
    return ages.updatesSince(learner, version);
  }

  /** A vector and a number for each peer. */
  protected final PeerVectors peerVectors() {
    return saved(new PeerVectors(parameters()));
  }

  /** {@code part} is saved and given back with the algorithm. */
  final <T extends SavedPart> T saved(T part) {
    parts.add(part);
    return part;
  }

  /**
   * Whether what comes is kept for later, and {@link #mixed} then tells when θ contains it. If not,
   * it does as soon as it was taken.
   */
  public boolean keepsForLater() {
    return false;
  }

  /** θ now contains what was taken from {@code source} last. */
  protected final void mixed(int source) {
    mixed.set(source);
  }

  /**
   * A learner for which {@link #mixed} was called, and which is then forgotten; below 0 for none.
   */
  public final int nextMixed() {
    return next(mixed);
  }

  /** What was taken from {@code source} last, and kept for later, is never mixed. */
  protected final void dropped(int source) {
    dropped.set(source);
  }

  /** As {@link #nextMixed}, for {@link #dropped}. */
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

  @Override
  public void save(StateWriter out) {
    super.save(out);
    parts.forEach(each -> each.save(out));
  }

  @Override
  public void restore(StateReader in) {
    super.restore(in);
    parts.forEach(each -> each.restore(in));
  }

  @Override
  public void close() {
    super.close();
    parts.forEach(SavedPart::close);
  }
}
