package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.ShareableText;
import dev.starling.data.table.block.Column;
import java.util.Arrays;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Validates and normalizes the weights of samples in the training loss. Stateless. */
public final class SampleWeights {
  public static final String UNWEIGHTED_VALIDATION =
      "the validation set has no sample weights, so the validation loss is unweighted";

  private SampleWeights() {}

  /** Returns the warning about weights that only scores need, and that therefore stop no run. */
  public static String unusable(DataException fault) {
    return "warning: " + fault.getMessage() + "; the rows of that file are scored without weights";
  }

  /**
   * Returns the sets of {@link SampleReader#evaluationSets} with the weights of their file, if it
   * has usable ones.
   */
  public static DataSplit ofEvaluationSets(DataSplit sets, SampleFile file) {
    try {
      return sets.withHeldOut(
          ofHeldOut(sets.validation(), file, sets.setOfRow(), StratifiedHoldOut.VALIDATION),
          ofHeldOut(sets.test(), file, sets.setOfRow(), StratifiedHoldOut.TEST));
    } catch (DataException fault) {
      return sets.withNotes(
          Stream.concat(sets.notes().stream(), Stream.of(unusable(fault))).toList());
    }
  }

  /** Returns whether a held-out file has the training file's column of weights. */
  public static boolean areIn(Predicate<String> hasColumn, String column) {
    // In a file without weights, a column's number would select another column.
    return !column.matches("\\d*") && hasColumn.test(column);
  }

  /**
   * Returns the weight of each row.
   *
   * @throws DataException if one is not a number of at least 0
   */
  public static double[] of(Column cells, long[] lines, String file) {
    double[] weights = new double[lines.length];
    for (int row = 0; row < lines.length; row++) {
      weights[row] = cells.number(cells.codes()[row]);
      if (!(weights[row] >= 0)) {
        throw invalid(cells.textInRow(row), file, lines[row]);
      }
    }
    return weights;
  }

  /** Returns {@code weight}, which is NaN if {@code text} is no number, if it is at least 0. */
  public static double checked(double weight, String text, String file, long line) {
    if (!(weight >= 0)) {
      throw invalid(text, file, line);
    }
    return weight;
  }

  private static DataException invalid(String text, String file, long line) {
    return ShareableText.attach(
        new DataException(
            "%s: row %d has the sample weight '%s'; expected a number of at least 0"
                .formatted(file, line, text)),
        "the sample weight in row %d is not a number of at least 0",
        line);
  }

  /**
   * Returns the rows of a held-out set with their weights; unchanged if none of them has any.
   *
   * @param partOf the split of each sample of {@code file}
   */
  public static DataSet ofHeldOut(DataSet set, SampleFile file, byte[] partOf, byte part) {
    double[] weights = file.weights();
    boolean hasWeight =
        weights != null
            && IntStream.range(0, partOf.length)
                .anyMatch(row -> partOf[row] == part && weights[row] > 0);
    return hasWeight ? set.withWeights(normalized(file.name(), weights, partOf, part)) : set;
  }

  /**
   * Returns the weights of the samples in one split, scaled to a mean of 1 so that the learning
   * rate keeps its meaning.
   *
   * @param partOf the split of each sample
   * @throws DataException if all those weights are 0
   */
  static float[] normalized(String file, double[] weights, byte[] partOf, int part) {
    double[] chosen =
        IntStream.range(0, partOf.length)
            .filter(row -> partOf[row] == part)
            .mapToDouble(row -> weights[row])
            .toArray();
    return divided(chosen, chosen.length, requirePositive(file, mean(chosen, chosen.length)));
  }

  static double mean(double[] weights, int rows) {
    return Arrays.stream(weights, 0, rows).map(weight -> weight / rows).sum();
  }

  /** Returns the mean weight of the training set, unless it is 0. */
  public static double requirePositive(String file, double mean) {
    if (mean == 0) {
      throw ShareableText.attach(
          new DataException(file + ": all training samples have the weight 0"),
          "all training samples have the weight 0");
    }
    return mean;
  }

  static float[] divided(double[] weights, int rows, double mean) {
    float[] divided = new float[rows];
    for (int i = 0; i < rows; i++) {
      divided[i] = (float) (weights[i] / mean);
    }
    return divided;
  }
}
