package dev.starling.data.sample;

import dev.starling.data.DataException;
import dev.starling.data.DataSet;
import dev.starling.data.ShareableText;
import java.util.Arrays;
import java.util.stream.IntStream;

/** Validates and normalizes the weights of samples in the training loss. Stateless. */
public final class SampleWeights {
  private SampleWeights() {}

  /**
   * Returns {@code weight} if it is a number of at least 0.
   *
   * @param weight NaN if {@code text} is not a number
   * @throws DataException otherwise
   */
  public static double checked(double weight, String text, String file, long line) {
    if (!(weight >= 0)) {
      throw ShareableText.attach(
          new DataException(
              "%s: row %d has the sample weight '%s'; expected a number of at least 0"
                  .formatted(file, line, text)),
          "the sample weight in row %d is not a number of at least 0",
          line);
    }
    return weight;
  }

  /**
   * Returns the held-out validation rows with their weights; unchanged if none of them has any
   * weight.
   *
   * @param partOf the split of each sample of {@code file}
   */
  public static DataSet ofValidation(DataSet validation, SampleFile file, byte[] partOf) {
    double[] weights = file.weights();
    byte part = StratifiedHoldOut.VALIDATION;
    boolean hasWeight =
        weights != null
            && IntStream.range(0, partOf.length)
                .anyMatch(row -> partOf[row] == part && weights[row] > 0);
    return hasWeight
        ? validation.withWeights(normalized(file.name(), weights, partOf, part))
        : validation;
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
    double mean = Arrays.stream(chosen).map(weight -> weight / chosen.length).sum();
    if (mean == 0) {
      throw ShareableText.attach(
          new DataException(file + ": all training samples have the weight 0"),
          "all training samples have the weight 0");
    }
    float[] normalized = new float[chosen.length];
    for (int i = 0; i < chosen.length; i++) {
      normalized[i] = (float) (chosen[i] / mean);
    }
    return normalized;
  }
}
