package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.table.format.PartFolder;
import dev.starling.data.text.Pipes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A data source on this machine: its format, and whether it is one file, part files or the tables
 * of clients. Both are determined once, at the first use, so a source may name missing files. Only
 * {@link #spec} and the methods that need the format read a pipe. Not thread-safe.
 */
public final class DataSource {
  /** The source option that says whether part files are one {@code table} or {@code clients}. */
  public static final String PARTS = "parts";

  /** The arrangement of the files, whatever the options. */
  private enum Layout {
    /** One file, a folder of images, or no file at all. */
    PLAIN,
    PART_FILES,
    CLIENT_FILES
  }

  /** The readings of a folder of part files. */
  private enum Parts {
    TABLE,
    CLIENTS
  }

  private final SourceSpec named;
  private Layout layout;
  private SourceSpec detected;

  public DataSource(SourceSpec named) {
    this.named = named;
  }

  /** Returns the source that a text names; see {@link DataSources} for the syntax. */
  public static DataSource parse(String text) {
    return new DataSource(SourceSpec.parse(text));
  }

  /**
   * Resolves a source at its path, or else by its file name in {@code folder}.
   *
   * @param folder fallback directory of a machine that keeps the files elsewhere; null for none
   * @throws DataException if the source has a kind prefix, and its data are in neither place
   */
  public static DataSource in(Path folder, SourceSpec spec) {
    if (folder == null
        || !spec.kind().namesFiles()
        || Files.exists(spec.path())
        || spec.path().getFileName() == null) {
      return new DataSource(spec);
    }
    Path there = folder.resolve(spec.path().getFileName());
    if (Files.exists(there)) {
      return new DataSource(
          new SourceSpec(spec.text(), spec.kind(), there.toString(), spec.options()));
    }
    if (spec.kind() == SourceKind.PATH) {
      return new DataSource(spec);
    }
    throw ShareableText.attach(
        new DataException(
            "data '" + spec + "': neither " + spec.path() + " nor " + there + " exists here"),
        "the file is neither at that path nor in the node's --data folder: copy it to one of them, or submit with --send-data");
  }

  /** Returns the source as it was named. */
  public SourceSpec name() {
    return named;
  }

  /**
   * Returns the source with its kind, which is detected from the content if it has no prefix.
   *
   * @throws DataException if that content is missing or unreadable
   */
  public SourceSpec spec() {
    if (detected == null) {
      SourceKind kind = named.kind() == SourceKind.PATH ? detectKind() : named.kind();
      detected = new SourceSpec(named.text(), kind, named.argument(), named.options());
    }
    return detected;
  }

  /** Returns the kind of {@link #spec}, which is never {@link SourceKind#PATH}. */
  public SourceKind kind() {
    return spec().kind();
  }

  public Path path() {
    return named.path();
  }

  private SourceKind detectKind() {
    if (hasClients()) {
      if (named.has(PARTS) && kindOfContent() == SourceKind.LIBSVM) {
        throw new DataException(
            path()
                + " has parts in LIBSVM format, but clients need tables; choose another --split");
      }
      return SourceKind.TABLE;
    }
    if (!Files.exists(path())) {
      throw DataSources.unknown(named);
    }
    return kindOfContent();
  }

  private SourceKind kindOfContent() {
    return Files.isDirectory(path()) && !hasParts()
        ? SourceKind.IMAGES
        : KindGuess.of(path(), named);
  }

  private Layout layout() {
    if (layout == null) {
      layout = findLayout();
    }
    return layout;
  }

  private Layout findLayout() {
    if (mayHaveRows() && ClientFiles.hasParts(path())) {
      return Layout.PART_FILES;
    }
    return mayHaveRows() && ClientFiles.areAt(path()) ? Layout.CLIENT_FILES : Layout.PLAIN;
  }

  private boolean mayHaveClients() {
    return named.kind() == SourceKind.TABLE || named.kind() == SourceKind.PATH;
  }

  private boolean mayHaveRows() {
    return mayHaveClients() || named.kind() == SourceKind.LIBSVM;
  }

  /** Returns whether the source names a user's table or LIBSVM file. Reads no file content. */
  public boolean isTable() {
    return named.kind() == SourceKind.PATH
        ? !Files.isDirectory(path()) || layout() != Layout.PLAIN
        : named.kind().hasRows();
  }

  /** Returns whether the source names an existing file, or part files, in LIBSVM format. */
  public boolean isLibsvm() {
    return mayHaveRows()
        && (Files.isRegularFile(path()) || hasParts())
        && kind() == SourceKind.LIBSVM;
  }

  /** Returns whether the source names a folder of part files. Reads no table. */
  public boolean hasParts() {
    return mayHaveRows() && Files.isDirectory(path()) && layout() == Layout.PART_FILES;
  }

  /** Returns false also for parts that the reading version of a stored run takes for clients. */
  boolean followsParts() {
    return hasParts()
        && (!mayHaveClients()
            || ReadingVersion.of(named).has(ReadingRule.PART_FILES)
            || !ClientFiles.hasTexts(path()));
  }

  /** Returns whether the source is read as a table per client: a folder, a glob or LEAF's JSON. */
  public boolean hasClients() {
    return followsParts()
        ? named.choice(PARTS, Parts.TABLE) == Parts.CLIENTS
        : mayHaveClients() && layout() != Layout.PLAIN;
  }

  /**
   * Returns the name of the source with additional options. Its own options take precedence.
   *
   * @param options table options; empty values are ignored
   * @throws DataException if an option would be added and the source is not a table
   */
  public SourceSpec withOptions(Map<String, String> options) {
    SourceSpec extended = named;
    for (Map.Entry<String, String> option : options.entrySet()) {
      if (option.getValue().isEmpty() || named.has(option.getKey())) {
        continue;
      }
      if (!isTable() && !option.equals(Map.entry("validation", SourceSpec.NO_VALIDATION))) {
        throw new DataException(
            "'%s' is not a table, and %s applies only to tables".formatted(named, option.getKey()));
      }
      extended = extended.appending(option.getKey(), option.getValue());
    }
    return extended;
  }

  /**
   * Returns the files that loading the source reads, with its validation set, test set and schema;
   * the folder for IDX files. Empty for built-in and synthetic data.
   *
   * @throws DataException if the data do not exist
   */
  public List<Path> files() {
    if (!kind().hasRows()) {
      return kind().namesFiles() ? List.of(path()) : List.of();
    }
    return Stream.concat(Stream.of(this), spec().otherFiles().map(DataSource::new))
        .flatMap(DataSource::ownFiles)
        .toList();
  }

  /** Returns the files on which the rows of the source itself depend. */
  Stream<Path> ownFiles() {
    if (followsParts()) {
      return PartFolder.of(path()).parts().stream().map(PartFolder.Part::path);
    }
    return layout() != Layout.PLAIN
        ? ClientFiles.of(path()).stream().map(ClientFiles.ClientFile::path)
        : Stream.of(path());
  }

  /**
   * Returns the path of the source if it does not exist here, followed by those of its validation
   * set, test set and schema that are missing too. Reads no file content.
   */
  public List<Path> missingFiles() {
    if (!named.kind().namesFiles() || Files.exists(path()) || hasClients()) {
      return List.of();
    }
    return Stream.concat(Stream.of(named), named.otherFiles())
        .map(SourceSpec::path)
        .filter(file -> !Files.exists(file))
        .toList();
  }

  /** Returns the pipes among the files that the source names. Reads no file content. */
  public List<Path> pipes() {
    Stream<Path> others =
        Stream.of("validation", "test").filter(named::namesFile).map(named::option).map(Path::of);
    return isTable()
        ? Stream.concat(Stream.of(path()), others).filter(Pipes::isPipe).toList()
        : List.of();
  }
}
