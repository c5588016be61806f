package dev.starling.ops.launch;

import dev.starling.ops.process.ExitCode;
import dev.starling.ops.process.Interruption;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Forwards SIGINT (Ctrl-C), SIGTERM and SIGHUP to an {@link Interruption}. The first signal
 * requests a graceful stop; the second halts the JVM immediately.
 */
public final class Signals {
  private static final String[] ENDING = {"INT", "TERM", "HUP"};

  private Signals() {}

  /** Installs the signal handlers. Must be called once, from {@code main}. */
  public static void bringTo(Interruption interruption) {
    AtomicInteger heard = new AtomicInteger();
    Runnable action =
        () -> {
          if (heard.getAndIncrement() > 0) {
            Runtime.getRuntime().halt(ExitCode.INTERRUPTED.number());
          }
          interruption.request();
        };
    for (String name : ENDING) {
      handle(name, action);
    }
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
