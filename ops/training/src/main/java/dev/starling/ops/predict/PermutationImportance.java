package dev.starling.ops.predict;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Parallel;
import dev.starling.model.Batch;
import dev.starling.model.Evaluator;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.params.ParameterVector;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;

/**
 * Measures by how much a model's loss rises when the values of one column are shuffled among the
 * rows (Breiman, "Random forests", 2001), as scikit-learn's {@code permutation_importance} does.
 * All features of a column move together. The loss is that of {@link Evaluator}, without weights.
 * Used by one thread.
 */
public final class PermutationImportance implements AutoCloseable {
  /** The seed of {@code evaluate} and of the report, which therefore give the same numbers. */
  public static final long SEED = 0;

  private static final int REPEATS = 5;
  private static final int MAX_ROWS = 10_000;
  private static final int BATCH_ROWS = 256;

  /** Each thread holds a copy of the rows and of the model. */
  private static final int MAX_THREADS = 4;

  private final List<FeatureColumn> columns;
  private final DataSet samples;
  private final long seed;
  private final ModelSpec kind;
  private final float[] parameters;
  private final Scorer own;

  /**
   * Prepares the measurement on {@code rows}, or on a random sample of {@value #MAX_ROWS} of them.
   *
   * @param schema the encoding of {@code rows}
   */
  public PermutationImportance(
      ModelSpec kind, float[] parameters, DataSchema schema, DataSet rows, long seed) {
    this.seed = seed;
    columns = schema.columns();
    int[] order = RandomStream.named(seed, "importance-rows", 0).permutation(rows.size());
    samples = rows.size() <= MAX_ROWS ? rows : rows.subset(Arrays.copyOf(order, MAX_ROWS));
    this.kind = kind;
    this.parameters = parameters;
    own = new Scorer();
  }

  /** Returns the number of rows that each pass scores. */
  public int rows() {
    return samples.size();
  }

  /** Returns the number of passes over the rows that {@link #measure} makes. */
  public long passes() {
    return 1 + (long) REPEATS * columns.size();
  }

  /** Makes one pass with a shuffled column, and returns its duration. */
  public long timePassNs(NanoClock clock) {
    long startNs = clock.nanoTime();
    own.shuffledLoss(0, columns.get(0).features(), RandomStream.named(seed, "importance", 0));
    return clock.nanoTime() - startNs;
  }

  /** Divides the columns among several threads, whose number does not affect the result. */
  public ColumnImportances measure() {
    double loss = own.lossOn(samples);
    int[] firstFeatures = new int[columns.size() + 1];
    for (int i = 0; i < columns.size(); i++) {
      firstFeatures[i + 1] = firstFeatures[i] + columns.get(i).features();
    }
    ColumnImportances.Column[] measured = new ColumnImportances.Column[columns.size()];
    Runtime heap = Runtime.getRuntime();
    int threads =
        threadsThatFit(
            Math.min(Parallel.THREADS, columns.size()),
            samples,
            heap.maxMemory() - heap.totalMemory() + heap.freeMemory());
    Parallel.forEach(
        threads,
        thread -> {
          try (Scorer scorer = new Scorer()) {
            for (int i = thread; i < measured.length; i += threads) {
              measured[i] = scorer.importance(i, firstFeatures[i], loss);
            }
          }
        });
    Arrays.sort(
        measured,
        Comparator.comparing(
            ColumnImportances.Column::mean, Comparator.nullsLast(Comparator.reverseOrder())));
    return new ColumnImportances(samples.size(), REPEATS, finiteOrNull(loss), List.of(measured));
  }

  /** Returns how many threads can shuffle {@code rows} in half of the free heap; at least 1. */
  static int threadsThatFit(int wanted, DataSet rows, long freeBytes) {
    long fitting = freeBytes / 2 / Math.max(1, ColumnShuffle.bytesOfCopy(rows));
    return (int) Math.max(1, Math.min(Math.min(MAX_THREADS, wanted), fitting));
  }

  @Override
  public void close() {
    own.close();
  }

  /** One thread's copy of the model. */
  private final class Scorer implements AutoCloseable {
    private final Model model = kind.create(samples.features(), samples.classes(), BATCH_ROWS);
    private final ParameterVector theta = ParameterVector.allocate(parameters.length);
    private final Batch batch = Batch.allocate(BATCH_ROWS, samples.features());

    Scorer() {
      theta.copyFrom(parameters);
    }

    ColumnImportances.Column importance(int index, int firstFeature, double loss) {
      FeatureColumn column = columns.get(index);
      RandomStream random = RandomStream.named(seed, "importance", index);
      double[] increases = new double[REPEATS];
      for (int repeat = 0; repeat < REPEATS; repeat++) {
        increases[repeat] =
            shuffledLoss(firstFeature, firstFeature + column.features(), random) - loss;
      }
      double mean = Arrays.stream(increases).sum() / REPEATS;
      double variance =
          Arrays.stream(increases).map(each -> (each - mean) * (each - mean)).sum() / REPEATS;
      return new ColumnImportances.Column(
          column.name(), finiteOrNull(mean), finiteOrNull(Math.sqrt(variance)));
    }

    double shuffledLoss(int first, int end, RandomStream random) {
      return lossOn(ColumnShuffle.apply(samples, first, end, random.permutation(samples.size())));
    }

    double lossOn(DataSet rows) {
      return Evaluator.evaluate(model, theta, rows, batch).loss();
    }

    @Override
    public void close() {
      CloseHelper.closeAll(batch, theta, model);
    }
  }

  private static Double finiteOrNull(double value) {
    return Double.isFinite(value) ? value : null;
  }
}
