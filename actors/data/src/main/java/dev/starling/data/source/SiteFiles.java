package dev.starling.data.source;

import dev.starling.change.Change;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.ReadingVersion;
import dev.starling.data.SourceSpec;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.table.JoinedTable;
import dev.starling.data.table.format.DeadFiles;
import dev.starling.data.table.format.LeafJson;
import dev.starling.data.table.format.PartFolder;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files of a data source that has one part per site. Stateless.
 *
 * <pre>
 * DIR/SITE.csv                          one table per site
 * DIR/SITE/train.csv, DIR/SITE/test.csv one subfolder per site; test.csv is optional
 * DIR/train/…, DIR/test/…               tables named by their sites, or LEAF's JSON files
 * FILE.json                             LEAF's JSON, with one site per user
 * a glob, such as DIR/clinic-*.csv      any of the above files or subfolders
 * </pre>
 */
final class SiteFiles {

  private static final String TRAIN = "train";
  private static final String TEST = "test";
  private static final Pattern GLOB = Pattern.compile("[*?\\[{]");
  private static final Pattern EXTENSION =
      Pattern.compile("(?i)\\.(csv|tsv|data|arff|json|jsonl|parquet|parq|pq)(\\.(gz|bz2|xz))?$");

  /**
   * A file with training or test rows.
   *
   * @param site ignored for LEAF's JSON, which names its users itself
   */
  record SiteFile(Path path, String site, boolean isTest) {}

  /** The readings of a folder of part files. */
  private enum Parts {
    TABLE,
    CLIENTS
  }

  private SiteFiles() {}

  /** Returns whether {@code path} is a folder that new runs read as one table by default. */
  static boolean hasParts(Path path) {
    if (!Files.isDirectory(path) || IdxFolder.isPresent(path) || IdxFolder.hasOnlyTestSet(path)) {
      return false;
    }
    PartFolder folder = PartFolder.of(path);
    return folder.isMarked() || (folder.isTable() && findTexts(path).isEmpty());
  }

  /** Returns whether {@code path} has files per site under the options of {@code source}. */
  static boolean isOfSites(Path path, SourceSpec source) {
    return followsParts(path, source)
        ? source.choice(DataSources.PARTS, Parts.TABLE) == Parts.CLIENTS
        : isOfSites(path);
  }

  /** Returns false also for parts that the reading version of a stored run takes for clients. */
  private static boolean followsParts(Path path, SourceSpec source) {
    return hasParts(path)
        && (ReadingVersion.of(source).has(Change.PART_FILES) || findTexts(path).isEmpty());
  }

  /** Returns the files on which the rows of {@code source} depend. */
  static Stream<Path> paths(SourceSpec source) {
    Path path = source.path();
    if (followsParts(path, source)) {
      return PartFolder.of(path).parts().stream().map(PartFolder.Part::path);
    }
    return isOfSites(path) ? of(path).stream().map(SiteFile::path) : Stream.of(path);
  }

  /** Makes a client of each key=value folder, or else of each part. */
  private static List<SiteFile> ofParts(Path path, JoinedTable table) {
    List<String> notes =
        new ArrayList<>(List.of("the part files are read as clients, not as one table"));
    List<PartFolder.Part> parts = PartFolder.of(path).checkedParts(notes);
    notes.forEach(table::note);
    return parts.stream().map(part -> new SiteFile(part.path(), clientOf(part), false)).toList();
  }

  private static String clientOf(PartFolder.Part part) {
    return part.partition().isEmpty()
        ? stem(part.path())
        : part.partition().entrySet().stream()
            .map(Map.Entry::toString)
            .collect(Collectors.joining("/"));
  }

  /** Returns whether {@code path} is a folder of tables, a glob with a match, or LEAF's JSON. */
  static boolean isOfSites(Path path) {
    if (Files.isDirectory(path)) {
      return !IdxFolder.isPresent(path) && !IdxFolder.hasOnlyTestSet(path) && !find(path).isEmpty();
    }
    return Files.exists(path) ? LeafJson.isLeaf(path) : isGlob(path) && !find(path).isEmpty();
  }

  private static boolean isGlob(Path path) {
    return GLOB.matcher(path.toString()).find();
  }

  /**
   * Returns the files, in the same order on every machine.
   *
   * @throws DataException if the files do not name their sites unambiguously
   */
  static List<SiteFile> of(Path path) {
    List<SiteFile> files = find(path);
    if (files.size() > 1 && files.stream().anyMatch(file -> file.site().equals(TEST))) {
      throw new DataException(
          "%s has one table per client, but one of them is called test; for a test set, use --data train.csv --test test.csv"
              .formatted(path));
    }
    Map<SiteFile, Path> seen = new HashMap<>();
    for (SiteFile file : files) {
      Path other = seen.put(new SiteFile(path, file.site(), file.isTest()), file.path());
      if (other != null) {
        throw new DataException(
            "%s and %s are both client '%s'; rename or remove one"
                .formatted(other, file.path(), file.site()));
      }
    }
    return files;
  }

  /** Parquet files beside text tables are often copies, and were never read as clients. */
  private static List<SiteFile> find(Path path) {
    List<SiteFile> texts = findTexts(path);
    return texts.isEmpty() ? find(path, SiteFiles::isTable) : texts;
  }

