package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.NearestName;
import dev.starling.data.NumberedColumns;
import dev.starling.data.ReadingVersion;
import dev.starling.data.SourceSpec;
import dev.starling.data.UnknownDataException;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.sample.SchemaChange;
import dev.starling.data.text.DataFile;
import dev.starling.data.text.Pipes;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Loads a data set from its data source name:
 *
 * <pre>
 * fashion-mini          7,000 images of 14×14 in 10 classes, embedded
 * digits                1,797 images of 8×8 in 10 classes, embedded
 * fashion-mnist         70,000 images of 28×28 in 10 classes, from an installed copy
 * my.csv, data/my.txt   a table or a LIBSVM file, compressed or not, detected from its content
 * DIR, GLOB, leaf.json  one table per site; see SiteFiles
 * DIR                   ?parts=table|clients; the part files of one table; see PartFolder
 * DIR, idx:DIR          ?classes=K; the four files of the MNIST family, gzipped or not
 * csv:FILE              ?target=COLUMN &amp;without=COLUMN,COLUMN &amp;task=classification|regression
 *                       &amp;classes=K &amp;header=yes|no &amp;encoding=NAME &amp;decimal=point|comma
 *                       &amp;missing=fill|drop|refuse &amp;keep=COLUMN &amp;scale=robust|standard|none
 *                       &amp;categorical=COLUMN,COLUMN &amp;max-categories=N &amp;schema=FILE
 *                       &amp;dates=day-first|month-first &amp;sample-weights=COLUMN &amp;totals=drop|keep
 * libsvm:FILE           ?task=… &amp;classes=K &amp;features=N &amp;encoding=NAME &amp;scale=…
 * synthetic:linear      ?samples=N &amp;features=N &amp;noise=SD &amp;scale=…
 * synthetic:sine        ?samples=N &amp;noise=SD
 * synthetic:teacher     ?samples=N &amp;noise=SD
 * synthetic:two-means   ?samples=N &amp;noise=SD
 * </pre>
 *
 * <p>A table's target is its last column unless {@code target} selects another by name or one-based
 * number. The task is classification if the targets are text, or at most 100 distinct integers with
 * two samples each on average; otherwise it is regression. Ambiguous targets, such as a label that
 * occurs once or a single 1.5 among integers, are rejected until {@code task} or {@code classes} is
 * given.
 *
 * <p>Numeric features from files and regression targets are standardized to mean 0 and standard
 * deviation 1 over the training set, and <em>losses are in these units</em>: half the squared
 * error, relative to the target's variance, so always predicting the mean gives 0.5. {@code
 * scale=none} disables this. Images are only scaled to [0, 1].
 *
 * <p>A predefined test set is kept. The seed determines the other held-out samples and the
 * synthetic data.
 */
public final class DataSources {
  /** The source option that says whether part files are one {@code table} or {@code clients}. */
  public static final String PARTS = "parts";

  private static final String FASHION_MINI = "fashion-mini";

  private static final List<String> NAMES =
      List.of(
          FASHION_MINI,
          "digits",
          "fashion-mnist",
          "FILE",
          "DIR",
          "idx:DIR",
          "csv:FILE",
          "libsvm:FILE",
          "synthetic:linear",
          "synthetic:sine",
          "synthetic:teacher",
          "synthetic:two-means");

  /** Source kinds whose argument is a path. */
  private static final Set<String> FILES = Set.of("idx", "csv", "libsvm");

  private static final Set<String> BUILT_IN = Set.of(FASHION_MINI, "digits", "fashion-mnist");
  private static final String SYNTHETIC = "synthetic";

  private static final PreviewCache PREVIEWS = new PreviewCache();

  private DataSources() {}

  /** Returns the known names as a user types them; capitals stand for a path. */
  public static List<String> describe() {
    return NAMES;
  }

  /**
   * Loads or generates the data named {@code spec}.
   *
   * @throws DataException if the data do not exist or are unusable
   */
  public static DataSplit open(String spec, long seed) {
    return open(spec, seed, null);
  }

  /**
   * Like {@link #open(String, long)}, and keeps the result of reading files for the next call of
   * {@code open}, so that a run and its defaults share one reading.
   */
  public static DataSplit preview(String spec, long seed) {
    SourceSpec source = located(SourceSpec.parse(spec), null);
    return PREVIEWS.preview(source, seed, () -> open(source, seed));
  }

