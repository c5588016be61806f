package dev.starling.ops.text;

import dev.starling.data.Target;
import dev.starling.data.text.TextCell;
import dev.starling.summary.ClassScore;
import dev.starling.summary.ClassesSummary;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.ModelScore;
import dev.starling.summary.NumberFormats;
import java.util.Comparator;
import java.util.List;

/**
 * Formats one model's evaluation metrics for a terminal, next to their trivial baselines. Class and
 * column names are truncated to fit.
 */
public final class ScoreText {
  static final String R2_MEANING = "1 is perfect, 0 no better than predicting the mean";
  private static final int CLASS_ROWS_MAX = 20;
  private static final int NAME_COLUMNS_MAX = 32;
  private static final String CLASS = "class";

  private ScoreText() {}

  /**
   * Returns the metrics besides accuracy and loss, as newline-terminated lines.
   *
   * @param target the column that the model predicts
   */
  public static String details(ModelScore score, Target target) {
    SummaryLines lines = new SummaryLines();
    if (score.classes() != null) {
      lines.add("", "%s", largest(score.classes()));
      addClasses(score.classes(), lines);
      addMetrics(score.metrics(), lines);
    }
    if (score.rmse() != null) {
      lines.add("rmse", "%s%s", NumberFormats.compact(score.rmse()), unit(target.name()));
    }
    if (score.r2() != null) {
      lines.add("R²", "%s  %s", NumberFormats.fixed(score.r2(), 3), R2_MEANING);
    }
    return lines.text(true);
  }

  /** Returns the phrase that names the target's unit; "" if the target column has no name. */
  static String unit(String target) {
    return target.isEmpty() ? "" : "  in units of " + name(target);
  }

  /** Describes the majority-class baseline. */
  static String largest(ClassesSummary classes) {
    return "majority-class baseline (always predict %s): %s %%"
        .formatted(name(classes.largest()), NumberFormats.percent(classes.largestShare()));
  }

  /**
   * Appends recall and precision per class, or only for the classes with the lowest recall if there
   * are many. Appends nothing if no model was evaluated.
   */
  static void addClasses(ClassesSummary classes, SummaryLines lines) {
    if (classes.rows() == null) {
      return;
    }
    if (classes.balancedAccuracy() != null) {
      lines.add(
          "balanced",
          "%s %%  balanced accuracy of this model (mean recall per class)",
          NumberFormats.percent(classes.balancedAccuracy()));
    }
    List<ClassScore> rows = shown(classes.rows());
    int columns =
        rows.stream()
            .mapToInt(row -> TextCell.width(name(row.name())))
            .reduce(CLASS.length(), Math::max);
    lines.add("", "%s  samples      recall  precision", TextCell.left(CLASS, columns));
    for (ClassScore row : rows) {
      lines.add(
          "",
          "%s  %7s  %10s  %9s",
          TextCell.left(row.name(), columns),
          NumberFormats.count(row.samples()),
          NumberFormats.share(row.recall()),
          NumberFormats.share(row.precision()));
    }
    if (rows.size() < classes.rows().size()) {
      lines.add(
          "",
          "showing the %d with the lowest recall of %s classes",
          rows.size(),
          NumberFormats.count(classes.rows().size()));
    }
  }

  /** Appends the line of {@link #metrics}, unless {@code metrics} is null. */
  static void addMetrics(ClassifierMetrics metrics, SummaryLines lines) {
    if (metrics != null) {
      lines.add("metrics", "%s", metrics(metrics));
      lines.add("", "%s", logLoss(metrics));
    }
  }

  /** Formats ROC AUC, PR AUC and F1, and says which class they refer to. */
  public static String metrics(ClassifierMetrics metrics) {
    return "ROC AUC %s  PR AUC %s  F1 %s  %s"
        .formatted(
            NumberFormats.fixed(metrics.rocAuc(), 3),
            NumberFormats.fixed(metrics.prAuc(), 3),
            NumberFormats.fixed(metrics.f1(), 3),
            metrics.positive() == null ? "macro average" : "for class " + name(metrics.positive()));
  }

  /** Formats the log loss beside its trivial baseline. */
  public static String logLoss(ClassifierMetrics metrics) {
    return "log loss %s; predicting the class shares gives %s"
        .formatted(
            NumberFormats.fixed(metrics.logLoss(), 3),
            NumberFormats.fixed(metrics.logLossOfShares(), 3));
  }

  private static List<ClassScore> shown(List<ClassScore> rows) {
    return rows.size() <= CLASS_ROWS_MAX
        ? rows
        : rows.stream()
            .filter(row -> row.recall() != null)
            .sorted(Comparator.comparing(ClassScore::recall))
            .limit(CLASS_ROWS_MAX)
            .toList();
  }

  private static String name(String ofData) {
    return TextCell.cut(ofData, NAME_COLUMNS_MAX);
  }
}
