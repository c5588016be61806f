package dev.starling.ops.bench.process;

import dev.starling.ops.bench.comparison.Contender;
import dev.starling.ops.bench.comparison.SimpleContender;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Child processes that work together, and are stopped in reverse order. Used by one thread. */
public final class ChildGroup implements AutoCloseable {
  private final List<ChildProcess> children = new ArrayList<>();

  private ChildGroup() {}

  /** Starts children by index, and waits until all are ready. Stops them again if one fails. */
  public static ChildGroup start(int count, IntFunction<ChildProcess> launcher) {
    return start(count, launcher, ChildProcess::close);
  }

  /** Starts children likewise, but hands them to {@code abort} if one fails. */
  static ChildGroup start(
      int count, IntFunction<ChildProcess> launcher, Consumer<ChildProcess> abort) {
    ChildGroup group = new ChildGroup();
    try {
      IntStream.range(0, count).mapToObj(launcher).forEach(group.children::add);
      group.children.forEach(ChildProcess::greeting);
      return group;
    } catch (RuntimeException | Error fault) {
      group.children.forEach(abort);
      throw fault;
    }
  }

  public List<ChildProcess> children() {
    return children;
  }

  /** Returns the CPU time so far of all children. */
  public double cpuSeconds() {
    return children.stream().mapToDouble(ChildProcess::cpuSeconds).sum();
  }

  /**
   * Returns a contender that lets all children work at once, and sums their replies. Closing it
   * closes this group.
   *
   * @param orders gives each child's command, to which the seconds are appended
   */
  public Contender as(String name, IntFunction<String> orders) {
    return new SimpleContender(
        name, seconds -> sum(i -> orders.apply(i) + seconds), () -> "", this);
  }

  /** Lets all children execute their commands at once, and returns the sum of their replies. */
  public double sum(IntFunction<String> orders) {
    for (int i = 0; i < children.size(); i++) {
      children.get(i).tell(orders.apply(i));
    }
    return children.stream().mapToDouble(child -> Double.parseDouble(child.answer())).sum();
  }

  /** Lets all children work for {@code seconds}, and returns the reply of the first. */
  public double askFirst(double seconds) {
    children.forEach(child -> child.tell(Double.toString(seconds)));
    return Double.parseDouble(children.get(0).answer());
  }

  /** Idempotent. */
  @Override
  public void close() {
    while (!children.isEmpty()) {
      children.remove(children.size() - 1).close();
    }
  }
}
