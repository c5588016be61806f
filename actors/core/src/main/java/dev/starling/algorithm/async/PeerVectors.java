package dev.starling.algorithm.async;

import dev.starling.params.ParameterVector;
import dev.starling.params.StateReader;
import dev.starling.params.StateWriter;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What a learner keeps of each of its peers: a vector as long as the model, and a number, from the
 * first use on. Used by one thread.
 */
final class PeerVectors implements SavedPart {
  private final int parameters;

  /** In the order of the learners: sums of float32 depend on it. */
  private final NavigableMap<Integer, Kept> all = new TreeMap<>();

  /** Of those that were forgotten: to take memory outside the heap costs more than to mix it. */
  private final Deque<ParameterVector> spare = new ArrayDeque<>();

  PeerVectors(int parameters) {
    this.parameters = parameters;
  }

  boolean has(int learner) {
    return all.containsKey(learner);
  }

  /** What is kept of {@code learner}; zeros at first. */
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

  /** Forgets all. */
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

  /** What is kept of one learner. */
  static final class Kept {
    final int learner;
    final ParameterVector vector;
    double number;

    /** How far the learner was; see {@link Ages}. */
    long version;

    /** In which of its lives. */
    int life;

    private Kept(int learner, ParameterVector vector) {
      this.learner = learner;
      this.vector = vector;
    }

    /** Takes over all that a message says. */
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
