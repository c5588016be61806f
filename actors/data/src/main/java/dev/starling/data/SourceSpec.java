package dev.starling.data;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A data source and its options. It is parsed once from what the user typed, {@code
 * kind:argument?option=value&option=value}, and then travels as this value, also between nodes.
 *
 * @param text the name for people and for {@code summary.json}, which is never parsed. A copy that
 *     is made for internal use keeps the text of its original.
 */
public record SourceSpec(String text, SourceKind kind, String argument, List<Option> options) {
  /** The option of a table of which each node holds only some rows. */
  public static final String SHARDED = "sharded";

  /** The option that the model {@code tabular} adds. */
  public static final String EMBED = "embed";

  /** The value of the option {@code validation} that holds out no validation set. */
  public static final String NO_VALIDATION = "none";

  private static final Set<String> COLUMN_LISTS = Set.of("without", "keep", "categorical");

  /** Only the last question mark before {@code name=} starts the options. */
  private static final Pattern WITH_OPTIONS = Pattern.compile("(?s)(.*)\\?([\\w-]+=.*)");

  /**
   * @param values the items of a {@link ColumnList}, or the one value of any other option
   */
  public record Option(String name, List<String> values) {
    static Option parse(String name, String typed) {
      return new Option(
          name, COLUMN_LISTS.contains(name) ? ColumnList.parse(typed) : List.of(typed));
    }
  }

  /** Parses what a user typed. The whole name of an existing file has no options. */
  public static SourceSpec parse(String text) {
    Matcher parts = WITH_OPTIONS.matcher(text);
    boolean hasOptions =
        parts.matches() && !new File(text.substring(SourceKind.of(text).prefix.length())).exists();
    String place = hasOptions ? parts.group(1) : text;
    SourceKind kind = SourceKind.of(place);
    String rest = place.substring(kind.prefix.length());
    String argument = kind.namesFiles() ? rest : rest.replaceFirst("^:", "");
    if (kind == SourceKind.PATH) {
      // In "t.csv:", as in "digits:", the first colon begins an empty argument.
      argument = argument.replaceFirst("^([^:]*):$", "$1");
    }
    SourceSpec source = new SourceSpec(text, kind, argument, List.of());
    for (String option : hasOptions ? parts.group(2).split("&") : new String[0]) {
      int equals = option.indexOf('=');
      if (equals <= 0) {
        throw source.refused(
            "'%s' is not an option; the syntax is ?name=value&name=value".formatted(option));
      }
      String value = option.substring(equals + 1).replace("%26", "&").replace("%25", "%");
      source = source.with(option.substring(0, equals), value);
    }
    return source;
  }

  /** Returns the source of one file, which error messages call by its path. */
  public static SourceSpec of(SourceKind kind, Path file) {
    return new SourceSpec(file.toString(), kind, file.toString(), List.of());
  }

  /**
   * Returns the source of one file, with those of this source's options whose names pass a test.
   */
  public SourceSpec ofFile(SourceKind fileKind, Path file, Predicate<String> isKept) {
    return new SourceSpec(file.toString(), fileKind, file.toString(), options(isKept));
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

  private Optional<Option> find(String name) {
    return options.stream().filter(option -> option.name.equals(name)).findFirst();
  }

  /** Returns the value of an option; "" if it is absent. */
  public String option(String name) {
    return option(name, "");
  }

  public String option(String name, String absent) {
    return find(name).map(option -> String.join(",", option.values)).orElse(absent);
  }

  /** Returns the items of an option that is a {@link ColumnList}; empty if it is absent. */
  public List<String> list(String option) {
    return find(option).map(Option::values).orElse(List.of());
  }

  public boolean has(String option) {
    return find(option).isPresent();
  }

  private List<Option> options(Predicate<String> isKept) {
    return options.stream().filter(option -> isKept.test(option.name)).toList();
  }

  /** Returns a copy with an option set to what a user would type for it. */
  public SourceSpec with(String option, String value) {
    return with(Option.parse(option, value));
  }

  private SourceSpec with(Option option) {
    List<Option> changed = new ArrayList<>(options(name -> !name.equals(option.name)));
    changed.add(option);
    return new SourceSpec(text, kind, argument, List.copyOf(changed));
  }

  /** Returns a copy whose option {@code without} also lists {@code column}, unless that is "". */
  public SourceSpec excluding(String column) {
    List<String> columns = Stream.concat(list("without").stream(), Stream.of(column)).toList();
    return column.isEmpty() ? this : with(new Option("without", columns));
  }

  /** Returns the error about this source; {@code reason} says what is wrong and what is right. */
  public DataException refused(String reason) {
    return new DataException("data '" + text + "': " + reason);
  }

  /** Returns false if the rows of the validation set are trained on instead. */
  public boolean validates() {
    return !option("validation").equals(NO_VALIDATION);
  }

  /** Returns whether an option, such as {@code validation} or {@code test}, names a file. */
  public boolean namesFile(String option) {
    return !option(option).isEmpty() && (validates() || !option.equals("validation"));
  }

  /** Rejects any option that is not in {@code known}, other than {@code validation=none}. */
  public void requireOptionsAmong(Set<String> known) {
    for (String option : options.stream().map(Option::name).toList()) {
      if (!known.contains(option) && (validates() || !option.equals("validation"))) {
        throw refused(
            "unknown option '%s'%s; known: %s"
                .formatted(option, NearestName.question(option, known), String.join(", ", known)));
      }
    }
  }

  /** Like {@link #with}, and the text shows the option too. */
  public SourceSpec appending(String option, String value) {
    String shown = option + '=' + value.replace("%", "%25").replace("&", "%26");
    return new SourceSpec(
        text + (options.isEmpty() ? '?' : '&') + shown,
        kind,
        argument,
        with(option, value).options);
  }

  /** Returns this source of files at another path, which its text shows too. */
  public SourceSpec movedTo(Path path) {
    int end = text.indexOf('?', kind.prefix.length() + argument.length());
    String shownOptions = end < 0 ? "" : text.substring(end);
    return new SourceSpec(kind.prefix + path + shownOptions, kind, path.toString(), options);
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
    if (!namesFile(option)) {
      return null;
    }
    Path named = pathOfUser(option(option));
    Path file = Files.exists(named) ? named : path().resolveSibling(named.getFileName());
    List<String> own = List.of("validation", "test", "sample-weights");
    return new SourceSpec(text, kind, file.toString(), options(name -> !own.contains(name)));
  }

  /** Returns the validation set, the test set and the schema, as far as the options name them. */
  public Stream<SourceSpec> otherFiles() {
    return Stream.of("validation", "test", "schema").map(this::beside).filter(Objects::nonNull);
  }

  /** Returns a path as a user types it, where a leading "~/" is the home directory. */
  public static Path pathOfUser(String path) {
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
    return pathOfUser(argument);
  }

  /**
   * Parses the option as an enum constant, ignoring case; returns {@code absent} if it is not
   * given.
   */
  public <E extends Enum<E>> E choice(String option, E absent) {
    String value = option(option, null);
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
    String value = option(option, null);
    if (value == null) {
      return absent;
    }
    try {
      double parsed = Double.parseDouble(value);
      if (parsed >= least && parsed < Double.POSITIVE_INFINITY) {
        return parsed;
      }
    } catch (NumberFormatException e) {
      throw refused(option + " must be a number, was '" + value + "'");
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
