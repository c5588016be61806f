package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.NearestName;
import dev.starling.data.SourceSpec;
import dev.starling.data.UnknownDataException;
import dev.starling.data.sample.SchemaChange;
import dev.starling.data.text.DataFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Opens data by the name that a user gave it:
 *
 * <pre>
 * fashion-mini          7,000 images of 14×14 in 10 classes, embedded
 * digits                1,797 images of 8×8 in 10 classes, embedded
 * fashion-mnist         70,000 images of 28×28 in 10 classes, from an installed copy
 * my.csv, data/my.txt   a table or a LIBSVM file, gzipped or not, told by its content
 * DIR, idx:DIR          ?classes=K; the four files of the MNIST family, gzipped or not
 * csv:FILE              ?target=COLUMN &amp;without=COLUMN,COLUMN &amp;task=classification|regression
 *                       &amp;classes=K &amp;header=yes|no &amp;encoding=NAME &amp;decimal=point|comma
 *                       &amp;missing=fill|drop|refuse &amp;keep=COLUMN &amp;scale=standard|none
 * libsvm:FILE           ?task=… &amp;classes=K &amp;features=N &amp;encoding=NAME &amp;scale=…
 * synthetic:linear      ?samples=N &amp;features=N &amp;noise=SD &amp;scale=…
 * synthetic:sine        ?samples=N &amp;noise=SD
 * synthetic:two-means   ?samples=N &amp;noise=SD
 * </pre>
 *
 * <p>Of a table the last column is the target unless {@code target} names another, by its header or
 * its number from 1. The target is a class if its cells are words, or at most 100 different whole
 * numbers with two samples for each on average; else it is a number. What is in doubt, such as a
 * label seen once or a single 1.5 among whole numbers, is refused until {@code task} or {@code
 * classes} says what is meant.
 *
 * <p>Features of files, and a target that is a number, get mean 0 and standard deviation 1 over the
 * training part, and <em>losses are in these units</em>: squares of the target's standard
 * deviation, halved; 0.5 is as good as always answering the mean. {@code scale=none} leaves the
 * numbers as they are. Images are scaled to [0, 1] and nothing else.
 *
 * <p>Data that bring a test part keep it. The seed decides what else is held out, and what
 * synthetic data look like.
 */
public final class DataSources {
  private static final List<String> NAMES =
      List.of(
          FashionMini.NAME,
          "digits",
          "fashion-mnist",
          "FILE",
          "DIR",
          "idx:DIR",
          "csv:FILE",
          "libsvm:FILE",
          "synthetic:linear",
          "synthetic:sine",
          "synthetic:two-means");

  /** Kinds of data that are named by a path. */
  private static final Set<String> FILES = Set.of("idx", "csv", "libsvm");

  private static final Set<String> BUILT_IN = Set.of(FashionMini.NAME, "digits", "fashion-mnist");
  private static final String SYNTHETIC = "synthetic";

  private DataSources() {}

  /** The known names, as a user types them; capitals stand for a path. */
  public static List<String> describe() {
    return NAMES;
  }

  /**
   * Reads or makes the data called {@code spec}.
   *
   * @throws DataException when there are no such data or they cannot be used
   */
  public static DataSplit open(String spec, long seed) {
    return open(located(SourceSpec.parse(spec), null), seed);
  }

  /**
   * As {@link #open(String, long)}, on a machine that may have the files elsewhere.
   *
   * @param folder in which files are looked for that are not where {@code spec} says
   */
  public static DataSplit open(String spec, long seed, Path folder) {
    return open(located(SourceSpec.parse(spec), folder), seed);
  }

  /**
   * All samples of a file, read as the data were that {@code schema} is of: at their scale, with
   * their classes and their columns by name.
   *
   * @throws DataException when it is no file of samples, or does not fit
   */
  public static DataSet like(String spec, DataSchema schema) {
    SourceSpec source = located(SourceSpec.parse(spec), null);
    if (!source.kind().equals("csv") && !source.kind().equals("libsvm")) {
      throw new DataException("data '" + spec + "' are no table, as those of the model are");
    }
    return FileSamples.like(source, source.kind().equals("csv"), schema);
  }

  /**
   * As {@link #open(String, long, Path)}, read as the data were that {@code schema} is of: at their
   * scale, with their classes and their columns by name.
   *
   * @throws DataException when they do not fit, with what both have
   */
  public static DataSplit like(String spec, long seed, Path folder, DataSchema schema) {
    SourceSpec source = located(SourceSpec.parse(spec), folder);
    boolean isTable = source.kind().equals("csv");
    return isTable || source.kind().equals("libsvm")
        ? FileSamples.like(source, isTable, schema, seed)
        : SchemaChange.of(open(source, seed), schema);
  }