  /** Returns the size of a synthetic training set without drawing it; empty for other sources. */
  public static Optional<Integer> syntheticTrainingRows(String spec) {
    return Optional.of(SourceSpec.parse(spec))
        .filter(source -> source.kind().equals(SYNTHETIC))
        .map(SyntheticData::trainingRows);
  }

  /**
   * Like {@link #open(String, long)}, for a machine that may keep the files elsewhere.
   *
   * @param folder fallback directory for files that are not at the path in {@code spec}
   */
  public static DataSplit open(String spec, long seed, Path folder) {
    SourceSpec source = located(SourceSpec.parse(spec), folder);
    return PREVIEWS.take(source, seed, () -> open(source, seed));
  }

  /**
   * Reads all samples of a file with an existing {@code schema}: its scales, its classes, and its
   * columns matched by name.
   *
   * @throws DataException if the source is not a table or LIBSVM file, or does not match the schema
   */
  public static DataSet like(String spec, DataSchema schema) {
    return like(spec, schema, warning -> {});
  }

  /** Like {@link #like(String, DataSchema)}, and passes on the warnings about the files. */
  public static DataSet like(String spec, DataSchema schema, Consumer<String> warnings) {
    SourceSpec source = located(SourceSpec.parse(spec), null);
    if (!isFile(source)) {
      throw new DataException(
          "data '" + spec + "' is not a table, but the model was trained on one");
    }
    return FileSamples.read(
        source,
        schema,
        files -> {
          DataSet all = SampleReader.all(files.samples(), schema);
          files.warnings().forEach(note -> warnings.accept(note.replaceFirst("warning: ", "")));
          return all;
        });
  }

  /**
   * Like {@link #open(String, long, Path)}, but with an existing {@code schema}: its scales, its
   * classes, and its columns matched by name.
   *
   * @throws DataException if the data do not match the schema; the message describes both
   */
  public static DataSplit like(String spec, long seed, Path folder, DataSchema schema) {
    SourceSpec source = located(SourceSpec.parse(spec), folder);
    return isFile(source)
        ? FileSplit.read(source, seed, schema)
        : SchemaChange.of(open(source, seed), schema);
  }

  /** Returns a warning for each column of a table with categories that {@code schema} lacks. */
  public static List<String> unknownCategories(String spec, DataSchema schema) {
    if (schema.columns() instanceof NumberedColumns
        || schema.columns().stream().noneMatch(FeatureColumn::isCategorical)) {
      return List.of();
    }
    SourceSpec source = located(SourceSpec.parse(spec), null);
    return source.kind().equals("csv")
        ? FileSamples.read(source, schema, files -> files.samples().unknownCategories())
        : List.of();
  }

  /** Returns whether both names refer to the same data, ignoring their options. */
  public static boolean areSame(String one, String other) {
    return placeOf(one).equals(placeOf(other));
  }

  private static Path placeOf(String spec) {
    SourceSpec source = SourceSpec.parse(absolute(spec));
    boolean isFile = FILES.contains(source.kind()) && !source.argument().isEmpty();
    return (isFile ? source.path() : source.place()).normalize();
  }

  /** Returns whether {@code spec} names a user's table or LIBSVM file. Reads no file content. */
  public static boolean isTable(String spec) {
    SourceSpec source = SourceSpec.parse(spec);
    return isFile(source)
        || (!isNamed(source)
            && (!Files.isDirectory(source.place())
                || hasParts(spec)
                || SiteFiles.isOfSites(source.place())));
  }

  /** Returns whether {@code spec} is a folder or glob of tables, or LEAF's JSON. */
  public static boolean hasFilesPerSite(String spec) {
    SourceSpec source = SourceSpec.parse(spec);
    return source.kind().equals("csv")
        ? SiteFiles.isOfSites(source.path(), source)
        : !isNamed(source) && SiteFiles.isOfSites(source.place(), source);
  }

  /** Returns whether {@code spec} names a folder of part files. Reads no table. */
  public static boolean hasParts(String spec) {
    SourceSpec source = SourceSpec.parse(spec);
    return isNamed(source)
        ? isFile(source) && SiteFiles.hasParts(source.path())
        : SiteFiles.hasParts(source.place());
  }

  /**
   * Returns whether {@code spec} is a delimited table of at most {@code bytes} on disk.
   *
   * @throws DataException if the file is unreadable
   */
  public static boolean isSmallTable(String spec, long bytes) {
    SourceSpec source = SourceSpec.parse(spec);
    Path file = source.kind().equals("csv") ? source.path() : source.place();
    return Files.isRegularFile(file)
        && file.toFile().length() <= bytes
        && located(source, null).kind().equals("csv");
  }

