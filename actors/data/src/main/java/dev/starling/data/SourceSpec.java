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
import java.util.Set;

/**
 * A parsed data source name: {@code kind:argument?option=value&option=value}.
 *
 * <p>A question mark starts the options only if an equals sign follows it, so that a file name may
 * contain one.
 */
public record SourceSpec(String text, String kind, String argument, Map<String, String> options) {

  public static SourceSpec parse(String text) {
    int question = text.lastIndexOf('?');
    boolean hasOptions = question >= 0 && text.indexOf('=', question) >= 0;
    String place = hasOptions ? text.substring(0, question) : text;
    String options = hasOptions ? text.substring(question + 1) : "";
    int colon = place.indexOf(':');
    Map<String, String> parsed = parseOptions(text, options);
    return colon < 0
        ? new SourceSpec(text, place, "", parsed)
        : new SourceSpec(text, place.substring(0, colon), place.substring(colon + 1), parsed);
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
    // A stand-in for the question mark keeps the separator before a glob such as sites/?.csv.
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
  public static String encoded(String value) {
    return value.replace("%", "%25").replace("&", "%26");
  }

  /** Returns the value of an option; "" if it is absent. */
  public String option(String name) {
    return options.getOrDefault(name, "");
  }

  /** Returns a copy with an option set. */
  public SourceSpec with(String option, String value) {
    Map<String, String> changed = new LinkedHashMap<>(options);
    changed.put(option, value);
    return new SourceSpec(text, kind, argument, changed);
  }

  /** Returns a copy whose option {@code without} also lists {@code column}, unless that is "". */
  public SourceSpec excluding(String column) {
    return column.isEmpty()
        ? this
        : with("without", options.getOrDefault("without", "") + "," + column);
  }

  /** Rejects any option that is not in {@code known}. */
  public void requireOptionsAmong(Set<String> known) {
    for (String option : options.keySet()) {
      if (known.isEmpty()) {
        throw new DataException("data '" + text + "': " + kind + " takes no options");
      }
      if (!known.contains(option)) {
        throw new DataException(
            "data '%s': unknown option '%s'%s; known: %s"
                .formatted(
                    text, option, NearestName.question(option, known), String.join(", ", known)));
      }
    }
  }

  /** Returns all text before the options as a path, for a name without a kind prefix. */
  public Path place() {
    return home(argument.isEmpty() ? kind : kind + ":" + argument);
  }

  /**
   * Resolves this name as a file without a kind prefix.
   *
   * @param folder fallback directory, searched if the path does not exist; null for none
   * @return null if there is no such file
   */
  public SourceSpec asFile(Path folder) {
    Path named = place();
    Path there =
        folder == null || named.getFileName() == null ? named : folder.resolve(named.getFileName());
    Path found = Files.exists(named) ? named : there;
    return Files.exists(found) ? new SourceSpec(text, "", found.toString(), options) : null;
  }

  /**
   * Returns the file named by an option, with this source's read options; null if the option is
   * absent.
   *
   * <p>The file is looked up at the given path first, then in this file's directory.
   */
  public SourceSpec beside(String option) {
    String name = options.getOrDefault(option, "");
    if (name.isEmpty()) {
      return null;
    }
    Path named = home(name);
    Path beside = path().resolveSibling(named.getFileName());
    Map<String, String> others = new LinkedHashMap<>(options);
    others.keySet().removeAll(List.of("validation", "test", "sample-weights"));
    return new SourceSpec(text, kind, (Files.exists(named) ? named : beside).toString(), others);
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
    if (argument.isEmpty()) {
      throw new DataException("data '" + text + "' names no file or folder after '" + kind + ":'");
    }
    return home(argument);
  }

  /**
   * Resolves the source on this machine: at the given path, or else by file name in {@code folder}.
   *
   * @throws DataException if the data are in neither place
   */
  public SourceSpec in(Path folder) {
    Path named = path();
    Path last = named.getFileName();
    if (Files.exists(named) || last == null) {
      return this;
    }
    Path there = folder.resolve(last);
    if (!Files.exists(there)) {
      throw ShareableText.attach(
          new DataException(
              "data '" + text + "': neither " + named + " nor " + there + " exists here"),
          "the file is neither at that path nor in the node's --data folder: copy it to one of them, or submit with --send-data");
    }
    return new SourceSpec(text, kind, there.toString(), options);
  }

  /** Returns the option's comma-separated values; empty if the option is absent. */
  public List<String> list(String option) {
    return Arrays.stream(options.getOrDefault(option, "").split(","))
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
    throw new DataException(
        "data '%s': %s must be one of %s, was '%s'"
            .formatted(text, option, String.join(", ", known), value));
  }

  /**
   * Parses the option as an integer of at least {@code least}; returns {@code absent} if it is not
   * given.
   */
  public int whole(String option, int absent, int least) {
    double value = number(option, absent, least);
    if (value != (int) value) {
      throw new DataException(
          "data '" + text + "': " + option + " must be an integer of at least " + least);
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
    throw new DataException(
        "data '%s': %s must be finite and at least %s, was %s"
            .formatted(text, option, least, value));
  }
}
