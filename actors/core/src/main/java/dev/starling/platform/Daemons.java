package dev.starling.platform;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;

/** Creates threads that do not keep the JVM alive. Stateless. */
public final class Daemons {
  private Daemons() {}

  /** Returns a thread that is not yet started. */
  public static Thread create(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }

  public static Thread start(String name, Runnable work) {
    Thread thread = create(name, work);
    thread.start();
    return thread;
  }

  /**
   * Runs work that blocks. The common pool has one thread on two cores, and Akka's futures need it.
   */
  public static <T> CompletableFuture<T> supply(String name, Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> start(name, task));
  }

  public static ThreadFactory named(String name) {
    return work -> create(name, work);
  }
}
