package dev.starling.summary;

import dev.starling.model.ConfusionCounts;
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

  /** Returns a copy with the scores from a model's confusion counts. */
  ClassesSummary with(List<String> names, List<ConfusionCounts> counts) {
    List<ClassScore> scores = new ArrayList<>();
    for (int each = 0; each < names.size(); each++) {
      scores.add(ClassScore.of(names.get(each), counts.get(each)));
    }
    double balanced =
        scores.stream()
            .map(ClassScore::recall)
            .filter(Objects::nonNull)
            .mapToDouble(recall -> recall)
            .average()
            .orElse(Double.NaN);
    return new ClassesSummary(largest, largestShare, balanced, scores);
  }
}
