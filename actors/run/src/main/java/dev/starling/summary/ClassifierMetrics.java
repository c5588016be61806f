package dev.starling.summary;

import dev.starling.model.ConfusionCounts;
import dev.starling.model.RankingScore;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The scores of a classifier that accuracy hides on imbalanced data. With more than two classes,
 * each of the first three is the macro average over the classes that have samples, one against the
 * rest. A score is null if it is undefined.
 *
 * @param positive the positive one of two classes; null with more classes
 * @param prAuc average precision
 * @param logLoss cross-entropy in nats
 * @param logLossOfShares log loss of always predicting the class shares of the evaluated samples
 */
public record ClassifierMetrics(
    String positive,
    Double rocAuc,
    Double prAuc,
    Double f1,
    Double logLoss,
    Double logLossOfShares) {

  private static final Set<String> POSITIVE_NAMES =
      Set.of("1", "+1", "yes", "y", "true", "positive");

  public ClassifierMetrics {
    rocAuc = Finite.orNull(rocAuc);
    prAuc = Finite.orNull(prAuc);
    f1 = Finite.orNull(f1);
    logLoss = Finite.orNull(logLoss);
    logLossOfShares = Finite.orNull(logLossOfShares);
  }

  /**
   * Combines the scores per class.
   *
   * @param rankings empty if they were not computed
   */
  static ClassifierMetrics of(
      List<String> names,
      List<ConfusionCounts> counts,
      List<RankingScore> rankings,
      double logLoss) {
    boolean isBinary = names.size() == 2;
    int[] scored =
        isBinary
            ? new int[] {positive(names, counts)}
            : IntStream.range(0, names.size())
                .filter(label -> counts.get(label).samples() > 0)
                .toArray();
    double samples = counts.stream().mapToInt(ConfusionCounts::samples).sum();
    double entropy =
        counts.stream()
            .mapToDouble(each -> each.samples() / samples)
            .filter(share -> share > 0)
            .map(share -> share * StrictMath.log(1 / share))
            .sum();
    return new ClassifierMetrics(
        isBinary ? names.get(scored[0]) : null,
        mean(scored, rankings, RankingScore::rocAuc),
        mean(scored, rankings, RankingScore::prAuc),
        mean(scored, counts, ConfusionCounts::f1),
        logLoss,
        entropy);
  }

  /** Returns the class whose name says that it is positive, or else the rarer class. */
  private static int positive(List<String> names, List<ConfusionCounts> counts) {
    for (int label = 1; label >= 0; label--) {
      String name = names.get(label).toLowerCase(Locale.ROOT);
      // Of the labels 1 and 2, neither is positive by convention.
      if (POSITIVE_NAMES.contains(name) && !names.get(1 - label).equals("2")) {
        return label;
      }
    }
    return counts.get(0).samples() < counts.get(1).samples() ? 0 : 1;
  }

  private static <T> double mean(int[] classes, List<T> byClass, ToDoubleFunction<T> score) {
    return byClass.isEmpty()
        ? Double.NaN
        : Arrays.stream(classes).mapToObj(byClass::get).mapToDouble(score).average().orElseThrow();
  }
}
