package dev.starling.ops;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A page of the manual, in Markdown.
 *
 * @param file relative to the directory in which tests run
 * @param text of the page
 */
record ManualPage(Path file, String text) {
  private static final Pattern BLOCK =
      Pattern.compile("^( *)```(\\w*)\\n(.*?)^ *```$", Pattern.MULTILINE | Pattern.DOTALL);
  private static final Pattern SPAN = Pattern.compile("`([^`\\n]+)`");
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("^#+ +(.+)$", Pattern.MULTILINE);

  /** README, changelog, the pages on benchmarks and experiments, and all that lies under docs. */
  static List<ManualPage> all() {
    try (Stream<Path> docs = Files.list(Path.of("../docs"))) {
      return Stream.concat(
              Stream.of(
                  Path.of("../README.md"),
                  Path.of("../CHANGELOG.md"),
                  Path.of("bench/README.md"),
                  Path.of("../sim/experiments/README.md")),
              docs.filter(file -> file.toString().endsWith(".md")).sorted())
          .map(ManualPage::read)
          .toList();
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
  }

  /** A page under docs. */
  static ManualPage named(String name) {
    return read(Path.of("../docs", name + ".md"));
  }

  static ManualPage read(Path file) {
    try {
      return new ManualPage(file, Files.readString(file));
    } catch (IOException fault) {
      throw new UncheckedIOException(fault);
    }
  }

  /** Returns the text from this second-level heading to the next. */
  ManualPage section(String heading) {
    int start = text.indexOf("\n## " + heading + "\n");
    if (start < 0) {
      throw new IllegalArgumentException(file + " has no section '" + heading + "'");
    }
    int end = text.indexOf("\n## ", start + 1);
    return new ManualPage(file, text.substring(start, end < 0 ? text.length() : end));
  }

  /** Returns the code blocks in this language; "" selects those without a language. */
  List<String> blocks(String language) {
    return BLOCK
        .matcher(text)
        .results()
        .filter(block -> block.group(2).equals(language))
        .map(block -> block.group(3).replaceAll("(?m)^" + block.group(1), ""))
        .toList();
  }

  /** Returns the arguments of each {@code starling} command, split as the shell would. */
  List<List<String>> commands() {
    List<List<String>> commands = new ArrayList<>();
    for (String block : blocks("")) {
      for (String line : block.replaceAll("\\\\\\n *", "").lines().toList()) {
        ShellLine.afterStarling(line).ifPresent(commands::add);
      }
    }
    return commands;
  }

  /** Code within a sentence or a table. */
  List<String> spans() {
    return groups(SPAN, prose());
  }

  List<String> links() {
    return groups(LINK, prose());
  }

  /** Names by which links can point into the page. */
  Set<String> anchors() {
    return groups(HEADING, prose()).stream()
        .map(heading -> heading.toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
        .collect(Collectors.toSet());
  }

  /** Tests are named after it. */
  @Override
  public String toString() {
    return file.getFileName().toString();
  }

  private String prose() {
    return BLOCK.matcher(text).replaceAll("");
  }

  private static List<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map((MatchResult found) -> found.group(1)).toList();
  }
}
