package dev.starling.site;

import java.util.function.Consumer;
import java.util.function.Supplier;

/** The port for work that would hold up the heartbeats, such as reading a table. */
public interface SiteWorker {
  /**
   * Runs {@code work} on another thread, and later one of the two callbacks on the protocol's
   * thread.
   */
  <T> void run(Supplier<T> work, Consumer<T> onResult, Consumer<Throwable> onFault);
}
