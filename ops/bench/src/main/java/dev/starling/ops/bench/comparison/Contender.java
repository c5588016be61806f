package dev.starling.ops.bench.comparison;

import java.util.ArrayDeque;
import java.util.Deque;
import org.agrona.CloseHelper;

/** One implementation of the workload in a {@link Comparison}. Used by one thread. */
public abstract class Contender implements AutoCloseable {
  /** Name of the contender under test. */
  public static final String STARLING = "starling";

  /** Name of a contender that does only the unavoidable work. */
  public static final String BARE = "bare loop";

  private final String name;
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  protected Contender(String name) {
    this.name = name;
  }

  /** Returns a short label, such as {@code bare loop}. */
  public final String name() {
    return name;
  }

  /**
   * Runs the workload for about {@code seconds}.
   *
   * @return the measurement, in the comparison's unit
   */
  public abstract double measure(double seconds);

  /** Returns a one-line remark on the last measurement, or an empty string. */
  public String note() {
    return "";
  }

  /** Returns {@code resource}, which is closed with this contender, before those owned earlier. */
  protected final <T extends AutoCloseable> T own(T resource) {
    resources.push(resource);
    return resource;
  }

  @Override
  public final void close() {
    CloseHelper.closeAll(resources);
  }
}
