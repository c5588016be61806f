package dev.starling.data;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/**
 * A parsed data source name: {@code kind:argument?option=value&option=value}.
 *
 * <p>A question mark starts the options only if an equals sign follows it, so that a file name may
 * contain one.
 *
 * @param text the name as written, for error messages. Configurations and messages between nodes
 *     carry only this text, so they must not be given a copy that keeps the text of its original,
 *     as that of {@link #with} does.
 */
public record SourceSpec(
    String text, SourceKind kind, String argument, Map<String, String> options) {
  /** The option of a table of which each node holds only some rows. */
  public static final String SHARDED = "sharded";

  /** The option that the model {@code tabular} adds. */
  public static final String EMBED = "embed";

  public static SourceSpec parse(String text) {
    int question = text.lastIndexOf('?');
    boolean hasOptions = question >= 0 && text.indexOf('=', question) >= 0;
    String place = hasOptions ? text.substring(0, question) : text;
    String options = hasOptions ? text.substring(question + 1) : "";
    SourceKind kind = SourceKind.of(place);
    String rest = place.substring(kind.prefix.length());
    String argument = kind.namesFiles() ? rest : rest.replaceFirst("^:", "");
    if (kind == SourceKind.PATH) {
      // In "t.csv:", as in "digits:", the first colon begins an empty argument.
      argument = argument.replaceFirst("^([^:]*):$", "$1");
    }
    return new SourceSpec(text, kind, argument, parseOptions(text, options));
  }

  /** Returns the source of one file, which error messages call by its path. */
  public static SourceSpec of(SourceKind kind, Path file, Map<String, String> options) {
    return new SourceSpec(file.toString(), kind, file.toString(), options);
  }

  /** Returns the text with an absolute path, if it has one, for use in any working directory. */
  public String absolute() {
    String path = text.substring(kind.prefix.length());
    return !kind.namesFiles() || path.startsWith("~/") || path.isEmpty()
        ? text
        : kind.prefix + absolute(path);
  }

  /**
   * Resolves a path against the working directory, and keeps any {@code ?options} after it. The
   * options stay out of the {@link Path}, because Windows allows no question mark there.
   */
  public static String absolute(String pathAndOptions) {
    int question = pathAndOptions.indexOf('?');
    if (question < 0) {
      return Path.of("").toAbsolutePath().resolve(pathOf(pathAndOptions)).toString();
    }
    // A stand-in for the question mark keeps the separator before a glob such as clients/?.csv.
    String start = absolute(pathAndOptions.substring(0, question) + "_");
    return start.substring(0, start.length() - 1) + pathAndOptions.substring(question);
  }

  private static Map<String, String> parseOptions(String text, String options) {
    Map<String, String> parsed = new LinkedHashMap<>();
    int start = 0;
    while (start < options.length()) {
      int ampersand = options.indexOf('&', start);
      int end = ampersand < 0 ? options.length() : ampersand;
      int equals = options.indexOf('=', start);
      if (equals <= start || equals > end) {
        throw new DataException(
            "data '%s': '%s' is not an option; the syntax is ?name=value&name=value"
                .formatted(text, options.substring(start, end)));
      }
      parsed.put(options.substring(start, equals), decoded(options.substring(equals + 1, end)));
      start = end + 1;
    }
    return parsed;
  }

  /** Reverses {@link #encoded}: %26 is a literal ampersand rather than an option separator. */
  private static String decoded(String value) {
    return value.replace("%26", "&").replace("%25", "%");
  }

  /** Percent-encodes {@code value} for use as an option value. */
  private static String encoded(String value) {
    return value.replace("%", "%25").replace("&", "%26");
  }

  /** Returns the value of an option; "" if it is absent. */
  public String option(String name) {
    return options.getOrDefault(name, "");
  }

  public boolean has(String option) {
    return options.containsKey(option);
  }

  /** Returns the options whose names pass a test. */
  public Map<String, String> options(Predicate<String> isKept) {
    Map<String, String> kept = new LinkedHashMap<>(options);
    kept.keySet().removeIf(isKept.negate());
    return kept;
  }

  /** Returns a copy with an option set. */
  public SourceSpec with(String option, String value) {
    Map<String, String> changed = new LinkedHashMap<>(options);
    changed.put(option, value);
    return new SourceSpec(text, kind, argument, changed);
  }

  /** Returns a copy whose option {@code without} also lists {@code column}, unless that is "". */
  public SourceSpec excluding(String column) {
    return column.isEmpty() ? this : with("without", option("without") + "," + column);
  }

  /** Returns the error about this source; {@code reason} says what is wrong and what is right. */
  public DataException refused(String reason) {
    return new DataException("data '" + text + "': " + reason);
  }

  /** Rejects the argument and the options of a built-in data set. */
  public void requireBare() {
    if (!argument.isEmpty() || !options.isEmpty()) {
      throw refused(kind.prefix + " takes no " + (argument.isEmpty() ? "options" : "argument"));
    }
  }

  /** Rejects any option that is not in {@code known}. */
  public void requireOptionsAmong(Set<String> known) {
    for (String option : options.keySet()) {

      if (!known.contains(option)) {
        throw refused(
            "unknown option '%s'%s; known: %s"
                .formatted(option, NearestName.question(option, known), String.join(", ", known)));
      }
    }
  }

  /** Returns this source with an option appended to its text. */
  public SourceSpec appending(String option, String value) {
    return parse(text + (options.isEmpty() ? '?' : '&') + option + '=' + encoded(value));
  }

  /** Returns this source with another value in its text for an option that it has. */
  public SourceSpec replacing(String option, String value) {
    return parse(
        text.replaceFirst(
            "(?<=[?&]" + option + "=)[^&]*", Matcher.quoteReplacement(encoded(value))));
  }

  /** Returns this source with another path in its text. */
  public SourceSpec movedTo(Path path) {
    return parse(
        kind.prefix + path + (options.isEmpty() ? "" : text.substring(text.lastIndexOf('?'))));
  }

  /** Returns whether both sources name the same data, ignoring their options. */
  public boolean namesSameData(SourceSpec other) {
    return (kind.namesFiles() && other.kind.namesFiles())
        ? path().toAbsolutePath().normalize().equals(other.path().toAbsolutePath().normalize())
        : kind == other.kind && argument.equals(other.argument);
  }

  /**
   * Returns the file named by an option, with this source's read options; null if the option is
   * absent.
   *
   * <p>The file is looked up at the given path first, then in this file's directory.
   */
  public SourceSpec beside(String option) {
    if (option(option).isEmpty()) {
      return null;
    }
    Path named = home(option(option));
    Path file = Files.exists(named) ? named : path().resolveSibling(named.getFileName());
    List<String> own = List.of("validation", "test", "sample-weights");
    return new SourceSpec(text, kind, file.toString(), options(name -> !own.contains(name)));
  }

  /** Returns the validation set, the test set and the schema, as far as the options name them. */
  public Stream<SourceSpec> otherFiles() {
    return Stream.of("validation", "test", "schema").map(this::beside).filter(Objects::nonNull);
  }

  private static Path home(String path) {
    return path.startsWith("~/")
        ? pathOf(System.getProperty("user.home") + path.substring(1))
        : pathOf(path);
  }

  private static Path pathOf(String path) {
    try {
      return Path.of(path);
    } catch (InvalidPathException invalid) {
      boolean isGlob = path.contains("*") || path.contains("?");
      throw new DataException(
          "data '%s' is not a valid path on this system: %s"
              .formatted(
                  path, isGlob ? "name the folder instead of a pattern" : invalid.getReason()),
          invalid);
    }
  }

  /** Returns the argument as a path; a leading "~/" expands to the user's home directory. */
  public Path path() {
    if (argument.isEmpty() && kind != SourceKind.PATH) {
      throw new DataException(
          "data '" + text + "' names no file or folder after '" + kind.prefix + "'");
    }
    return home(argument);
  }

  /** Returns the option's comma-separated values; empty if the option is absent. */
  public List<String> list(String option) {
    return Arrays.stream(option(option).split(","))
        .map(String::strip)
        .filter(name -> !name.isEmpty())
        .toList();
  }

  /**
   * Parses the option as an enum constant, ignoring case; returns {@code absent} if it is not
   * given.
   */
  public <E extends Enum<E>> E choice(String option, E absent) {
    String value = options.get(option);
    if (value == null) {
      return absent;
    }
    List<String> known = new ArrayList<>();
    for (E constant : absent.getDeclaringClass().getEnumConstants()) {
      String name = constant.name().toLowerCase(Locale.ROOT);
      if (name.equals(value.toLowerCase(Locale.ROOT))) {
        return constant;
      }
      known.add(name);
    }
    throw refused(option + " must be one of " + String.join(", ", known) + ", was '" + value + "'");
  }

  /**
   * Parses the option as an integer of at least {@code least}; returns {@code absent} if it is not
   * given.
   */
  public int whole(String option, int absent, int least) {
    double value = number(option, absent, least);
    if (value != (int) value) {
      throw refused(option + " must be an integer of at least " + least);
    }
    return (int) value;
  }

  /**
   * Parses the option as a finite number of at least {@code least}; returns {@code absent} if it is
   * not given.
   */
  public double number(String option, double absent, double least) {
    String value = options.get(option);
    if (value == null) {
      return absent;
    }
    try {
      double parsed = Double.parseDouble(value);
      if (parsed >= least && parsed < Double.POSITIVE_INFINITY) {
        return parsed;
      }
    } catch (NumberFormatException e) {
      throw new DataException(
          "data '" + text + "': " + option + " must be a number, was '" + value + "'", e);
    }
    throw refused("%s must be finite and at least %s, was %s".formatted(option, least, value));
  }

  /** Returns the text of a source for people: without the option {@link #EMBED}. */
  public static String displayName(String text) {
    return text.replaceFirst("(?<=[?&])embed=yes&|[?&]embed=yes$", "");
  }

  @Override
  public String toString() {
    return text;
  }
}
