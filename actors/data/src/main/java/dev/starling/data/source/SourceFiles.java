package dev.starling.data.source;

import dev.starling.data.SourceSpec;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Lists the files of a data source, and points the source to copies of them. A source has up to
 * three inputs: its data, a validation set and a test set. Each is a file, a folder or a glob.
 * Stateless.
 */
public final class SourceFiles {
  private static final String DATA = "data";
  private static final Pattern GLOB = Pattern.compile("[*?\\[{]");

  private SourceFiles() {}

  /** Returns false for built-in and synthetic data. */
  public static boolean areNamedBy(String spec) {
    SourceSpec source = SourceSpec.parse(spec);
    return !DataSources.isNamed(source)
        || DataSources.isFile(source)
        || source.kind().equals("idx");
  }

  /** Returns the names of the inputs of a source that names files. */
  public static List<String> inputsOf(String spec) {
    SourceSpec source = SourceSpec.parse(spec);
    return Stream.of(DATA, "validation", "test")
        .filter(input -> input.equals(DATA) || !source.option(input).isEmpty())
        .toList();
  }

  /**
   * Returns the files that loading an input reads on this machine, by relative names that begin
   * with the name of its file or folder.
   *
   * @param folder fallback directory for files that are not at the path in {@code spec}; null for
   *     none
   * @throws DataException if the data do not exist
   */
  public static Map<String, Path> of(String spec, String input, Path folder) {
    SourceSpec data = DataSources.located(SourceSpec.parse(spec), folder);
    SourceSpec source = input.equals(DATA) ? data : data.beside(input);
    int depth = depthOf(source.path());
    Map<String, Path> files = new TreeMap<>();
    // The marker decides whether a folder is one table.
    Stream.concat(
            source.kind().equals("idx") ? idxFiles(source.path()) : SiteFiles.paths(source),
            Stream.of(source.path().resolve("_SUCCESS")))
        .filter(Files::isRegularFile)
        .forEach(file -> files.put(below(depth, file), file));
    return files;
  }

  /** Returns the size of the files of all inputs. */
  public static long bytesOf(String spec) {
    return inputsOf(spec).stream()
        .flatMap(input -> of(spec, input, null).values().stream())
        .mapToLong(file -> file.toFile().length())
        .sum();
  }

  /**
   * Returns {@code spec} with one input in {@code folder}, which has the files under the names that
   * {@link #of} gives.
   */
  public static String moved(String spec, String input, Path folder) {
    SourceSpec source = SourceSpec.parse(spec);
    if (!input.equals(DATA)) {
      String copy = SourceSpec.encoded(copyOf(Path.of(source.option(input)), folder).toString());
      return spec.replaceFirst("(?<=[?&]" + input + "=)[^&]*", Matcher.quoteReplacement(copy));
    }
    String options = source.options().isEmpty() ? "" : spec.substring(spec.lastIndexOf('?'));
    return DataSources.isNamed(source)
        ? source.kind() + ":" + copyOf(source.path(), folder) + options
        : copyOf(source.place(), folder) + options;
  }

  private static Path copyOf(Path path, Path folder) {
    return folder.resolve(below(depthOf(path), path));
  }

  /**
   * Counts the names before the first pattern in a path, or else before its last name. Ignores the
   * working directory, which differs between machines.
   */
  private static int depthOf(Path path) {
    List<String> names = namesOf(path);
    int depth = names.lastIndexOf("..") + 1;
    while (depth < names.size() - 1 && !GLOB.matcher(names.get(depth)).find()) {
      depth++;
    }
    return depth;
  }

  private static String below(int depth, Path path) {
    return namesOf(path).stream().skip(depth).collect(Collectors.joining("/"));
  }

  private static List<String> namesOf(Path path) {
    return StreamSupport.stream(path.normalize().spliterator(), false).map(Path::toString).toList();
  }

  private static Stream<Path> idxFiles(Path folder) {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(file -> file.getFileName().toString().contains("-ubyte"))
          .toList()
          .stream();
    } catch (IOException error) {
      throw DataFile.unreadable(folder.toString(), error);
    }
  }
}
