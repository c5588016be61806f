package dev.starling.algorithm.async;

import dev.starling.algorithm.Ages;
import dev.starling.algorithm.SavedPart;
import dev.starling.algorithm.StateFields;
import dev.starling.params.ParameterVector;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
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
  public void checkpoint(StateFields state) {
    List<Integer> learners = List.copyOf(all.keySet());
    if (state.isRestoring()) {
      close();
    }
    int count = state.field(learners.size());
    for (int index = 0; index < count; index++) {
      Kept each = of(state.field(state.isRestoring() ? 0 : learners.get(index)));
      each.number = state.field(each.number);
      each.version = state.field(each.version);
      each.life = state.field(each.life);
      state.vector(each.vector);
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
