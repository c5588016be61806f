package dev.starling.policy;

import dev.starling.platform.Platform;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.concurrent.EpochClock;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A site's {@code audit.jsonl}: one JSON object per line, with {@code time}, {@code event}, {@code
 * run} and the details of the event. Each line is on disk when its method returns, so a caller that
 * writes before it releases never releases without a record. Every method throws an {@link
 * UncheckedIOException} if the file cannot be read or written.
 *
 * <p>The log is also the site's memory of finished runs, which protects against replay across
 * restarts. Thread-safe.
 */
public final class AuditLog {
  public static final String FILE = "audit.jsonl";

  private static final JsonMapper JSON = JsonMapper.builderWithJackson2Defaults().build();
  private static final String EVENT = "event";
  private static final String RUN = "run";
  private static final String TIME = "time";
  private static final String ACCEPTED = "accepted";
  private static final String ENDED = "ended";

  private final Consumer<String> appender;
  private final EpochClock clock;
  private final Set<String> endedRuns = new HashSet<>();

  /** By run, the {@code time} of the latest acceptance, until the run has ended. */
  private final Map<String, String> acceptedTimes = new HashMap<>();

  /** Opens the log in a site's directory, and reads what it holds already. */
  public AuditLog(Path siteDirectory, EpochClock clock) {
    this(List.of(), line -> append(siteDirectory.resolve(FILE), line), clock);
    if (Files.exists(siteDirectory.resolve(FILE))) {
      readBack(siteDirectory.resolve(FILE));
    }
  }

  /**
   * Opens a log that is kept elsewhere.
   *
   * @param appender must store a line durably, or throw
   */
  public AuditLog(List<String> earlierLines, Consumer<String> appender, EpochClock clock) {
    this.appender = appender;
    this.clock = clock;
    earlierLines.forEach(line -> remember(parse(line)));
  }

  private void readBack(Path file) {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        remember(parse(line));
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read the audit log " + file, unreadable);
    }
  }

  /** Parses a line. A line that a crash cut short was never acted on, and counts as empty. */
  private static JsonNode parse(String line) {
    try {
      return JSON.readTree(line);
    } catch (JacksonException cutShort) {
      return JSON.missingNode();
    }
  }

  private void remember(JsonNode entry) {
    if (entry.path(EVENT).asString("").equals(ENDED)) {
      endedRuns.add(entry.path(RUN).asString(""));
      acceptedTimes.remove(entry.path(RUN).asString(""));
    } else if (entry.path(EVENT).asString("").equals(ACCEPTED)) {
      acceptedTimes.put(entry.path(RUN).asString(""), entry.path(TIME).asString(""));
    }
  }

  /** Records that the site takes part in a run; the details say what is trained on which data. */
  public void accepted(String runId, String submitter, Map<String, ?> details) {
    record(ACCEPTED, runId, with(details, "submitter", submitter));
  }

  /**
   * Records a refusal.
   *
   * @param who the name in the requester's certificate; "" if unknown
   */
  public void refused(String runId, String who, RefusedException refusal) {
    record(
        "refused",
        runId,
        Map.of("from", who, "rule", refusal.rule().key(), "reason", refusal.getMessage()));
  }

  /** Records that something derived from the site's rows is about to be sent. */
  public void released(String runId, String what, List<String> to, Map<String, ?> details) {
    record("released", runId, with(with(details, "what", what), "to", to));
  }

  /** Records the end of a run, after which {@link #requireNotEnded} refuses its id. */
  public void ended(String runId, String outcome) {
    record(ENDED, runId, Map.of("outcome", outcome));
  }

  /** Returns whether the site has accepted a run within that time, and has not ended it. */
  public synchronized boolean hasAcceptedWithin(String runId, Duration time) {
    String accepted = acceptedTimes.get(runId);
    try {
      return accepted != null
          && Instant.parse(accepted).isAfter(Instant.ofEpochMilli(clock.time()).minus(time));
    } catch (DateTimeParseException damaged) {
      return false;
    }
  }

  public synchronized boolean hasEnded(String runId) {
    return endedRuns.contains(runId);
  }

  /** Refuses a run that has ended at this site. A site that only left a run may return to it. */
  public void requireNotEnded(String runId) {
    if (hasEnded(runId)) {
      throw new RefusedException(
          PolicyRule.REPLAY,
          "run " + RefusedException.quote(runId) + " has already ended at this site");
    }
  }

  /**
   * Records a request.
   *
   * @param requestId the same in every copy of the request
   */
  public void requested(String event, String runId, String requestId, String who) {
    record(event, runId, Map.of("request", requestId, "from", who));
  }

  /**
   * Appends an event.
   *
   * @param runId "" for an event outside a run
   * @param details texts, numbers, booleans, and lists and maps of these
   */
  public synchronized void record(String event, String runId, Map<String, ?> details) {
    ObjectNode entry = JSON.createObjectNode();
    entry.put(TIME, Instant.ofEpochMilli(clock.time()).toString());
    entry.put(EVENT, event).put(RUN, runId);
    details.keySet().stream()
        .sorted()
        .forEach(name -> entry.putIfAbsent(name, JSON.valueToTree(details.get(name))));
    appender.accept(entry.toString());
    remember(entry);
  }

  private static void append(Path file, String line) {
    // Unlike a channel, a RandomAccessFile completes its write if the thread is interrupted.
    try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      boolean isAtLineStart = out.length() == 0;
      if (isAtLineStart) {
        // Before the first line, so that a failure leaves the file empty and the sync is repeated.
        Platform.current().force(file.toAbsolutePath().getParent());
      } else {
        out.seek(out.length() - 1);
        isAtLineStart = out.read() == '\n';
      }
      out.write(((isAtLineStart ? "" : "\n") + line + "\n").getBytes(StandardCharsets.UTF_8));
      out.getFD().sync();
    } catch (IOException unwritable) {
      throw new UncheckedIOException("cannot write the audit log " + file, unwritable);
    }
  }

  private static Map<String, Object> with(Map<String, ?> details, String name, Object value) {
    Map<String, Object> all = new LinkedHashMap<>(details);
    all.put(name, value);
    return all;
  }
}
