package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.Scale;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.table.format.PartFolder;
import dev.starling.data.text.Compression;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Loads a node's private training data, the single labelled data set in a directory: MNIST-style
 * training images and labels, or a CSV or LIBSVM file. Classes, feature count and scaling come from
 * the run's {@link HeldOutData}, not from these data; a mismatch is rejected with both values in
 * the message. Stateless.
 */
public final class OwnData {
  private static final String WANTED =
      "one labelled data set: "
          + IdxFolder.TRAIN_IMAGES
          + " and "
          + IdxFolder.TRAIN_LABELS
          + ", or one .csv, .tsv, .data, .jsonl, .arff, .parquet, .libsvm or .svm file (each may be compressed), or part files";

  /** Options of the held-out data that also apply to every node's own data. */
  private static final Set<String> SHARED_OPTIONS =
      Set.of("target", "without", "missing", "sample-weights", ReadingVersion.OPTION);

  private static final List<String> TABLES = List.of(".csv", ".tsv", ".data", ".jsonl", ".arff");

  private OwnData() {}

  /**
   * Reads the data set in {@code folder} with the run's scaling.
   *
   * @throws DataException if there is no data set, more than one, or one that does not match {@code
   *     run}
   */
  public static DataSet read(Path folder, HeldOutData run) {
    return run.rescaled(requireAlike(readAs(find(folder, run), run), run));
  }

  /**
   * Counts the rows of each category in the data set in {@code folder}, including the categories
   * that the run's schema lacks.
   *
   * @return one index for each categorical column of the schema
   * @throws DataException as {@link #read}
   */
  public static List<CategoryIndex> countCategories(Path folder, HeldOutData run) {
    DataSchema schema = run.sets().schema();
    Path set = find(folder, run);
    boolean isTable =
        (!Files.isDirectory(set) || ClientFiles.hasParts(set))
            && specOf(set, run).kind() == SourceKind.TABLE;
    return isTable
        ? FileSamples.read(
            new DataSource(specOf(set, run)), schema, files -> files.samples().countCategories())
        : schema.categoricalColumns().stream().map(column -> new CategoryIndex(0)).toList();
  }

  private static Path find(Path folder, HeldOutData run) {
    if (!Files.isDirectory(folder)) {
      throw new DataException(folder + " is not a folder; it must contain " + WANTED)
          .sharing("there is no such folder; it must contain " + WANTED);
    }
    List<Path> sets = new ArrayList<>();
    if (IdxFolder.isPresent(folder)) {
      sets.add(folder);
    }
    DataFile.list(folder).stream()
        .filter(file -> kindOf(file) != null && !isHeldOut(file, run))
        .forEach(sets::add);
    if (!sets.stream().allMatch(ParquetFile::hasExtension)) {
      // A folder that was valid before Parquet was read stays valid.
      sets.removeIf(ParquetFile::hasExtension);
    }
    if (isOneTable(folder, run) && (sets.size() != 1 || hasOtherParts(folder, run))) {
      return folder;
    }
    if (sets.isEmpty()) {
      PartFolder.of(folder).skipped().stream()
          .filter(inner -> ClientFiles.hasParts(inner) && !isHeldOut(inner, run))
          .forEach(sets::add);
    }
    if (sets.isEmpty()) {
      throw new DataException(folder + " contains no data; it must contain " + WANTED)
          .sharing("the folder contains no data; it must contain " + WANTED);
    }
    if (sets.size() > 1) {
      throw new DataException(
              "%s contains more than one data set (%s); it must contain %s"
                  .formatted(
                      folder,
                      sets.stream()
                          .map(set -> nameOf(set, folder))
                          .collect(Collectors.joining(", ")),
                      WANTED))
          .sharing("the folder contains %d data sets; it must contain " + WANTED, sets.size());
    }
    return sets.get(0);
  }

  /** Earlier reading versions ignore the files beside the one with a known extension. */
  private static boolean hasOtherParts(Path folder, HeldOutData run) {
    return PartFolder.of(folder).parts().size() > 1
        && ReadingVersion.of(run.source()).has(ReadingRule.PART_FILES);
  }

  private static boolean isOneTable(Path folder, HeldOutData run) {
    return ClientFiles.hasParts(folder)
        && !isHeldOut(folder, run)
        && PartFolder.of(folder).parts().stream().noneMatch(part -> isHeldOut(part.path(), run));
  }

  private static String nameOf(Path set, Path folder) {
    return set.equals(folder) ? IdxFolder.TRAIN_IMAGES : set.getFileName().toString();
  }

  /** Recognizes the held-out file, which may be in the same directory as the node's own data. */
  private static boolean isHeldOut(Path file, HeldOutData run) {

    try {
      return run.source().kind().hasRows() && Files.isSameFile(file, run.source().path());
    } catch (IOException error) {
      throw new DataException(file + " cannot be read: " + error, error);
    }
  }

  /** Returns the source kind for the file's extension, or null if it is unsupported. */
  private static SourceKind kindOf(Path file) {
    String name = file.getFileName().toString().toLowerCase(Locale.ROOT);
    String bare = Compression.withoutExtension(name);
    if (TABLES.stream().anyMatch(bare::endsWith) || ParquetFile.hasExtension(file)) {
      return SourceKind.TABLE;
    }
    return bare.endsWith(".libsvm") || bare.endsWith(".svm") ? SourceKind.LIBSVM : null;
  }

  private static DataSet readAs(Path set, HeldOutData run) {
    if (Files.isDirectory(set) && !ClientFiles.hasParts(set)) {
      requireClasses(set, run);
      return IdxFolder.readPair(
          set, IdxFolder.TRAIN_IMAGES, IdxFolder.TRAIN_LABELS, run.sets().test().classes());
    }
    return DataSources.readAll(new DataSource(specOf(set, run)), schemaOf(run), warning -> {});
  }

  /**
   * Returns the schema for reading a table. If the run's data are images, the table holds pixels
   * already scaled to [0, 1].
   */
  private static DataSchema schemaOf(HeldOutData run) {
    DataSchema schema = run.sets().schema();
    return run.source().kind().hasRows()
        ? schema
        : schema.scaled(Collections.nCopies(schema.features(), Scale.NONE), Scale.NONE);
  }

  private static void requireClasses(Path set, HeldOutData run) {
    if (run.sets().test().classes() == 0) {
      throw new DataException(
              "%s contains images with class labels, but the run's data (%s) have a regression target"
                  .formatted(set, run.source()))
          .sharing("the data are images with class labels, but the run is a regression");
    }
  }

  /** Returns a source for {@code file} that inherits the run's column options. */
  private static SourceSpec specOf(Path file, HeldOutData run) {
    SourceKind kind = Files.isDirectory(file) ? KindGuess.of(file, run.source()) : kindOf(file);
    Set<String> shared = kind == SourceKind.TABLE ? SHARED_OPTIONS : Set.of(ReadingVersion.OPTION);
    return run.source().ofFile(kind, file, shared::contains);
  }

  private static DataSet requireAlike(DataSet own, HeldOutData run) {
    if (own.features() != run.sets().test().features()) {
      throw new DataException(
              "%s has %s features, but the run's data (%s) have %s"
                  .formatted(
                      own.name(), own.features(), run.source(), run.sets().test().features()))
          .sharing(
              "the data have %d features, but the run needs %d",
              own.features(), run.sets().test().features());
    }
    return own;
  }
}
