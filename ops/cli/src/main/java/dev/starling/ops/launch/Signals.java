package dev.starling.ops.launch;

import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Forwards SIGINT (Ctrl-C), SIGTERM and SIGHUP to an {@link Interruption}. The first signal
 * requests a graceful stop; a later one halts the JVM immediately. SIGHUP does not stop a run on a
 * long-running cluster.
 */
public final class Signals {
  private static final String[] ENDING = {"INT", "TERM", "HUP"};

  /**
   * Signals this soon after the first are duplicates. {@code timeout} signals its child and then
   * the process group, so the child can receive one request twice.
   */
  private static final long DUPLICATE_NS = TimeUnit.MILLISECONDS.toNanos(500);

  private Signals() {}

  /** Installs the signal handlers. Must be called once, from {@code main}. */
  public static void bringTo(Interruption interruption) {
    Runnable action =
        escalating(
            SystemNanoClock.INSTANCE,
            interruption::request,
            () -> Runtime.getRuntime().halt(ExitCode.INTERRUPTED.number()));
    handle("INT", action);
    handle("TERM", action);
    handle(
        "HUP",
        () -> {
          if (!interruption.hangUp()) {
            action.run();
          }
        });
  }

  /**
   * Returns a thread-safe handler that runs {@code stop} for the first signal, and {@code halt} for
   * each later one that is no duplicate.
   */
  static Runnable escalating(NanoClock clock, Runnable stop, Runnable halt) {
    AtomicReference<Long> firstNs = new AtomicReference<>();
    return () -> {
      long nowNs = clock.nanoTime();
      if (firstNs.compareAndSet(null, nowNs)) {
        stop.run();
      } else if (nowNs - firstNs.get() >= DUPLICATE_NS) {
        halt.run();
      }
    };
  }

  /**
   * Ignores the signals from now on, in a child process that its parent stops. A terminal or {@code
   * timeout} signals the whole process group, and the parent still needs the child's results then.
   */
  public static void leaveToParent() {
    for (String name : ENDING) {
      handle(name, () -> {});
    }
  }

  /**
   * Registers a handler with {@code sun.misc.Signal}. A shutdown hook would not work: it cannot
   * distinguish a second Ctrl-C from the first, and plots cannot be drawn once shutdown has begun.
   * The class is accessed by reflection because compilers warn about every direct use. A platform
   * that lacks the class or the signal keeps its default behaviour.
   */
  private static void handle(String name, Runnable action) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      @SuppressWarnings("ReferenceEquality") // This is the proxy's own equals.
      InvocationHandler call =
          (proxy, method, arguments) -> {
            if (method.getName().equals("handle")) {
              action.run();
              return null;
            }
            return method.getName().equals("equals") ? proxy == arguments[0] : 0;
          };
      Object listener =
          Proxy.newProxyInstance(Signals.class.getClassLoader(), new Class<?>[] {handler}, call);
      signal
          .getMethod("handle", signal, handler)
          .invoke(null, signal.getConstructor(String.class).newInstance(name), listener);
    } catch (ReflectiveOperationException absent) {
      // Not an error: the platform's default handling applies.
    }
  }
}