  private static List<SiteFile> findTexts(Path path) {
    return find(path, file -> isTable(file) && !ParquetFile.hasExtension(file));
  }

  private static List<SiteFile> find(Path path, Predicate<Path> isWanted) {
    if (Files.isRegularFile(path)) {
      return List.of(new SiteFile(path, stem(path), false));
    }
    List<Path> entries = Files.isDirectory(path) ? list(path, "*") : matches(path);
    List<Path> tables = entries.stream().filter(isWanted).toList();
    // Files of one name, as in the matches of */data.csv, are told apart by their folders.
    boolean isByFolder =
        tables.stream().map(Path::getParent).distinct().count() > 1
            && tables.stream().map(SiteFiles::stem).distinct().count() < tables.size();
    List<SiteFile> inFolders = new ArrayList<>();
    entries.stream()
        .filter(Files::isDirectory)
        .forEach(folder -> addFolder(folder, isWanted, inFolders));
    List<SiteFile> files = new ArrayList<>(inFolders);
    for (Path table : tables) {
      files.add(
          isByFolder
              ? new SiteFile(table, folderOf(table), stem(table).equals(TEST))
              : new SiteFile(table, stem(table), false));
    }
    return files;
  }

  private static void addFolder(Path folder, Predicate<Path> isWanted, List<SiteFile> files) {
    String name = folder.getFileName().toString();
    List<Path> tables = list(folder, "*").stream().filter(isWanted).toList();
    for (Path table : tables) {
      if (name.equals(TRAIN) || name.equals(TEST)) {
        files.add(new SiteFile(table, stem(table), name.equals(TEST)));
      } else if (stem(table).equals(TRAIN) || stem(table).equals(TEST)) {
        files.add(new SiteFile(table, name, stem(table).equals(TEST)));
      }
    }
  }

  /** Leaves out JSON other than LEAF's, such as the metadata of a data set. */
  private static boolean isTable(Path file) {
    Matcher extension = EXTENSION.matcher(file.getFileName().toString());
    return Files.isRegularFile(file)
        && extension.find()
        && (!extension.group(1).equalsIgnoreCase("json") || LeafJson.isLeaf(file));
  }

  private static String stem(Path file) {
    return EXTENSION.matcher(file.getFileName().toString()).replaceFirst("");
  }

  private static String folderOf(Path file) {
    return String.valueOf(file.toAbsolutePath().normalize().getParent().getFileName());
  }

  private static List<Path> matches(Path glob) {
    List<Path> found = List.of(glob.isAbsolute() ? glob.getRoot() : Path.of(""));
    for (Path segment : glob) {
      List<Path> next = new ArrayList<>();
      for (Path folder : found) {
        if (Files.exists(folder.resolve(segment))) {
          next.add(folder.resolve(segment));
        } else if (isGlob(segment) && Files.isDirectory(folder)) {
          next.addAll(list(folder, segment.toString()));
        }
      }
      found = next;
    }
    return found;
  }

  /** Lists the matching entries that are not hidden. */
  private static List<Path> list(Path folder, String glob) {
    List<Path> entries = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(folder, glob)) {
      stream.forEach(entries::add);
    } catch (PatternSyntaxException error) {
      throw new DataException(
          "'%s' is neither a file nor a valid glob: %s".formatted(glob, error.getDescription()),
          error);
    } catch (IOException error) {
      throw DataFile.unreadable(folder.toString(), error);
    }
    return entries.stream()
        .filter(entry -> !entry.getFileName().toString().startsWith("."))
        .sorted()
        .toList();
  }

  /** Reads and joins the files of {@code source}. */
  static JoinedTable join(SourceSpec source, DataSchema known) {
    JoinedTable table = new JoinedTable(source.path().toString(), source);
    boolean isParts = followsParts(source.path(), source);
    List<SiteFile> files = isParts ? ofParts(source.path(), table) : of(source.path());
    if (!isParts && find(source.path(), SiteFiles::isTable).size() > files.size()) {
      table.note(
          "the Parquet files beside the clients' text tables are not read; give all clients one format");
    }
    DeadFiles.check(
            source.path(), files.stream().map(SiteFile::path).toList(), ReadingVersion.of(source))
        .ifPresent(table::note);
    if (!isParts && PartFolder.of(source.path()).isTable()) {
      table.note(
          "the files are read as clients; if they are the parts of one table, add an empty file _SUCCESS to the folder");
    }
    List<SiteFile> tables = files.stream().filter(file -> !LeafJson.isLeaf(file.path())).toList();
    List<TableInput> inputs =
        tables.stream().map(file -> FileSamples.input(file.path(), source, null)).toList();
    List<TableFormat> formats = table.formatsOf(inputs, known);
    int next = 0;
    for (SiteFile file : files) {
      if (next == tables.size() || !tables.get(next).equals(file)) {
        table.addLeaf(file.path(), file.isTest());
      } else {
        table.addTable(
            file.path(), inputs.get(next), formats.get(next), file.site(), file.isTest());
        next++;
      }
    }
    return table;
  }
}
