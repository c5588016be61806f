package dev.starling.data.sample;

import dev.starling.data.Clients;
import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.HeapFullException;
import dev.starling.data.Parallel;
import dev.starling.data.RowLayout;
import dev.starling.data.Scale;
import dev.starling.data.ShareableText;
import dev.starling.data.SourceRows;
import dev.starling.data.SparseRows;
import dev.starling.data.preprocessing.CompactRows;
import dev.starling.data.preprocessing.MedianImputer;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.preprocessing.RobustScaling;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.table.block.ColumnBlock;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Loads a file's samples directly into scaled training, validation and test sets. The samples are
 * visited in several passes, so that memory holds only the float32 features: one pass fits the
 * scales and another fills the arrays.
 *
 * <p>Numeric features and a regression target are standardized to mean 0 and standard deviation 1
 * over the rows used for fitting. Missing values are imputed with the median of those rows. Sparse
 * files go through {@link SparseReader} instead.
 */
public final class SampleReader {
  private final SampleFile file;

  /** Index of each sample's split. */
  private final byte[] partOf;

  private final int[] sizes;
  private final float[][] features;
  private final float[][] targets;

  /** Null for a dense file. */
  private final SparseReader sparse;

  private SparseRows[] sparseFeatures;

  /** Index of the split on which scales and medians are fitted, or {@link #ALL}. */
  private final int fittedPart;

  /** Selects all splits for fitting. */
  private static final int ALL = -1;

  private SampleReader(SampleFile file, byte[] partOf, int parts, int fittedPart) {
    this.file = file;
    this.partOf = partOf;
    this.fittedPart = fittedPart;
    sizes = new int[parts];
    for (byte part : partOf) {
      sizes[part]++;
    }
    features = new float[parts][];
    targets = new float[parts][];
    sparse = file.sparse().map(rows -> new SparseReader(file.name(), rows, partOf)).orElse(null);
  }

  /** Splits the samples at random into training, validation and test sets, without scaling. */
  public static DataSplit split(SampleFile file, long seed, List<String> notes) {
    return split(
        file,
        HoldOut.parts(file.name(), file.size(), seed, true, true),
        null,
        false,
        null,
        null,
        notes);
  }

  /**
   * Splits the samples when the validation or test set may come from a separate file.
   *
   * @param partOf the set of each sample; see {@link StratifiedHoldOut}
   * @param known the preprocessing to apply; null to fit one
   * @param isScaled whether to standardize with the training set's statistics
   * @param validation null if the set is part of {@code file}; likewise {@code test}
   */
  public static DataSplit split(
      SampleFile file,
      byte[] partOf,
      DataSchema known,
      boolean isScaled,
      OtherPart validation,
      OtherPart test,
      List<String> notes) {
    SampleReader reader = new SampleReader(file, partOf, 3, 0);
    DataSchema schema = reader.read(known, isScaled);
    DataSet train = reader.weighted(reader.part(0, " train", schema));
    OtherPart drawn = any -> reader.sizes[1] == 0 ? train : reader.part(1, " validation", schema);
    return new DataSplit(
        train,
        (validation == null ? drawn : validation).read(schema),
        test == null ? reader.part(2, " test", schema) : test.read(schema),
        schema,
        withScalingNotes(notes, schema));
  }

  /**
   * Fits a schema on a sample of the training set.
   *
   * @param exact replaces the means and deviations of the sample by those of all training rows
   */
  public static DataSchema fit(
      SampleFile sample, boolean isScaled, UnaryOperator<DataSchema> exact) {
    return new SampleReader(sample, new byte[sample.size()], 1, ALL).fitAndFill(isScaled, exact);
  }

  /** Stores the rows, and returns their schema: {@code known}, or a fitted one if that is null. */
  private DataSchema read(DataSchema known, boolean isScaled) {
    if (known == null) {
      return fitAndFill(isScaled, UnaryOperator.identity());
    }
    fill(known);
    return known;
  }

  private static List<String> withScalingNotes(List<String> notes, DataSchema schema) {
    return Stream.concat(notes.stream(), RobustScaling.notes(schema).stream()).toList();
  }

  /** Adds the file's sample weights to the first split. */
  private DataSet weighted(DataSet first) {
    double[] weights = file.weights();
    return weights == null
        ? first
        : first.withWeights(SampleWeights.normalized(file.name(), weights, partOf, 0));
  }

  /** A validation or test set in a separate file. */
  public interface OtherPart {
    /** Reads the set, encoded according to {@code schema}. */
    DataSet read(DataSchema schema);
  }

  /**
   * Splits evaluation-only samples into validation and test sets.
   *
   * @param partOf see {@link HoldOut#evaluationParts}
   * @param known the preprocessing to apply; null to fit one on all samples
   */
  public static DataSplit evaluationSets(
      SampleFile file, byte[] partOf, DataSchema known, boolean isScaled, List<String> notes) {
    SampleReader reader = new SampleReader(file, partOf, 3, ALL);
    DataSchema schema = reader.read(known, isScaled);
    DataSet validation = reader.part(1, " validation", schema);
    List<String> all = known == null ? withScalingNotes(notes, schema) : List.of();
    return new DataSplit(
        validation,
        validation,
        reader.part(2, " test", schema),
        schema,
        all,
        Clients.NONE,
        partOf,
        SourceRows.of(partOf));
  }

