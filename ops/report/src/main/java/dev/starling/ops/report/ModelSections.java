package dev.starling.ops.report;

import static dev.starling.summary.NumberFormats.count;
import static dev.starling.summary.NumberFormats.precise;
import static dev.starling.summary.NumberFormats.share;

import dev.starling.data.Target;
import dev.starling.data.text.TextCell;
import dev.starling.ops.predict.ColumnImportances;
import dev.starling.ops.report.HtmlPage.Role;
import dev.starling.ops.results.LossCurves;
import dev.starling.ops.results.ModelReport;
import dev.starling.ops.results.NamedScore;
import dev.starling.ops.text.FactTable;
import dev.starling.ops.text.ScoreText;
import dev.starling.summary.ClassScore;
import dev.starling.summary.ClassesSummary;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.ModelScore;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a page that describes a model: its scores, learning curve, predictions and important
 * columns. Whatever the {@link ModelReport} lacks is left out. A page takes its header from {@link
 * #headline} and {@link #lead}, and then calls {@link #write}. Not thread-safe.
 */
public final class ModelSections {
  private static final int NAME_COLUMNS_MAX = 60;
  private static final int IMPORTANCES_MAX = 20;

  private final ModelReport report;
  private final NamedScore first;
  private final boolean hasPredictions;
  private final Optional<Plot> curve;
  private final List<Plot> ofPredictions;

  public ModelSections(ModelReport report) {
    this.report = report;
    first = report.scores().get(0);
    hasPredictions = report.predictions() != null && report.predictions().isFinite();
    curve = Optional.ofNullable(report.curve()).flatMap(ModelPlots::learningCurve);
    ofPredictions = hasPredictions ? ModelPlots.ofPredictions(report) : List.of();
  }

  /** Returns the plots that {@link #write} shows, for saving them as files. */
  public List<Plot> plots() {
    return Stream.concat(curve.stream(), ofPredictions.stream()).toList();
  }

  /** Names the target and the task. */
  public String headline() {
    return headline(report.target());
  }

  static String headline(Target target) {
    if (target.isCustom()) {
      return "A model for a custom task";
    }
    String task =
        target.isNumber()
            ? "regression"
            : "classification into " + count(target.classes().size()) + " classes";
    return target.name().isEmpty()
        ? "A model for " + task
        : "Predicting " + TextCell.cut(target.name(), NAME_COLUMNS_MAX) + ": " + task;
  }

  /** States the first model's main scores, beside those of a constant prediction if they follow. */
  public String lead() {
    String scores = mainScores(first.score());
    if (scores.isEmpty()) {
      return "The %s has no score on %s.".formatted(first.name(), report.rowsName());
    }
    return "On %s, the %s has %s.".formatted(report.rowsName(), first.name(), scores)
        + first
            .constant()
            .map(constant -> mainScores(constant.score()))
            .filter(text -> !text.isEmpty())
            .map(text -> " A constant prediction has " + text + ".")
            .orElse("");
  }

  private String mainScores(ModelScore score) {
    List<String> parts = new ArrayList<>();
    if (score.accuracy() != null) {
      parts.add("an accuracy of " + share(score.accuracy()));
    }
    if (score.rmse() != null) {
      parts.add("an RMSE of " + precise(score.rmse()));
    } else if (score.loss() != null) {
      parts.add(
          (report.target().isNumber() ? "a loss of " : "a log loss of ") + precise(score.loss()));
    }
    return String.join(" and ", parts);
  }

  public void write(HtmlPage page) {
    page.section("Scores").table("scores", ModelTables.scores(report.target(), report.scores()));
    page.paragraph(Role.CAPTION, scoresCaption());
    report.notes().forEach(page::paragraph);
    curve.ifPresent(plot -> addLearningCurve(page, plot));
    predictions(page);
    importances(page);
  }

  /** Adds the section of the learning curve on its own, unless the curves have no point. */
  static void addLearningCurve(HtmlPage page, LossCurves curves) {
    ModelPlots.learningCurve(curves).ifPresent(plot -> addLearningCurve(page, plot));
  }

  private static void addLearningCurve(HtmlPage page, Plot curve) {
    page.section("Learning curve").figure(curve, 960, 400);
  }

  private String scoresCaption() {
    String rows = NumberFormats.counted(first.score().samples(), "row");
    String text = "Measured on " + report.rowsName() + " (" + rows + ").";
    if (report.target().isCustom()) {
      return text + " The loss is the one that the model was trained with.";
    }
    boolean isNumber = report.target().isNumber();
    if (first.constant().filter(report.scores()::contains).isPresent()) {
      text +=
          " The constant prediction is the %s of these rows."
              .formatted(isNumber ? "mean" : "class distribution");
    }
    ClassifierMetrics metrics = first.score().metrics();
    if (metrics != null) {
      text +=
          metrics.positive() == null
              ? " ROC AUC, PR AUC and F1 are macro averages."
              : " The positive class is "
                  + TextCell.cut(metrics.positive(), NAME_COLUMNS_MAX)
                  + ".";
    }
    return isNumber
        ? text + " The loss is half the mean squared error of the standardised target."
        : text;
  }

  private void predictions(HtmlPage page) {
    ClassesSummary classes = first.score().classes();
    List<ClassScore> byClass = classes == null ? null : classes.rows();
    if (!hasPredictions && byClass == null) {
      return;
    }
    page.section("Predictions");
    if (hasPredictions && report.predictions().rows() < first.score().samples()) {
      page.paragraph(
          "The figures use a sample of " + count(report.predictions().rows()) + " rows.");
    }
    page.pairs(ofPredictions, 440);
    page.group("tables", () -> classTables(page, byClass));
  }

  private void classTables(HtmlPage page, List<ClassScore> byClass) {
    if (hasPredictions && !report.target().isNumber()) {
      page.group(
          "",
          () -> ModelTables.addConfusions(page, report.target().classes(), report.predictions()));
    }
    if (byClass != null) {
      FactTable<ClassScore> table = ScoreText.classTable(byClass, LearnerTables.ROWS_MAX);
      page.group("", () -> page.heading("Recall and precision").table("classes", table));
    }
  }

  private void importances(HtmlPage page) {
    ColumnImportances importances = report.importances();
    if (importances != null) {
      page.section("Permutation importance");
      page.paragraph(
          "The %s of %s. Columns that carry the same information can each look unimportant."
              .formatted(ScoreText.importanceCaption(importances), report.rowsName()));
      page.table(
          "classes importance",
          ScoreText.importanceTable(importances, IMPORTANCES_MAX)
              .bars(column -> column.mean() == null ? 0 : column.mean()));
    } else if (report.importanceCommand() != null) {
      page.section("Permutation importance");
      page.paragraph("To see which columns the model relies on, run:")
          .code(report.importanceCommand());
    }
  }
}
