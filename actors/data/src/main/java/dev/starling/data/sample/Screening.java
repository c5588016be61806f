package dev.starling.data.sample;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The held-out rows that may take part in a decision: all but {@link Outliers} and copies of
 * training rows. Reported test scores still cover the whole test set, and the warnings say why they
 * may mislead.
 *
 * @param validationRows the rows of the unscreened set that remain; must not be modified
 * @param warnings one sentence each; they quote values of the data
 */
public record Screening(
    DataSet validation, BitSet validationRows, DataSet test, List<String> warnings) {
  private static final int MAX_LISTED = 3;

  /** Fewer rows choose a model no better than copies do. */
  private static final int MIN_ROWS_BESIDE_COPIES = 20;

  /** Returns the held-out sets as they are. */
  public static Screening none(DataSplit data) {
    return keeping(data.validation(), all(data.validation()), data.test(), List.of());
  }

  /**
   * Screens a run's data against its training set.
   *
   * @param isValidationSeparate whether the set has a file of its own, so that no split has kept
   *     copies out of it; likewise {@code isTestSeparate}
   */
  public static Screening of(DataSplit data, boolean isValidationSeparate, boolean isTestSeparate) {
    DataSet train = data.train();
    List<String> warnings = new ArrayList<>();
    Outliers.ofTarget(train, train, data.schema(), Outliers.OF_TRAINING)
        .ifPresent(found ->
            warnings.add(
                "the training set has %s, which dominates the training loss; correct or remove such rows"
                    .formatted(found.describe())));
    DataSet validation = data.validation();
    int[] rows =
        isValidationSeparate
            ? validationWithoutCopies(validation, train, warnings)
            : all(validation);
    DataSet test = data.test();
    if (isTestSeparate) {
      test = testWithoutCopies(test, train, warnings);
    }
    return keeping(
        validation,
        Arrays.stream(
                validationWithoutOutliers(subset(validation, rows), train, data.schema(), warnings))
            .map(row -> rows[row])
            .toArray(),
        testWithoutOutliers(test, train, data.schema(), warnings),
        warnings);
  }

  /** Screens held-out data against their own test set, where nodes share no training rows. */
  public static Screening ofHeldOut(DataSplit data) {
    List<String> warnings = new ArrayList<>();
    return keeping(
        data.validation(),
        validationWithoutOutliers(data.validation(), data.test(), data.schema(), warnings),
        testWithoutOutliers(data.test(), data.test(), data.schema(), warnings),
        warnings);
  }

  private static Screening keeping(
      DataSet validation, int[] rows, DataSet test, List<String> warnings) {
    BitSet kept = new BitSet();
    Arrays.stream(rows).forEach(kept::set);
    return new Screening(subset(validation, rows), kept, test, warnings);
  }

  private static int[] validationWithoutOutliers(
      DataSet validation, DataSet reference, DataSchema schema, List<String> warnings) {
    return rest(validation, validationOutliers(validation, reference, schema, warnings), 1);
  }

  /** Returns the outliers among the validation rows, and adds a warning unless all or none are. */
  public static BitSet validationOutliers(
      DataSet validation, DataSet reference, DataSchema schema, List<String> warnings) {
    List<Outliers> found = ofTargetAndWeights(validation, reference, schema);
    found.addAll(Outliers.ofFeatures(validation, reference, schema));
    if (rest(validation, rowsOf(found), 1).length < validation.size()) {
      warnings.add(
          "the validation set has %s; validation leaves out such rows, which would decide the best model and the end of the run"
              .formatted(listed(found)));
    }
    return rowsOf(found);
  }

  /** Returns the test rows without outliers, and adds a warning if there are any. */
  public static DataSet testWithoutOutliers(
      DataSet test, DataSet reference, DataSchema schema, List<String> warnings) {
    List<Outliers> found = ofTargetAndWeights(test, reference, schema);
    // A classifier's scores bound what one row can cost.
    if (test.classes() == 0) {
      found.addAll(Outliers.ofFeatures(test, reference, schema));
    }
    if (!found.isEmpty()) {
      warnings.add(
          "the test set has %s; such rows can decide the test scores, which then do not hold on other rows"
              .formatted(listed(found)));
    }
    return without(test, rowsOf(found), 1);
  }

  private static List<Outliers> ofTargetAndWeights(
      DataSet set, DataSet reference, DataSchema schema) {
    List<Outliers> found = new ArrayList<>();
    Outliers.ofTarget(set, reference, schema, Outliers.OF_HELD_OUT).ifPresent(found::add);
    Outliers.ofWeights(set, reference).ifPresent(found::add);
    return found;
  }

  private static int[] validationWithoutCopies(
      DataSet validation, DataSet train, List<String> warnings) {
    BitSet copies = RowCopies.ofTrainingRows(validation, train);
    int[] rest = rest(validation, copies, MIN_ROWS_BESIDE_COPIES);
    if (!copies.isEmpty()) {
      warnings.add(
          "%,d of the %,d validation rows are duplicates of training rows, %s"
              .formatted(
                  copies.cardinality(),
                  validation.size(),
                  rest.length < validation.size()
                      ? "so validation leaves them out"
                      : "so validation favours a model that memorizes; give --validation other rows, or omit it"));
    }
    return rest;
  }

  /** Returns the test rows without copies of training rows, and adds a warning if there are any. */
  public static DataSet testWithoutCopies(DataSet test, DataSet train, List<String> warnings) {
    BitSet copies = RowCopies.ofTrainingRows(test, train);
    if (!copies.isEmpty()) {
      warnings.add(
          "%,d of the %,d test rows are duplicates of training rows, so the test scores may not hold on fresh rows"
              .formatted(copies.cardinality(), test.size()));
    }
    return without(test, copies, MIN_ROWS_BESIDE_COPIES);
  }

  private static BitSet rowsOf(List<Outliers> found) {
    BitSet rows = new BitSet();
    found.forEach(each -> rows.or(each.rows()));
    return rows;
  }

  private static String listed(List<Outliers> found) {
    return String.join(" and ", found.stream().limit(MAX_LISTED).map(Outliers::describe).toList())
        + (found.size() > MAX_LISTED ? ", and outliers in further columns" : "");
  }

  private static DataSet without(DataSet set, BitSet rows, int minRows) {
    return subset(set, rest(set, rows, minRows));
  }

  private static DataSet subset(DataSet set, int[] rows) {
    return rows.length == set.size() ? set : set.subset(rows);
  }

  private static int[] all(DataSet set) {
    return IntStream.range(0, set.size()).toArray();
  }

  /** Returns all rows if fewer than {@code minRows} rows with any weight would remain. */
  private static int[] rest(DataSet set, BitSet rows, int minRows) {
    if (rows.isEmpty()) {
      return all(set);
    }
    int[] rest =
        IntStream.range(0, set.size())
            .filter(row -> !rows.get(row) && set.weight(row) > 0)
            .toArray();
    return rest.length < minRows ? all(set) : rest;
  }
}
