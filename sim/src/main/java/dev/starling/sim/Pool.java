package dev.starling.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** An object pool, which grows to the peak number of objects in use. Used by one thread. */
final class Pool<T> {
  private final Supplier<T> factory;
  private final List<T> all = new ArrayList<>();
  private final ArrayDeque<T> idle = new ArrayDeque<>();

  Pool(Supplier<T> factory) {
    this.factory = factory;
  }

  T take() {
    if (idle.isEmpty()) {
      all.add(factory.get());
      return all.getLast();
    }
    return idle.pop();
  }

  void giveBack(T object) {
    idle.push(object);
  }

  int inUse() {
    return all.size() - idle.size();
  }

  /** Empties the pool, and passes every object to {@code free}, whether in use or not. */
  void clear(Consumer<T> free) {
    all.forEach(free);
    all.clear();
    idle.clear();
  }
}
