package dev.starling.summary;

import dev.starling.model.ConfusionCounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The classes of a test part, and how well one model tells them apart.
 *
 * @param largest the class with the most samples, the first of several
 * @param largestShare of the samples, 0 to 1: the accuracy of always answering that class
 * @param balancedAccuracy mean of the recalls of all classes that have samples; null without a
 *     model
 * @param rows one for each class, in the order in which models count them; null without a model
 */
public record ClassesSummary(
    String largest, double largestShare, Double balancedAccuracy, List<ClassScore> rows) {
  /** Copies the list, and drops what is not finite. */
  public ClassesSummary {
    balancedAccuracy = Finite.orNull(balancedAccuracy);
    rows = rows == null ? null : List.copyOf(rows);
  }

  /** Of the samples alone. */
  static ClassesSummary of(List<String> names, int[] samples) {
    int largest = 0;
    long all = 0;
    for (int each = 0; each < samples.length; each++) {
      largest = samples[each] > samples[largest] ? each : largest;
      all += samples[each];
    }
    return new ClassesSummary(names.get(largest), (double) samples[largest] / all, null, null);
  }

  /** The same samples as a model told them. */
  ClassesSummary with(List<String> names, List<ConfusionCounts> tallies) {
    List<ClassScore> scores = new ArrayList<>();
    for (int each = 0; each < names.size(); each++) {
      scores.add(ClassScore.of(names.get(each), tallies.get(each)));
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
