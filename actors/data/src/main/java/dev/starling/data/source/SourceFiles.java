package dev.starling.data.source;

import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.text.DataFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

  private SourceFiles() {}

  /** Returns the names of the inputs of a source that names files. */
  public static List<String> inputsOf(SourceSpec source) {
    return Stream.of(DATA, "validation", "test")
        .filter(input -> input.equals(DATA) || source.namesFile(input))
        .toList();
  }

  /**
   * Returns the files that loading an input reads on this machine, by relative names that begin
   * with the name of its file or folder.
   *
   * @throws dev.starling.data.DataException if the data do not exist
   */
  public static Map<String, Path> of(DataSource data, String input) {
    DataSource source = input.equals(DATA) ? data : new DataSource(data.spec().beside(input));
    int depth = depthOf(source.path());
    Map<String, Path> files = new TreeMap<>();
    // The marker decides whether a folder is one table.
    Stream.concat(
            source.kind() == SourceKind.IMAGES ? idxFiles(source.path()) : source.ownFiles(),
            Stream.of(source.path().resolve("_SUCCESS")))
        .filter(Files::isRegularFile)
        .forEach(file -> files.put(below(depth, file), file));
    return files;
  }

  /** Returns the size of the files of all inputs. */
  public static long bytesOf(DataSource source) {
    return inputsOf(source.name()).stream()
        .flatMap(input -> of(source, input).values().stream())
        .mapToLong(file -> file.toFile().length())
        .sum();
  }

  /**
   * Returns {@code spec} with one input in {@code folder}, which has the files under the names that
   * {@link #of} gives.
   */
  public static SourceSpec moved(SourceSpec spec, String input, Path folder) {
    return input.equals(DATA)
        ? spec.movedTo(copyOf(spec.path(), folder))
        : spec.with(input, copyOf(Path.of(spec.option(input)), folder).toString());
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
    while (depth < names.size() - 1 && !ClientFiles.isGlob(Path.of(names.get(depth)))) {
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
    return DataFile.list(folder).stream()
        .filter(file -> file.getFileName().toString().contains("-ubyte"));
  }
}
