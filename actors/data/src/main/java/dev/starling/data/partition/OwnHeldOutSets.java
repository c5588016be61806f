package dev.starling.data.partition;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Each learner's own rows of the validation and the test set. They are those of its client, or of
 * its entry in a {@link PartitionsFile}. A learner without such rows gets the share of each class
 * that it has of the training set, as in benchmarks of personalized federated learning.
 * Thread-safe.
 */
public final class OwnHeldOutSets {
  private final Division validation;
  private final Division test;

  private OwnHeldOutSets(Division validation, Division test) {
    this.validation = validation;
    this.test = test;
  }

  /**
   * Returns empty if nothing tells whose a row is.
   *
   * @param mayValidate accepts the validation rows that the screening has kept
   */
  public static Optional<OwnHeldOutSets> of(
      DataSplit data,
      Partitions partitions,
      Optional<PartitionsFile> file,
      IntPredicate mayValidate) {
    if (data.train().classes() == 0 && file.isEmpty() && partitions.clientNames().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new OwnHeldOutSets(
            divide(
                data.validation(), partitions, given(data, partitions, file, false), mayValidate),
            divide(data.test(), partitions, given(data, partitions, file, true), _ -> true)));
  }

  public DataSet validation(int learner) {
    return validation.of(learner);
  }

  public DataSet test(int learner) {
    return test.of(learner);
  }

  /** Returns a hash of all learners' rows that is the same on every machine. */
  public int fingerprint() {
    return Arrays.deepHashCode(new int[][][] {validation.rows, test.rows});
  }

  /** Says how many rows the learners have. */
  public String describe() {
    return "each learner is scored on its own rows: %s for validation, and %s for testing"
        .formatted(validation.sizes(), test.sizes());
  }

  private static int[][] given(
      DataSplit data, Partitions partitions, Optional<PartitionsFile> file, boolean isTest) {
    if (file.isPresent()) {
      return file.get().heldOutRows(data, isTest);
    }
    IntFunction<int[]> ofClient =
        isTest ? data.clients()::testRows : data.clients()::validationRows;
    return IntStream.range(0, partitions.learners())
        .mapToObj(partitions.clientNames().isEmpty() ? _ -> new int[0] : ofClient)
        .toArray(int[][]::new);
  }

  private static Division divide(
      DataSet set, Partitions partitions, int[][] rows, IntPredicate isUsable) {
    Arrays.setAll(rows, learner -> Arrays.stream(rows[learner]).filter(isUsable).toArray());
    int[][] ofClass = new int[set.classes()][];
    Arrays.setAll(
        ofClass,
        label ->
            IntStream.range(0, set.size())
                .filter(row -> set.target(row) == label)
                .filter(isUsable)
                .toArray());
    double[] totals = new double[set.classes()];
    for (int learner = 0; learner < rows.length; learner++) {
      int[] counts = partitions.classCounts(learner);
      Arrays.setAll(totals, label -> totals[label] + counts[label]);
    }
    double[] before = new double[set.classes()];
    for (int learner = 0; learner < rows.length; learner++) {
      int[] counts = partitions.classCounts(learner);
      if (rows[learner].length == 0) {
        rows[learner] = shareOf(ofClass, before, counts, totals);
      }
      Arrays.setAll(before, label -> before[label] + counts[label]);
    }
    return new Division(set, rows, IntStream.range(0, set.size()).filter(isUsable).toArray());
  }

  /**
   * Returns a learner's slice of each class. If all round to nothing, it gets the rows of its most
   * frequent class.
   *
   * @param before the training samples of the learners before it, by class
   */
  private static int[] shareOf(int[][] ofClass, double[] before, int[] counts, double[] totals) {
    int[] rows =
        IntStream.range(0, counts.length)
            .flatMap(label -> {
              double perSample = ofClass[label].length / Math.max(1, totals[label]);
              return Arrays.stream(
                  ofClass[label],
                  (int) Math.round(perSample * before[label]),
                  (int) Math.round(perSample * (before[label] + counts[label])));
            })
            .sorted()
            .toArray();
    return rows.length > 0
        ? rows
        : IntStream.range(0, counts.length)
            .boxed()
            .max(Comparator.comparingInt(label -> counts[label]))
            .map(label -> ofClass[label])
            .orElse(rows);
  }

  /** A learner without rows has all that are usable. */
  private static final class Division {
    private final DataSet set;
    private final DataSet whole;
    private final int[][] rows;
    private final Map<Integer, DataSet> copies = new ConcurrentHashMap<>();

    Division(DataSet set, int[][] rows, int[] usable) {
      whole = usable.length == set.size() ? set : set.subset(usable);
      this.set = set;
      this.rows = rows;
    }

    DataSet of(int learner) {
      return rows[learner].length == 0
          ? whole
          : copies.computeIfAbsent(learner, id -> set.subset(rows[id]));
    }

    String sizes() {
      IntSummaryStatistics sizes =
          Arrays.stream(rows)
              .mapToInt(own -> own.length == 0 ? whole.size() : own.length)
              .summaryStatistics();
      long without = Arrays.stream(rows).filter(own -> own.length == 0).count();
      return String.format(Locale.ROOT, "%,d to %,d", sizes.getMin(), sizes.getMax())
          + (without == 0 ? "" : " (the whole set for %d without any)".formatted(without));
    }
  }
}