  /** Returns whether {@code spec} names an existing file in LIBSVM format. */
  public static boolean isLibsvm(String spec) {
    SourceSpec source = SourceSpec.parse(spec);
    Path file = source.kind().equals("libsvm") ? source.path() : source.place();
    return (Files.isRegularFile(file) || hasParts(spec))
        && located(source, null).kind().equals("libsvm");
  }

  /**
   * Returns {@code spec} with additional options. Options already in {@code spec} take precedence.
   *
   * @param options table options; empty values are ignored
   * @throws DataException if an option would be added and {@code spec} is not a table
   */
  public static String with(String spec, Map<String, String> options) {
    SourceSpec source = SourceSpec.parse(spec);
    StringBuilder text = new StringBuilder(spec);
    boolean isFirst = source.options().isEmpty();
    for (Map.Entry<String, String> option : options.entrySet()) {
      if (option.getValue().isEmpty() || source.options().containsKey(option.getKey())) {
        continue;
      }
      if (!isTable(spec)) {
        throw new DataException(
            "'%s' is not a table, and %s applies only to tables".formatted(spec, option.getKey()));
      }
      text.append(isFirst ? '?' : '&').append(option.getKey()).append('=');
      text.append(SourceSpec.encoded(option.getValue()));
      isFirst = false;
    }
    return text.toString();
  }

  /** Returns {@code spec} for people: without the option that the model {@code tabular} adds. */
  public static String displayName(String spec) {
    return spec.replaceFirst("(?<=[?&])embed=yes&|[?&]embed=yes$", "");
  }

  /**
   * Returns {@code spec} with its path, if any, made absolute, so that it is independent of the
   * working directory.
   */
  public static String absolute(String spec) {
    SourceSpec source = SourceSpec.parse(spec);
    boolean hasKind = FILES.contains(source.kind()) && spec.startsWith(source.kind() + ":");
    if (!hasKind && isNamed(source)) {
      return spec;
    }
    String path = hasKind ? spec.substring(source.kind().length() + 1) : spec;
    return path.startsWith("~/") || path.isEmpty()
        ? spec
        : (hasKind ? source.kind() + ":" : "") + SourceSpec.absolute(path);
  }

  /**
   * Returns the path of {@code spec} if it does not exist here, followed by those of its validation
   * set, test set and schema that are missing too. Reads no file content.
   */
  public static List<Path> missingFiles(String spec) {
    SourceSpec source = SourceSpec.parse(spec);
    if (isNamed(source) && !FILES.contains(source.kind())) {
      return List.of();
    }
    Path path = isNamed(source) ? source.path() : source.place();
    if (Files.exists(path) || SiteFiles.isOfSites(path) || SiteFiles.hasParts(path)) {
      return List.of();
    }
    SourceSpec file = new SourceSpec(spec, "", path.toString(), source.options());
    return Stream.concat(
            Stream.of(path),
            Stream.of("validation", "test", "schema")
                .map(file::beside)
                .filter(Objects::nonNull)
                .map(SourceSpec::path)
                .filter(other -> !Files.exists(other)))
        .toList();
  }

  /** Returns {@code spec} with the file of the same name in {@code folder} as its path. */
  public static String movedTo(String spec, Path folder) {
    SourceSpec source = SourceSpec.parse(spec);
    Path path = isNamed(source) ? source.path() : source.place();
    return (isNamed(source) ? source.kind() + ":" : "")
        + folder.resolve(path.getFileName())
        + (source.options().isEmpty() ? "" : spec.substring(spec.lastIndexOf('?')));
  }

  /**
   * Returns the files that loading {@code spec} reads, with its validation set, test set and
   * schema; the folder for IDX files. Empty for built-in and synthetic data.
   *
   * @throws DataException if the data do not exist
   */
  public static List<Path> files(String spec) {
    SourceSpec source = located(SourceSpec.parse(spec), null);
    if (isFile(source)) {
      return tableFiles(source);
    }
    return source.kind().equals("idx") ? List.of(source.path()) : List.of();
  }

  /** Returns the files of a {@link #located} table or LIBSVM source. */
  static List<Path> tableFiles(SourceSpec source) {
    return Stream.concat(
            Stream.of(source), Stream.of("validation", "test", "schema").map(source::beside))
        .filter(Objects::nonNull)
        .flatMap(SiteFiles::paths)
        .toList();
  }

