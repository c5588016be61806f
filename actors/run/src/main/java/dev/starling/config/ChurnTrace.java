package dev.starling.config;

import dev.starling.check.Check;
import dev.starling.data.table.format.TextTable;
import dev.starling.run.ChurnEvent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses churn events from a key, as {@code TIME EVENT LEARNERS} separated by semicolons, or from a
 * CSV file with the columns {@code seconds,learner,event}. The events are {@code join}, {@code
 * leave}, {@code crash} and {@code speed:FACTOR}. A header row may give another order; empty lines
 * and lines that start with {@code #} are skipped.
 *
 * <pre>  40s join 32-63; 1m speed:0.25 0-7,12
 *
 *   seconds,learner,event
 *   12.5,3,crash
 *   20,3,join</pre>
 */
final class ChurnTrace {
  private static final int FIELDS = 3;
  private static final String SPEED = "speed:";
  private static final Pattern TIME = Pattern.compile("(\\d+(?:\\.\\d+)?)(ms|s|m|h)");

  private ChurnTrace() {}

  /**
   * Returns the events of a key, in the order written.
   *
   * @param learners n; every learner id must be below it
   * @throws IllegalArgumentException quoting the invalid part
   */
  static List<ChurnEvent> ofKey(String text, int learners) {
    List<ChurnEvent> events = new ArrayList<>();
    for (String part : text.split(";", -1)) {
      if (part.isBlank()) {
        continue;
      }
      try {
        addPart(part.strip(), learners, events);
      } catch (IllegalArgumentException cause) {
        throw new IllegalArgumentException("'" + part.strip() + "': " + reason(cause), cause);
      }
    }
    return events;
  }

  /**
   * Returns the events of a file, in the order written.
   *
   * @throws IllegalArgumentException with the file and line of an invalid event
   */
  static List<ChurnEvent> ofFile(Path file, int learners) {
    Check.argument(Files.isRegularFile(file), "there is no file %s", file);
    List<ChurnEvent> events = new ArrayList<>();
    List<TextTable.Line> lines = TextTable.read(file);
    boolean hasNames =
        !lines.isEmpty() && lines.get(0).cells().stream().allMatch(ChurnTrace::isWord);
    ChurnColumns columns = ChurnColumns.DEFAULT;
    for (TextTable.Line line : lines) {
      try {
        if (hasNames && line.cells().equals(lines.get(0).cells())) {
          columns = ChurnColumns.of(line.cells());
        } else {
          events.add(ofCells(line.cells(), columns, learners));
        }
      } catch (IllegalArgumentException cause) {
        throw new IllegalArgumentException(
            file + ", line " + line.number() + ": " + reason(cause), cause);
      }
    }
    return events;
  }

  private static boolean isWord(String cell) {
    return !cell.isEmpty() && Character.isLetter(cell.charAt(0));
  }

  private static void addPart(String part, int learners, List<ChurnEvent> events) {
    String[] words = part.split("\\s+", -1);
    Check.argument(
        words.length == FIELDS,
        "must be TIME EVENT LEARNERS, such as 40s join 32-63 or 40s speed:0.5 0-7,12");
    double seconds = seconds(words[0]);
    BitSet named = LearnerRanges.parse(words[2], learners);
    named.stream().forEach(learner -> events.add(event(seconds, learner, words[1])));
  }

  private static ChurnEvent ofCells(List<String> cells, ChurnColumns columns, int learners) {
    if (cells.size() != FIELDS) {
      throw new IllegalArgumentException(
          "must be seconds,learner,event, was '" + String.join(",", cells) + "'");
    }
    return event(
        TextTable.number(cells.get(columns.time())) * columns.secondsPerUnit(),
        LearnerRanges.learner(cells.get(columns.learner()), learners),
        cells.get(columns.event()));
  }

  private static double seconds(String word) {
    Matcher time = TIME.matcher(word);
    Check.argument(time.matches(), "a time needs a unit, such as 40s or 500ms, was '%s'", word);
    double number = Double.parseDouble(time.group(1));
    return switch (time.group(2)) {
      case "ms" -> number / 1e3;
      case "m" -> number * 60;
      case "h" -> number * 3_600;
      default -> number;
    };
  }

  private static ChurnEvent event(double seconds, int learner, String typed) {
    String event = typed.toLowerCase(Locale.ROOT);
    if (event.startsWith(SPEED)) {
      return ChurnEvent.speed(seconds, learner, TextTable.number(event.substring(SPEED.length())));
    }
    return ChurnEvent.of(seconds, learner, kind(event));
  }

  private static ChurnEvent.Kind kind(String event) {
    return switch (event) {
      case "join" -> ChurnEvent.Kind.JOIN;
      case "leave" -> ChurnEvent.Kind.LEAVE;
      case "crash" -> ChurnEvent.Kind.CRASH;
      default ->
          throw new IllegalArgumentException(
              "event must be join, leave, crash or speed:FACTOR, was '" + event + "'");
    };
  }

  private static String reason(IllegalArgumentException cause) {
    return cause instanceof NumberFormatException
        ? "not a number (" + cause.getMessage() + ")"
        : cause.getMessage();
  }
}
