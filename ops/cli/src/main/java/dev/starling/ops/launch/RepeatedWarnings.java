package dev.starling.ops.launch;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * Logback filter that deduplicates Akka's warnings. A warning is logged once, then with its count
 * at 10, 100, 1,000, … occurrences, and whenever it recurs after a set interval without a log line.
 * For example, a node with the wrong cluster name is rejected several times per second for as long
 * as it tries to join. Instantiated by the logging configuration. Thread-safe.
 */
public final class RepeatedWarnings extends TurboFilter {
  private static final String AKKA = "akka.";

  /** Maximum number of distinct warnings tracked. The oldest is evicted, and then counts as new. */
  static final int MAX_KNOWN = 100;

  /**
   * Interval at which a persistent warning is repeated, so that it shows in the tail of the log.
   */
  static final long SAID_AGAIN_NS = TimeUnit.MINUTES.toNanos(10);

  private final NanoClock clock;

  private final Map<String, Said> known =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Said> eldest) {
          return size() > MAX_KNOWN;
        }
      };

  /**
   * @param times number of occurrences
   * @param ns when the warning was last logged
   */
  private record Said(long times, long ns) {}

  /** Called by the logging configuration, which needs a no-argument constructor. */
  public RepeatedWarnings() {
    this(SystemNanoClock.INSTANCE);
  }

  RepeatedWarnings(NanoClock clock) {
    this.clock = clock;
  }

  @Override
  public FilterReply decide(
      Marker marker,
      Logger logger,
      Level level,
      String format,
      Object[] parameters,
      Throwable fault) {
    boolean isMeant =
        format != null
            && level == Level.WARN
            && logger.getName().startsWith(AKKA)
            && level.isGreaterOrEqual(logger.getEffectiveLevel());
    if (!isMeant) {
      return FilterReply.NEUTRAL;
    }
    String text = MessageFormatter.arrayFormat(format, parameters).getMessage();
    Said said = note(text, clock.nanoTime());
    if (said == null) {
      return FilterReply.DENY;
    }
    if (said.times() == 1) {
      return FilterReply.NEUTRAL;
    }
    logger
        .getLoggerContext()
        .getLogger(RepeatedWarnings.class)
        .warn("repeated {} times so far: {}", said.times(), text);
    return FilterReply.DENY;
  }

  /** Counts a warning, and returns its entry if it is due to be logged, otherwise null. */
  private synchronized Said note(String text, long nowNs) {
    Said before = known.get(text);
    long times = before == null ? 1 : before.times() + 1;
    boolean isDue = before == null || isPowerOfTen(times) || nowNs - before.ns() >= SAID_AGAIN_NS;
    Said now = new Said(times, isDue ? nowNs : before.ns());
    known.put(text, now);
    return isDue ? now : null;
  }

  private static boolean isPowerOfTen(long times) {
    long rest = times;
    while (rest % 10 == 0) {
      rest /= 10;
    }
    return rest == 1;
  }
}