  /** Whether both name the same data, whatever else is said of them. */
  public static boolean areSame(String one, String other) {
    return placeOf(one).equals(placeOf(other));
  }

  private static Path placeOf(String spec) {
    SourceSpec source = SourceSpec.parse(absolute(spec));
    boolean isFile = FILES.contains(source.kind()) && !source.argument().isEmpty();
    return (isFile ? source.path() : source.place()).normalize();
  }

  /**
   * Whether {@code spec} names a table or another file of samples that a user has, by its name
   * alone: no file is looked at.
   */
  public static boolean isTable(String spec) {
    SourceSpec source = SourceSpec.parse(spec);
    return source.kind().equals("csv")
        || source.kind().equals("libsvm")
        || (!isNamed(source) && !Files.isDirectory(source.place()));
  }

  /**
   * {@code spec} with more options, which those that it has go before.
   *
   * @param options of a table; empty values say nothing
   * @throws DataException when there are some, and {@code spec} is no table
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
            "'%s' is no table, and %s is said of tables alone".formatted(spec, option.getKey()));
      }
      text.append(isFirst ? '?' : '&').append(option.getKey()).append('=');
      text.append(SourceSpec.encoded(option.getValue()));
      isFirst = false;
    }
    return text.toString();
  }

  /**
   * {@code spec} with its path, if it names one, made absolute: as it can be read from anywhere.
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
        : (hasKind ? source.kind() + ":" : "") + Path.of("").toAbsolutePath().resolve(path);
  }

  static boolean isBuiltIn(SourceSpec source) {
    return BUILT_IN.contains(source.kind());
  }

  /** Whether it begins with a kind or is a built-in name. */
  private static boolean isNamed(SourceSpec source) {
    return isBuiltIn(source)
        || (FILES.contains(source.kind()) && source.text().startsWith(source.kind() + ":"))
        || source.kind().equals(SYNTHETIC);
  }

  /**
   * What {@code source} is on this machine, with its kind told by its content where it has none.
   *
   * @param folder in which files are looked for that are not where the source says; null for none
   */
  static SourceSpec located(SourceSpec source, Path folder) {
    if (isNamed(source)) {
      return FILES.contains(source.kind()) && folder != null ? source.in(folder) : source;
    }
    SourceSpec file = source.asFile(folder);
    if (file == null) {
      throw unknown(source);
    }
    FileKind kind = FileKind.of(file.path(), file.options().getOrDefault("encoding", ""));
    return new SourceSpec(source.text(), kind.prefix(), file.argument(), file.options());
  }

  static DataSplit open(SourceSpec source, long seed) {
    return switch (source.kind()) {
      case FashionMini.NAME -> {
        requireBare(source);
        yield FashionMnist.named(
            IdxFolder.read(FashionMini.NAME, DataSources::fashionMini, FashionMnist.CLASSES, seed));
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
      case "csv" -> FileSamples.split(source, true, seed);
      case "libsvm" -> FileSamples.split(source, false, seed);
      case SYNTHETIC -> SyntheticData.open(source, seed);
      default -> throw unknown(source);
    };
  }

  private static DataSplit idx(SourceSpec source, long seed) {
    source.requireOptionsAmong(Set.of("classes", FileSamples.READING));
    int classes = source.whole("classes", 0, 2);
    Path folder = source.path();
    Path last = folder.toAbsolutePath().normalize().getFileName();
    return IdxFolder.read(
        last == null ? folder.toString() : last.toString(), folder, classes, seed);
  }

  private static InputStream fashionMini(String fileName) throws IOException {
    return resource(FashionMini.NAME + "/" + fileName + ".gz");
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
          "data '" + source.text() + "': " + source.kind() + " takes nothing after its name");
    }
    source.requireOptionsAmong(Set.of());
  }

  private static DataException unknown(SourceSpec source) {
    List<String> kinds = NAMES.stream().map(name -> name.split(":", 2)[0]).distinct().toList();
    return new UnknownDataException(
        "unknown data '%s'%s: there is no such file, and no data of that name; known: %s"
            .formatted(
                source.place(),
                NearestName.question(source.kind(), kinds),
                String.join(", ", NAMES)));
  }
}