  /** Returns the pipes among the files that {@code spec} names. Reads no file content. */
  public static List<Path> pipes(String spec) {
    if (!isTable(spec)) {
      return List.of();
    }
    SourceSpec source = SourceSpec.parse(spec);
    Stream<Path> others =
        Stream.of("validation", "test")
            .map(source.options()::get)
            .filter(Objects::nonNull)
            .map(Path::of);
    return Stream.concat(Stream.of(isNamed(source) ? source.path() : source.place()), others)
        .filter(Pipes::isPipe)
        .toList();
  }

  /** Returns whether a {@link #located} source is a table or a LIBSVM file. */
  static boolean isFile(SourceSpec source) {
    return source.kind().equals("csv") || source.kind().equals("libsvm");
  }

  static boolean isBuiltIn(SourceSpec source) {
    return BUILT_IN.contains(source.kind());
  }

  /** Returns whether the source has a kind prefix or is a built-in data set. */
  static boolean isNamed(SourceSpec source) {
    return isBuiltIn(source)
        || (FILES.contains(source.kind()) && source.text().startsWith(source.kind() + ":"))
        || source.kind().equals(SYNTHETIC);
  }

  /**
   * Resolves {@code source} on this machine, detecting its kind from the content if it has no
   * prefix.
   *
   * @param folder fallback directory for files that are not at the given path; null for none
   */
  static SourceSpec located(SourceSpec source, Path folder) {
    if (isNamed(source)) {
      return FILES.contains(source.kind()) && folder != null ? source.in(folder) : source;
    }
    SourceSpec file = source.asFile(folder);
    Path place = file == null ? source.place() : file.path();
    if (SiteFiles.isOfSites(place, source)) {
      if (source.options().containsKey(PARTS) && FileKind.of(place, source) == FileKind.LIBSVM) {
        throw new DataException(
            place + " has parts in LIBSVM format, but clients need tables; choose another --split");
      }
      return new SourceSpec(source.text(), "csv", place.toString(), source.options());
    }
    if (file == null) {
      throw unknown(source);
    }
    FileKind kind = FileKind.of(place, source);
    return new SourceSpec(source.text(), kind.prefix(), file.argument(), file.options());
  }

  static DataSplit open(SourceSpec source, long seed) {
    return switch (source.kind()) {
      case FASHION_MINI -> {
        requireBare(source);
        yield FashionMnist.named(
            IdxFolder.read(FASHION_MINI, DataSources::fashionMini, FashionMnist.CLASSES, seed));
      }
      case "digits" -> {
        requireBare(source);
        yield Digits.open(seed);
      }
      case "fashion-mnist" -> {
        requireBare(source);
        yield FashionMnist.open(seed);
      }
      case "idx" -> idx(source, seed);
      case "csv", "libsvm" -> FileSamples.split(source, seed);
      case SYNTHETIC -> SyntheticData.open(source, seed);
      default -> throw unknown(source);
    };
  }

  private static DataSplit idx(SourceSpec source, long seed) {
    source.requireOptionsAmong(Set.of("classes", ReadingVersion.OPTION));
    int classes = source.whole("classes", 0, 2);
    Path folder = source.path();
    Path last = folder.toAbsolutePath().normalize().getFileName();
    return IdxFolder.read(
        last == null ? folder.toString() : last.toString(), folder, classes, seed);
  }

  private static InputStream fashionMini(String fileName) throws IOException {
    return resource(FASHION_MINI + "/" + fileName + ".gz");
  }

  static InputStream resource(String name) throws IOException {
    InputStream raw = DataSources.class.getResourceAsStream(name);
    if (raw == null) {
      throw new FileNotFoundException("no resource " + name + " in this build");
    }
    return DataFile.unzipped(raw);
  }

  private static void requireBare(SourceSpec source) {
    if (!source.argument().isEmpty()) {
      throw new DataException(
          "data '" + source.text() + "': " + source.kind() + " takes no argument");
    }
    source.requireOptionsAmong(Set.of());
  }

  private static DataException unknown(SourceSpec source) {
    List<String> kinds = NAMES.stream().map(name -> name.split(":", 2)[0]).distinct().toList();
    return new UnknownDataException(
        "unknown data '%s'%s: no such file or built-in data set; known: %s"
            .formatted(
                source.place(),
                NearestName.question(source.kind(), kinds),
                String.join(", ", NAMES)));
  }
}
