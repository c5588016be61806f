package dev.starling.summary;

import dev.starling.model.ScoreAccumulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The class distribution of a test set, and one model's scores per class.
 *
 * @param largest the majority class; the first in case of a tie
 * @param largestShare its share of the samples, which is the accuracy of always predicting it
 * @param balancedAccuracy mean recall of the classes that have samples; null without a model
 * @param rows scores in the order of class indexes; null without a model
 */
public record ClassesSummary(
    String largest, double largestShare, Double balancedAccuracy, List<ClassScore> rows) {
  public ClassesSummary {
    balancedAccuracy = Finite.orNull(balancedAccuracy);
    rows = rows == null ? null : List.copyOf(rows);
  }

  /** Returns the class distribution without scores. */
  static ClassesSummary of(List<String> names, int[] samples) {
    int largest = 0;
    long all = 0;
    for (int each = 0; each < samples.length; each++) {
      largest = samples[each] > samples[largest] ? each : largest;
      all += samples[each];
    }
    return new ClassesSummary(names.get(largest), (double) samples[largest] / all, null, null);
  }

  /** Returns the class distribution with a model's scores, from rows that count once each. */
  static ClassesSummary of(List<String> names, ScoreAccumulator scores) {
    int[] samples = new int[names.size()];
    List<ClassScore> rows = new ArrayList<>();
    for (int each = 0; each < samples.length; each++) {
      samples[each] = (int) scores.support(each);
      rows.add(
          new ClassScore(
              names.get(each), samples[each], scores.recall(each), scores.precision(each)));
    }
    double balanced =
        rows.stream()
            .map(ClassScore::recall)
            .filter(Objects::nonNull)
            .mapToDouble(recall -> recall)
            .average()
            .orElse(Double.NaN);
    ClassesSummary shares = of(names, samples);
    return new ClassesSummary(shares.largest, shares.largestShare, balanced, rows);
  }
}
