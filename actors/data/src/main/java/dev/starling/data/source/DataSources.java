package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.FeatureColumn;
import dev.starling.data.NearestName;
import dev.starling.data.NumberedColumns;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.UnknownDataException;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.sample.SchemaChange;
import dev.starling.data.text.DataFile;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.TreeSet;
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
 * DIR, GLOB, leaf.json  one table per client; see ClientFiles
 * DIR                   ?parts=table|clients; the part files of one table; see PartFolder
 * DIR, idx:DIR          ?classes=K; the four files of the MNIST family, gzipped or not
 * csv:FILE              ?target=COLUMN &amp;without=COLUMN,COLUMN &amp;task=classification|regression
 *                       &amp;classes=K &amp;header=yes|no &amp;encoding=NAME &amp;decimal=point|comma
 *                       &amp;missing=fill|drop|refuse &amp;keep=COLUMN &amp;scale=robust|standard|none
 *                       &amp;categorical=COLUMN,COLUMN &amp;max-categories=N &amp;schema=FILE
 *                       &amp;dates=day-first|month-first &amp;sample-weights=COLUMN &amp;totals=drop|keep
 * libsvm:FILE           ?task=… &amp;classes=K &amp;features=N &amp;encoding=NAME &amp;scale=…
 * dataset:FILE          arrays or a PyTorch Dataset, from the Python package; see DatasetFile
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
 * scale=none} disables this. Images are scaled to [0, 1], and then by {@code ?mean=M&std=S}.
 *
 * <p>A predefined test set is kept. The seed determines the other held-out samples and the
 * synthetic data. Any source takes {@code validation=none}.
 */
public final class DataSources {
  private static final List<String> NAMES =
      List.of(
          "fashion-mini",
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

  private static final int STAND_IN_ROWS = 1_000;
  private static final PreviewCache PREVIEWS = new PreviewCache();

  private DataSources() {}

  /** Returns the known names as a user types them; capitals stand for a path. */
  public static List<String> describe() {
    return NAMES;
  }

  /**
   * Loads or generates the data named {@code name}.
   *
   * @throws DataException if the data do not exist or are unusable
   */
  public static DataSplit open(String name, long seed) {
    return open(DataSource.parse(name), seed, null);
  }

  /**
   * Loads or generates the data of a source.
   *
   * @param known an existing schema: its scales, its classes, and its columns matched by name; null
   *     to infer one
   * @throws DataException also if the data do not match the schema; the message describes both
   */
  public static DataSplit open(DataSource source, long seed, DataSchema known) {
    return open(source, seed, known, new byte[0]);
  }

  /**
   * Loads the data of a source with the schema and the split of a stored run.
   *
   * @param setOfRow see {@link DataSplit#setOfRow}. The split is drawn instead if there is no
   *     schema, or if the source has another number of samples, which a fingerprint then shows.
   */
  public static DataSplit open(DataSource source, long seed, DataSchema known, byte[] setOfRow) {
    if (source.kind() == SourceKind.DATASET) {
      return withStandIn(source, DatasetFile.open(source.spec(), seed, known));
    }
    if (known == null) {
      return PREVIEWS.take(source, seed, () -> read(source, seed));
    }
    return source.kind().hasRows()
        ? withStandIn(source, FileSplit.read(source, seed, known, setOfRow))
        : SchemaChange.of(read(source, seed), known);
  }

  /**
   * Like {@link #open(String, long)}, and keeps the result of reading files for the next call of
   * {@code open}, so that a run and its defaults share one reading.
   */
  public static DataSplit preview(DataSource source, long seed) {
    return PREVIEWS.preview(source, seed, () -> read(source, seed));
  }

  /**
   * Reads all samples of a file with an existing {@code schema}: its scales, its classes, and its
   * columns matched by name.
   *
   * @param warnings receives the warnings about the files, and those of {@link #unknownCategories}
   * @throws DataException if the source is not a table or LIBSVM file, or does not match the schema
   */
  public static DataSet readAll(DataSource source, DataSchema schema, Consumer<String> warnings) {
    if (source.kind() == SourceKind.DATASET) {
      return DatasetFile.readAll(source.spec(), schema);
    }
    if (!source.kind().hasRows()) {
      throw new DataException(
          "data '" + source.spec() + "' is not a table, but the model was trained on one");
    }
    return FileSamples.read(
        source,
        schema,
        files -> {
          SampleFile samples = files.samples();
          DataSet all = SampleReader.all(samples, schema);
          files.warnings().forEach(note -> warnings.accept(note.text()));
          samples.unknownCategories().forEach(warnings);
          return all;
        });
  }

  /** Returns a warning for each column of a table with categories that {@code schema} lacks. */
  public static List<String> unknownCategories(DataSource source, DataSchema schema) {
    if (schema.columns() instanceof NumberedColumns
        || schema.columns().stream().noneMatch(FeatureColumn::isCategorical)
        || source.kind() != SourceKind.TABLE) {
      return List.of();
    }
    return FileSamples.read(source, schema, files -> files.samples().unknownCategories());
  }

  private static DataSplit read(DataSource source, long seed) {
    SourceSpec spec = source.spec();
    if (!spec.kind().namesFiles() && spec.kind() != SourceKind.SYNTHETIC) {
      if (!spec.argument().isEmpty()) {
        throw spec.refused("a bundled data set takes no argument");
      }
      spec.requireOptionsAmong(new TreeSet<>(List.of("mean", "std")));
    }
    boolean validates = spec.validates();
    DataSplit data =
        switch (spec.kind()) {
          case FASHION_MINI -> IdxFolder.normalized(spec, FashionMnist.openMini(seed, validates));
          case DIGITS -> IdxFolder.normalized(spec, Digits.open(seed, validates));
          case FASHION_MNIST -> IdxFolder.normalized(spec, FashionMnist.open(seed, validates));
          case SYNTHETIC -> SyntheticData.open(spec, seed);
          case IMAGES -> IdxFolder.normalized(spec, IdxFolder.open(spec, seed));
          case DATASET -> DatasetFile.open(spec, seed, null);
          case TABLE, LIBSVM, PATH -> FileSamples.split(source, seed);
        };
    return withStandIn(source, data);
  }

  /** Without a validation set, training rows give the learning curves. The test set never does. */
  private static DataSplit withStandIn(DataSource source, DataSplit data) {
    if (source.name().validates()) {
      return data;
    }
    DataSet rows = data.train().sample(STAND_IN_ROWS);
    String note =
        "no validation set: the validation scores are those of %,d training rows"
            .formatted(rows.size());
    return data.withHeldOut(rows, data.test())
        .withNotes(Stream.concat(data.notes().stream(), Stream.of(note)).toList());
  }

  static InputStream resource(String name) throws IOException {
    InputStream raw = DataSources.class.getResourceAsStream(name);
    if (raw == null) {
      throw new FileNotFoundException("no resource " + name + " in this build");
    }
    return DataFile.unzipped(raw);
  }

  static DataException unknown(SourceSpec source) {
    List<String> kinds = NAMES.stream().map(name -> name.split(":", 2)[0]).distinct().toList();
    return new UnknownDataException(
        "unknown data '%s'%s: no such file or built-in data set; known: %s"
            .formatted(
                source.path(),
                NearestName.question(source.argument().split(":", 2)[0], kinds),
                String.join(", ", NAMES)));
  }
}