  /** Reads all samples, encoded according to {@code schema}. */
  public static DataSet all(SampleFile file, DataSchema schema) {
    if (file.size() == 0) {
      throw ShareableText.attach(
          new DataException(file.name() + " contains no sample with a target"),
          "no row has a target; at least one is needed");
    }
    SampleReader reader = new SampleReader(file, new byte[file.size()], 1, ALL).fill(schema);
    return reader.weighted(reader.part(0, "", schema));
  }

  private DataSet part(int part, String suffix, DataSchema schema) {
    String name = file.name() + suffix;
    int classes = schema.target().classes().size();
    if (sparse != null) {
      return new DataSet(name, classes, sparseFeatures[part], targets[part]);
    }
    RowLayout layout = RowLayout.compact(schema);
    BitSet missing = MedianImputer.impute(features[part], schema, layout);
    return new DataSet(name, layout, classes, features[part], targets[part]).withMissing(missing);
  }

  private boolean isFitted(int part) {
    return fittedPart == ALL || fittedPart == part;
  }

  /** Returns the schema with fitted scales. */
  private DataSchema measured(UnaryOperator<DataSchema> exact) {
    DataSchema plain = file.schema();
    if (sparse != null) {
      return sparse.measured(plain, this::isFitted);
    }
    DataSchema standardized = exact.apply(standardized(plain));
    int rows = fittedPart == ALL ? partOf.length : sizes[fittedPart];
    return file.hasRobustScaling()
        ? RobustScaling.fit(standardized, rows, this::forEachFitted)
        : standardized;
  }

  private void forEachFitted(IntPredicate isWanted, Consumer<SampleBlock> sink) {
    int[] fitted = {0};
    file.forEachBlock(row -> isFitted(partOf[row]) && isWanted.test(fitted[0]++), sink);
  }

  /**
   * Standardizes numbers and trends only. One-hot features stay 0 and 1: standardizing would make a
   * rare category a hundred times larger than the other features. Threads divide the columns rather
   * than the rows, so that the sums keep their rounding.
   */
  private DataSchema standardized(DataSchema plain) {
    int[] numeric = plain.numericColumns();
    List<Moments> columns = Stream.generate(Moments::new).limit(numeric.length).toList();
    Moments ofTargets = new Moments();
    int side = Math.min(Moments.INTERLEAVED, 1 + numeric.length / Parallel.THREADS);
    int[] next = {0};
    file.forEachBlock(
        any -> true,
        block -> {
          int[] rows = ColumnBlock.indices(block.rows(), any -> isFitted(partOf[next[0]++]));
          Parallel.forEach(
              (numeric.length + side - 1) / side,
              group -> {
                int from = group * side;
                int to = Math.min(numeric.length, from + side);
                SampleBlock.Values[] values = new SampleBlock.Values[to - from];
                Arrays.setAll(values, i -> block.column(numeric[from + i]));
                Moments.add(columns.subList(from, to), values, rows);
              });
          Arrays.stream(rows).forEach(row -> ofTargets.add(block.targets()[row]));
        });
    return plain.rescaled(
        i -> columns.get(Arrays.binarySearch(numeric, i)).scale(), ofTargets.scale());
  }

  /** Fits the scales, stores the scaled rows, and then fits the medians on those. */
  private DataSchema fitAndFill(boolean isScaled, UnaryOperator<DataSchema> exact) {
    DataSchema scaled = isScaled ? measured(exact) : file.schema();
    fill(scaled);
    return sparse != null
        ? scaled
        : MedianImputer.fit(
            scaled, fittedPart == ALL ? List.of(features) : List.of(features[fittedPart]));
  }

  private SampleReader fill(DataSchema schema) {
    if (sparse != null) {
      sparseFeatures = sparse.read(schema, sizes, targets);
      return this;
    }
    CompactRows rows = new CompactRows(schema);
    int width = rows.layout().values();
    allocate(width);
    int[] next = new int[sizes.length];
    Scale ofTarget = schema.target().scale();
    Parallel.<float[][]>inOrder(
        ColumnBlock.maxAhead(width),
        tasks ->
            file.forEachBlock(
                any -> true,
                block -> {
                  float[][] sets = new float[block.rows()][];
                  int[] offsets = new int[sets.length];
                  int first = Arrays.stream(next).sum();
                  for (int row = 0; row < sets.length; row++) {
                    int part = partOf[first + row];
                    sets[row] = features[part];
                    offsets[row] = next[part] * width;
                    targets[part][next[part]++] = ofTarget.apply(block.targets()[row]);
                  }
                  tasks.accept(() -> rows.store(block, sets, offsets));
                }),
        stored -> {});
    return this;
  }

  private void allocate(int width) {
    try {
      for (int part = 0; part < sizes.length; part++) {
        features[part] = floats(sizes[part], width);
        targets[part] = new float[sizes[part]];
      }
    } catch (OutOfMemoryError full) {
      long bytes = (long) partOf.length * (width + 1) * Float.BYTES;
      throw HeapFullException.of(file.name(), bytes, full);
    }
  }

  private float[] floats(int rows, int width) {
    long count = (long) rows * width;
    if (count > Integer.MAX_VALUE - 8) {
      throw new DataException(
          ("%s has %,d samples of %,d features; the training, validation or test set would "
                  + "exceed 2^31 values")
              .formatted(file.name(), rows, width));
    }
    return new float[(int) count];
  }
}
