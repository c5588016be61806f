package dev.starling.data.libsvm;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.NumberedColumns;
import dev.starling.data.Scale;
import dev.starling.data.SourceSpec;
import dev.starling.data.Target;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.preprocessing.Scaling;
import dev.starling.data.sample.SampleFile;
import dev.starling.data.sample.SparseSamples;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.encoding.LabelGuess;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.format.TableLimits;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.ObjLongConsumer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The samples of a file in LIBSVM's text format (Chang and Lin, "LIBSVM: a library for support
 * vector machines", 2011). Indices are one-based, or zero-based if any line uses index 0; absent
 * features are 0. The largest index, or {@code features=N}, sets the number of features.
 *
 * <p>From reading version 3 on, a file is stored sparsely if at most {@value #MAX_SPARSE_PERCENT} %
 * of its values are not 0 and its features need not be centred.
 */
public final class LibsvmSamples implements SampleFile, SparseSamples {
  public static final Set<String> OPTIONS = new TreeSet<>(LabelGuess.OPTIONS);

  static {
    OPTIONS.add("features");
    OPTIONS.addAll(List.of("encoding", "validation", "test"));
  }

  private static final int MAX_SPARSE_PERCENT = 15;

  private final TextFile file;
  private final CategoryIndex labelTexts = new CategoryIndex(TableSurvey.CLASSES_MAX);
  private Labels labels;
  private DataSchema schema;
  private int first = Integer.MAX_VALUE;
  private int last;
  private final int[] nonZeros;
  private boolean isSparse;
  private int size;
  private final boolean takesWeights;
  private boolean hasWeights;
  private long allNonZeros;

  private LibsvmSamples(TextFile file, boolean takesWeights, int firstKept, int lastKept) {
    IntStream.Builder counts = IntStream.builder();
    this.takesWeights = takesWeights;
    this.file = file;
    forEachLine((line, number) -> {
      size = Math.addExact(size, 1);
      int count = nonZeros(line, firstKept, lastKept);
      counts.add(count);
      allNonZeros += count;
      // Each sample has its count, its target and its non-zeros in memory at least.
      TableLimits.requireFirstRows(file.name(), file.scannedLines(), size, 2L * size + allNonZeros);
      hasWeights |= !Double.isNaN(line.weight());
      labelTexts.add(line.label(), number);
      if (line.size() > 0) {
        first = Math.min(first, line.index(0));
        last = Math.max(last, line.index(line.size() - 1));
      }
    });
    if (size == 0) {
      throw new DataException(file.name() + " is empty; at least one sample is needed");
    }
    first = Math.min(first, 1);
    nonZeros = counts.build().toArray();
  }

  private static int nonZeros(LibsvmLine line, int first, int last) {
    int count = 0;
    for (int i = 0; i < line.size(); i++) {
      count += isKept(line, i, first, last) ? 1 : 0;
    }
    return count;
  }

  private static boolean isKept(LibsvmLine line, int i, int first, int last) {
    return line.value(i) != 0 && line.index(i) >= first && line.index(i) <= last;
  }

  private boolean hasFewNonZeros() {
    double values = size * (last - (double) first + 1);
    return 100.0 * allNonZeros <= MAX_SPARSE_PERCENT * values;
  }

  /** Opens a file and infers its schema. */
  public static LibsvmSamples of(TextFile file, SourceSpec spec) {
    ReadingVersion reading = ReadingVersion.of(spec);
    LibsvmSamples samples =
        new LibsvmSamples(file, reading.has(ReadingRule.LIBSVM_WEIGHTS), 0, Integer.MAX_VALUE);
    int wanted = spec.whole("features", 0, 1);
    if (wanted > 0 && samples.last - samples.first >= wanted) {
      throw spec.refused(
          "features=%d, but the file contains feature %d".formatted(wanted, samples.last));
    }
    samples.last = wanted > 0 ? samples.first + wanted - 1 : Math.max(samples.last, samples.first);
    TableLimits.requireFeatures(file.name(), samples.last - (long) samples.first + 1);
    samples.labels =
        new LabelGuess(file.name(), "the label", spec, new NumberText(false), true)
            .of(samples.labelTexts);
    samples.isSparse =
        reading.has(ReadingRule.SPARSE_LIBSVM)
            && samples.hasFewNonZeros()
            && !Scaling.asksForCentring(spec);
    if (!samples.isSparse) {
      TableLimits.requireSamples(file.name(), samples.size, samples.last - samples.first + 1);
    }
    NumberedColumns columns = NumberedColumns.of(samples.first, samples.last - samples.first + 1);
    samples.schema = new DataSchema(columns, new Target("", samples.labels.classes(), Scale.NONE));
    return samples;
  }

  /**
   * Opens a file with the features of {@code schema}, ignoring any other indices.
   *
   * @throws DataException if the schema does not come from a LIBSVM file
   */
  public static LibsvmSamples like(TextFile file, DataSchema schema, ReadingVersion reading) {
    int first = firstIndex(file, schema);
    int last = first + schema.features() - 1;
    LibsvmSamples samples = new LibsvmSamples(file, takesWeights(schema), first, last);
    samples.first = first;
    samples.last = last;
    samples.isSparse =
        reading.has(ReadingRule.SPARSE_LIBSVM)
            && samples.hasFewNonZeros()
            && schema.scales().stream().allMatch(scale -> scale.apply(0) == 0);
    samples.labels = Labels.known(file.name(), "the label", schema.target(), new NumberText(false));
    samples.schema = schema;
    return samples;
  }

  /** Returns false for a model whose class names have a colon, which then starts no weight. */
  static boolean takesWeights(DataSchema schema) {
    return schema.target().classes().stream().noneMatch(name -> name.contains(":"));
  }

  /**
   * Returns the LIBSVM index, 0 or 1, of the first feature of {@code schema}.
   *
   * @throws DataException if the schema does not come from a LIBSVM file
   */
  static int firstIndex(TextFile file, DataSchema schema) {
    String name = schema.columns().get(0).name();
    boolean isNumbered = name.equals("0") || name.equals("1");
    if (!isNumbered || schema.columns().size() != schema.features()) {
      throw new DataException(
          "%s has numbered features, but the model expects named columns such as '%s'"
              .formatted(file.name(), name));
    }
    return Integer.parseInt(name);
  }

  @Override
  public String name() {
    return file.name();
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public DataSchema schema() {
    return schema;
  }

  @Override
  public void forEachBlock(IntPredicate isWanted, Consumer<SampleBlock> sink) {
    int width = last - first + 1;
    List<double[]> rows = new ArrayList<>();
    int[] sample = {0};
    forEachSparse((features, values, count, target) -> {
      if (isWanted.test(sample[0]++)) {
        double[] row = new double[width + 1];
        for (int i = 0; i < count; i++) {
          row[features[i]] = values[i];
        }
        row[width] = target;
        rows.add(row);
      }
      if (rows.size() == ColumnBlock.maxRows(width) || sample[0] == size) {
        sink.accept(blockOf(List.copyOf(rows), width));
        rows.clear();
      }
    });
  }

  /**
   * @param rows each has {@code width} features, and then its target
   */
  private static SampleBlock blockOf(List<double[]> rows, int width) {
    char[] codes = new char[rows.size()];
    for (int row = 0; row < codes.length; row++) {
      codes[row] = (char) row;
    }
    IntFunction<double[]> column = index -> rows.stream().mapToDouble(row -> row[index]).toArray();
    return new SampleBlock(
        column.apply(width), index -> new SampleBlock.Values(codes, column.apply(index)));
  }

  @Override
  public double[] targets() {
    DoubleStream.Builder targets = DoubleStream.builder();
    forEachLine((line, number) -> targets.add(labels.of(line.label(), number)));
    return targets.build().toArray();
  }

  @Override
  public Optional<SparseSamples> sparse() {
    return isSparse ? Optional.of(this) : Optional.empty();
  }

  @Override
  public int entries(int sample) {
    return nonZeros[sample];
  }

  @Override
  public void forEachSparse(SparseSamples.Sink sink) {
    int[] features = new int[Arrays.stream(nonZeros).max().orElse(0)];
    double[] values = new double[features.length];
    forEachLine((line, number) -> {
      int count = 0;
      for (int i = 0; i < line.size(); i++) {
        if (isKept(line, i, first, last)) {
          features[count] = line.index(i) - first;
          values[count++] = line.value(i);
        }
      }
      sink.accept(features, values, count, labels.of(line.label(), number));
    });
  }

  @Override
  public double[] weights() {
    if (!hasWeights) {
      return null;
    }
    DoubleStream.Builder weights = DoubleStream.builder();
    forEachLine((line, number) -> weights.add(Double.isNaN(line.weight()) ? 1 : line.weight()));
    return weights.build().toArray();
  }

  private void forEachLine(ObjLongConsumer<LibsvmLine> action) {
    LibsvmLine.forEach(file, takesWeights, action);
  }
}
