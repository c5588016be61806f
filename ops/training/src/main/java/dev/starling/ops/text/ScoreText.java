package dev.starling.ops.text;

import static dev.starling.summary.NumberFormats.compact;
import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.fixed;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.data.Target;
import dev.starling.data.text.TextCell;
import dev.starling.ops.predict.ColumnImportances;
import dev.starling.summary.ClassScore;
import dev.starling.summary.ClassesSummary;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.ModelScore;
import java.util.Comparator;
import java.util.List;

/**
 * Words one model's evaluation metrics, next to their trivial baselines, and the importance of its
 * columns. Class and column names are truncated to fit. Stateless.
 */
public final class ScoreText {
  static final String R2_MEANING = "1 is perfect, 0 no better than predicting the mean";
  private static final int TERMINAL_CLASSES_MAX = 20;
  private static final int TERMINAL_IMPORTANCES_MAX = 50;
  private static final int NAME_COLUMNS_MAX = 32;
  private static final int DECIMALS_MIN = 4;
  private static final int DECIMALS_MAX = 9;

  private ScoreText() {}

  /**
   * Returns the metrics besides accuracy and loss, as newline-terminated lines.
   *
   * @param target the column that the model predicts
   */
  public static String details(ModelScore score, Target target) {
    FactList facts = new FactList();
    if (score.classes() != null) {
      addMajority(score.classes(), facts);
      addClassification(score.classes(), score.metrics(), facts);
    }
    if (score.rmse() != null) {
      facts.put("rmse", compact(score.rmse()) + unit(target.name()));
    }
    if (score.r2() != null) {
      facts.put("R²", fixed(score.r2(), 3) + "  " + R2_MEANING);
    }
    if (score.scores() != null) {
      score.scores().forEach((name, value) -> facts.put(name, compact(value)));
    }
    return facts.text();
  }

  /** Returns the phrase that names the target's unit; "" if the target's name is null or empty. */
  static String unit(String target) {
    return target == null || target.isEmpty() ? "" : "  in units of " + name(target);
  }

  static void addMajority(ClassesSummary classes, FactList facts) {
    facts.add(
        "majority-class baseline (always predict %s): %s",
        name(classes.largest()), share(classes.largestShare()));
  }

  /** Appends the scores per class, the ranking metrics and the log loss; either may be null. */
  static void addClassification(ClassesSummary classes, ClassifierMetrics metrics, FactList facts) {
    if (classes != null && classes.rows() != null) {
      facts.topic("");
      if (classes.balancedAccuracy() != null) {
        String balanced = share(classes.balancedAccuracy());
        facts.put(
            "balanced", balanced + "  balanced accuracy of this model (mean recall per class)");
      }
      facts.add(classTable(classes.rows(), TERMINAL_CLASSES_MAX));
    }
    if (metrics != null) {
      String of =
          metrics.positive() == null ? "macro average" : "for class " + name(metrics.positive());
      facts.topic("metrics");
      facts.add(
          "ROC AUC %s  PR AUC %s  F1 %s  %s",
          fixed(metrics.rocAuc(), 3), fixed(metrics.prAuc(), 3), fixed(metrics.f1(), 3), of);
      facts.add(
          "log loss %s; predicting the class shares gives %s",
          fixed(metrics.logLoss(), 3), fixed(metrics.logLossOfShares(), 3));
    }
  }

  /** Returns recall and precision by class; if there are too many, for those of lowest recall. */
  public static FactTable<ClassScore> classTable(List<ClassScore> classes, int rowsMax) {
    List<ClassScore> shown =
        classes.size() <= rowsMax
            ? classes
            : classes.stream()
                .filter(row -> row.recall() != null)
                .sorted(Comparator.comparing(ClassScore::recall))
                .limit(rowsMax)
                .toList();
    return new FactTable<>(shown)
        .outOf(classes.size(), "classes, those with the lowest recall")
        .names("class", ClassScore::name)
        .counts("samples", ClassScore::samples)
        .figures("recall", row -> share(row.recall()))
        .figures("precision", row -> share(row.precision()));
  }

  /** Returns the most important columns, as newline-terminated lines. */
  public static String importances(ColumnImportances importances) {
    FactList facts = new FactList();
    facts.put("importance", importanceCaption(importances));
    facts.add(importanceTable(importances, TERMINAL_IMPORTANCES_MAX));
    return facts.text();
  }

  /** Says what the permutation importance is, and how it was measured. */
  public static String importanceCaption(ColumnImportances importances) {
    return "increase in the loss when a column is shuffled, over %s repeats on %s rows"
        .formatted(importances.repeats(), count(importances.samples()));
  }

  public static FactTable<ColumnImportances.Column> importanceTable(
      ColumnImportances importances, int rowsMax) {
    int decimals = decimals(importances);
    return FactTable.ofFirst(
            rowsMax,
            importances.columns(),
            "columns; evaluate --importance --format json lists all")
        .names("column", ColumnImportances.Column::name)
        .figures("increase in loss", column -> fixed(column.mean(), decimals))
        .figures("std", column -> fixed(column.std(), decimals));
  }

  /** Returns the number of decimals that shows at least three digits of the largest mean. */
  private static int decimals(ColumnImportances importances) {
    double largest =
        importances.columns().stream()
            .mapToDouble(column -> column.mean() == null ? 0 : Math.abs(column.mean()))
            .reduce(0, Math::max);
    int needed = largest == 0 ? 0 : 2 - (int) Math.floor(StrictMath.log10(largest));
    return Math.max(DECIMALS_MIN, Math.min(DECIMALS_MAX, needed));
  }

  private static String name(String ofData) {
    return TextCell.cut(ofData, NAME_COLUMNS_MAX);
  }
}
