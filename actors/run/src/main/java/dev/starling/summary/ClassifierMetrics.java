package dev.starling.summary;

import dev.starling.model.RocCurve;
import dev.starling.model.ScoreAccumulator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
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

  /** Combines the scores per class. */
  static ClassifierMetrics of(List<String> names, ScoreAccumulator scores) {
    return of(names, scores, names.size() == 2 ? positive(names, scores) : null);
  }

  /** Combines the scores per class, for a given {@link #positive} class or null. */
  static ClassifierMetrics of(List<String> names, ScoreAccumulator scores, String positive) {
    int[] scored =
        IntStream.range(0, names.size())
            .filter(label ->
                positive == null ? scores.support(label) > 0 : names.get(label).equals(positive))
            .toArray();
    double rocAuc = 0;
    double prAuc = 0;
    double f1 = 0;
    for (int label : scored) {
      RocCurve curve = scores.roc(label);
      rocAuc += curve.rocAuc();
      prAuc += curve.prAuc();
      f1 += scores.f1(label);
    }
    return new ClassifierMetrics(
        positive,
        rocAuc / scored.length,
        prAuc / scored.length,
        f1 / scored.length,
        scores.evaluation().loss(),
        scores.lossOfConstant());
  }

  /** Returns the class whose name says that it is positive, or else the rarer class. */
  private static String positive(List<String> names, ScoreAccumulator scores) {
    for (int label = 1; label >= 0; label--) {
      String name = names.get(label).toLowerCase(Locale.ROOT);
      // Of the labels 1 and 2, neither is positive by convention.
      if (POSITIVE_NAMES.contains(name) && !names.get(1 - label).equals("2")) {
        return names.get(label);
      }
    }
    return names.get(scores.support(0) < scores.support(1) ? 0 : 1);
  }
}
