package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.table.JoinedTable;
import dev.starling.data.table.format.DeadFiles;
import dev.starling.data.table.format.LeafJson;
import dev.starling.data.table.format.Note;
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

/**
 * Finds the files of a data source that has one part per client. Stateless.
 *
 * <pre>
 * DIR/CLIENT.csv                          one table per client
 * DIR/CLIENT/train.csv, DIR/CLIENT/test.csv one subfolder per client; test.csv is optional
 * DIR/train/…, DIR/test/…               tables named by their clients, or LEAF's JSON files
 * FILE.json                             LEAF's JSON, with one client per user
 * a glob, such as DIR/clinic-*.csv      any of the above files or subfolders
 * </pre>
 */
final class ClientFiles {

  private static final String TRAIN = "train";
  private static final String TEST = "test";
  private static final Pattern GLOB = Pattern.compile("[*?\\[{]");
  private static final Pattern EXTENSION =
      Pattern.compile("(?i)\\.(csv|tsv|data|arff|json|jsonl|parquet|parq|pq)(\\.(gz|bz2|xz))?$");

  /**
   * A file with training or test rows.
   *
   * @param client ignored for LEAF's JSON, which names its users itself
   */
  record ClientFile(Path path, String client, boolean isTest) {}

  private ClientFiles() {}

  /** Returns whether {@code path} is a folder that new runs read as one table by default. */
  static boolean hasParts(Path path) {
    if (!Files.isDirectory(path) || IdxFolder.isPresent(path) || IdxFolder.hasOnlyTestSet(path)) {
      return false;
    }
    PartFolder folder = PartFolder.of(path);
    return folder.isMarked() || (folder.isTable() && !hasTexts(path));
  }

  /** Returns whether {@code path} has tables of clients that are not Parquet. */
  static boolean hasTexts(Path path) {
    return !findTexts(path).isEmpty();
  }

  /** Makes a client of each key=value folder, or else of each part. */
  private static List<ClientFile> ofParts(Path path, JoinedTable table) {
    List<Note> notes =
        new ArrayList<>(List.of(Note.of("the part files are read as clients, not as one table")));
    List<PartFolder.Part> parts = PartFolder.of(path).checkedParts(notes);
    notes.forEach(table::note);
    return parts.stream().map(part -> new ClientFile(part.path(), clientOf(part), false)).toList();
  }

  private static String clientOf(PartFolder.Part part) {
    return part.partition().isEmpty()
        ? stem(part.path())
        : part.partition().entrySet().stream()
            .map(Map.Entry::toString)
            .collect(Collectors.joining("/"));
  }

  /** Returns whether {@code path} is a folder of tables, a glob with a match, or LEAF's JSON. */
  static boolean areAt(Path path) {
    if (Files.isDirectory(path)) {
      return !IdxFolder.isPresent(path) && !IdxFolder.hasOnlyTestSet(path) && !find(path).isEmpty();
    }
    return Files.exists(path) ? LeafJson.isLeaf(path) : isGlob(path) && !find(path).isEmpty();
  }

  static boolean isGlob(Path path) {
    return GLOB.matcher(path.toString()).find();
  }

  /**
   * Returns the files, in the same order on every machine.
   *
   * @throws DataException if the files do not name their clients unambiguously
   */
  static List<ClientFile> of(Path path) {
    List<ClientFile> files = find(path);
    if (files.size() > 1 && files.stream().anyMatch(file -> file.client().equals(TEST))) {
      throw new DataException(
          "%s has one table per client, but one of them is called test; for a test set, use --data train.csv --test test.csv"
              .formatted(path));
    }
    Map<ClientFile, Path> seen = new HashMap<>();
    for (ClientFile file : files) {
      Path other = seen.put(new ClientFile(path, file.client(), file.isTest()), file.path());
      if (other != null) {
        throw new DataException(
            "%s and %s are both client '%s'; rename or remove one"
                .formatted(other, file.path(), file.client()));
      }
    }
    return files;
  }

  /** Parquet files beside text tables are often copies, and were never read as clients. */
  private static List<ClientFile> find(Path path) {
    List<ClientFile> texts = findTexts(path);
    return texts.isEmpty() ? find(path, ClientFiles::isTable) : texts;
  }

  private static List<ClientFile> findTexts(Path path) {
    return find(path, file -> isTable(file) && !ParquetFile.hasExtension(file));
  }

  private static List<ClientFile> find(Path path, Predicate<Path> isWanted) {
    if (Files.isRegularFile(path)) {
      return List.of(new ClientFile(path, stem(path), false));
    }
    List<Path> entries = Files.isDirectory(path) ? list(path, "*") : matches(path);
    List<Path> tables = entries.stream().filter(isWanted).toList();
    // Files of one name, as in the matches of */data.csv, are told apart by their folders.
    boolean isByFolder =
        tables.stream().map(Path::getParent).distinct().count() > 1
            && tables.stream().map(ClientFiles::stem).distinct().count() < tables.size();
    List<ClientFile> inFolders = new ArrayList<>();
    entries.stream()
        .filter(Files::isDirectory)
        .forEach(folder -> addFolder(folder, isWanted, inFolders));
    List<ClientFile> files = new ArrayList<>(inFolders);
    for (Path table : tables) {
      files.add(
          isByFolder
              ? new ClientFile(table, folderOf(table), stem(table).equals(TEST))
              : new ClientFile(table, stem(table), false));
    }
    return List.copyOf(files);
  }

  private static void addFolder(Path folder, Predicate<Path> isWanted, List<ClientFile> files) {
    String name = folder.getFileName().toString();
    List<Path> tables = list(folder, "*").stream().filter(isWanted).toList();
    for (Path table : tables) {
      if (name.equals(TRAIN) || name.equals(TEST)) {
        files.add(new ClientFile(table, stem(table), name.equals(TEST)));
      } else if (stem(table).equals(TRAIN) || stem(table).equals(TEST)) {
        files.add(new ClientFile(table, name, stem(table).equals(TEST)));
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

  static JoinedTable join(DataSource data, DataSchema known) {
    SourceSpec source = data.spec();
    JoinedTable table = new JoinedTable(source.path().toString(), source);
    boolean isParts = data.followsParts();
    List<ClientFile> files = isParts ? ofParts(source.path(), table) : of(source.path());
    if (!isParts && find(source.path(), ClientFiles::isTable).size() > files.size()) {
      table.note(
          Note.of(
              "the Parquet files beside the clients' text tables are not read; give all clients one format"));
    }
    DeadFiles.check(
            source.path(), files.stream().map(ClientFile::path).toList(), ReadingVersion.of(source))
        .ifPresent(table::note);
    if (!isParts && PartFolder.of(source.path()).isTable()) {
      table.note(
          Note.of(
              "the files are read as clients; if they are the parts of one table, add an empty file _SUCCESS to the folder"));
    }
    List<ClientFile> tables = files.stream().filter(file -> !LeafJson.isLeaf(file.path())).toList();
    List<TableInput> inputs =
        tables.stream().map(file -> FileSamples.input(file.path(), source, null)).toList();
    List<TableFormat> formats = table.formatsOf(inputs, known);
    int next = 0;
    for (ClientFile file : files) {
      if (next == tables.size() || !tables.get(next).equals(file)) {
        table.addLeaf(file.path(), file.isTest());
      } else {
        table.addTable(
            file.path(), inputs.get(next), formats.get(next), file.client(), file.isTest());
        next++;
      }
    }
    return table;
  }
}
