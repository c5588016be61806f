package dev.starling.ops.terminal;

import dev.starling.data.LoadProgress;
import java.util.function.Supplier;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Prints a line every few seconds while data are read, and none for a short wait. Used by one
 * thread.
 */
public final class LoadingLines {
  private static final long INTERVAL_NS = 3_000_000_000L;

  private final Console console;
  private final Supplier<String> activity;
  private long lastNs = SystemNanoClock.INSTANCE.nanoTime();

  private LoadingLines(Console console, Supplier<String> activity) {
    this.console = console;
    this.activity = activity;
  }

  /** Runs {@code reader}, and shows the progress of the data that it reads. */
  public static <T> T during(Console console, boolean quiet, String activity, Supplier<T> reader) {
    return during(console, quiet, () -> activity, reader);
  }

  /** Shows the progress with a label that changes, such as one with a count. */
  public static <T> T during(
      Console console, boolean quiet, Supplier<String> activity, Supplier<T> reader) {
    return quiet
        ? reader.get()
        : new LoadProgress(new LoadingLines(console, activity)::show).during(reader);
  }

  /**
   * @param share the completed fraction; 0 if unknown
   */
  public static String line(String activity, double share) {
    return share == 0 ? activity : "%s: %d %%".formatted(activity, Math.round(100 * share));
  }

  private void show(double share) {
    long nowNs = SystemNanoClock.INSTANCE.nanoTime();
    if (nowNs - lastNs >= INTERVAL_NS) {
      lastNs = nowNs;
      console.people().println(line(activity.get(), share));
    }
  }
}
