package dev.starling.algorithm.async;

import dev.starling.algorithm.Ages;
import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Per-peer state: a model-sized vector and a scalar, allocated on first use. Used by one thread.
 */
final class PeerVectors implements SavedPart {
  private final int parameters;

  /** Sorted by learner, because float32 sums depend on the order. */
  private final NavigableMap<Integer, Kept> all = new TreeMap<>();

  /** Pool of released vectors: an off-heap allocation costs more than mixing the vector. */
  private final Deque<ParameterVector> spare = new ArrayDeque<>();

  PeerVectors(int parameters) {
    this.parameters = parameters;
  }

  boolean has(int learner) {
    return all.containsKey(learner);
  }

  /** Returns the state for {@code learner}, initially zeros. */
  Kept of(int learner) {
    return all.computeIfAbsent(learner, first -> new Kept(first, zeros()));
  }

  private ParameterVector zeros() {
    if (spare.isEmpty()) {
      return ParameterVector.allocate(parameters);
    }
    spare.peek().fill(0);
    return spare.pop();
  }

  Collection<Kept> all() {
    return all.values();
  }

  void forget(int learner) {
    Kept gone = all.remove(learner);
    if (gone != null) {
      spare.push(gone.vector);
    }
  }

  @Override
  public void save(StateWriter out) {
    out.putInt(all.size());
    for (Kept each : all.values()) {
      out.putInt(each.learner);
      out.putDouble(each.number);
      out.putLong(each.version);
      out.putInt(each.life);
      out.putParameters(each.vector);
    }
  }

  @Override
  public void restore(StateReader in) {
    close();
    for (int left = in.getInt(); left > 0; left--) {
      Kept each = of(in.getInt());
      each.number = in.getDouble();
      each.version = in.getLong();
      each.life = in.getInt();
      in.getParameters(each.vector);
    }
  }

  /** Removes all peers and pools their vectors. */
  void clear() {
    all.values().forEach(each -> spare.push(each.vector));
    all.clear();
  }

  @Override
  public void close() {
    clear();
    spare.forEach(ParameterVector::close);
    spare.clear();
  }

  /** The state for one peer. */
  static final class Kept {
    final int learner;
    final ParameterVector vector;
    double number;

    /** The version of the peer's model; see {@link Ages}. */
    long version;

    /** The peer's incarnation. */
    int life;

    private Kept(int learner, ParameterVector vector) {
      this.learner = learner;
      this.vector = vector;
    }

    /** Copies the vector, scalar, version and incarnation from a message. */
    void set(Contents message) {
      vector.copyFrom(message.vector());
      number = message.number();
      version = message.version();
      life = message.life();
    }

    void clear() {
      vector.fill(0);
      number = 0;
      version = 0;
    }
  }
}
