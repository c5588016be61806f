package dev.starling.ops.report;

import dev.starling.data.Target;
import dev.starling.data.text.TextCell;
import dev.starling.ops.predict.ColumnImportances;
import dev.starling.ops.results.ModelReport;
import dev.starling.ops.results.NamedScore;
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
 * columns. Whatever the {@link ModelReport} lacks is left out. A page opens with {@link PageHead},
 * writes its header from {@link #headline} and {@link #lead}, and then calls {@link #write}. Not
 * thread-safe.
 */
public final class ModelSections {
  private static final int NAME_COLUMNS_MAX = 60;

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
    String task =
        target.isNumber()
            ? "regression"
            : "classification into " + NumberFormats.count(target.classes().size()) + " classes";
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
      parts.add("an accuracy of " + NumberFormats.share(score.accuracy()));
    }
    if (score.rmse() != null) {
      parts.add("an RMSE of " + NumberFormats.precise(score.rmse()));
    } else if (score.loss() != null) {
      parts.add(
          (report.target().isNumber() ? "a loss of " : "a log loss of ")
              + NumberFormats.precise(score.loss()));
    }
    return String.join(" and ", parts);
  }

  /** Appends the sections to {@code page}. */
  public void write(Markup page) {
    scores(page);
    curve.ifPresent(
        plot -> open(page, "Learning curve").figure(plot, 960, 400).close("section").line());
    predictions(page);
    importances(page);
  }

  private void scores(Markup page) {
    open(page, "Scores");
    ModelTables.scores(page, report.target(), report.scores());
    page.element("p", scoresCaption(), "class", "caption");
    report.notes().forEach(note -> page.element("p", note).line());
    page.close("section").line();
  }

  private String scoresCaption() {
    int samples = first.score().samples();
    String text =
        "Measured on %s (%s %s)."
            .formatted(
                report.rowsName(), NumberFormats.count(samples), samples == 1 ? "row" : "rows");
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

  private void predictions(Markup page) {
    ClassesSummary classes = first.score().classes();
    boolean hasClasses = classes != null && classes.rows() != null;
    if (!hasPredictions && !hasClasses) {
      return;
    }
    open(page, "Predictions");
    if (hasPredictions && report.predictions().rows() < first.score().samples()) {
      page.element(
          "p",
          "The figures use a sample of %s rows."
              .formatted(NumberFormats.count(report.predictions().rows())));
    }
    page.open("div", "class", "pair");
    ofPredictions.forEach(plot -> page.figure(plot, 560, 440));
    page.close("div").open("div", "class", "tables");
    if (hasPredictions && !report.target().isNumber()) {
      ModelTables.confusion(page.open("div"), report.target().classes(), report.predictions());
      page.close("div");
    }
    if (hasClasses) {
      LearnerTables.classes(page.open("div").element("h3", "Recall and precision"), classes.rows());
      page.close("div");
    }
    page.close("div").close("section").line();
  }

  private void importances(Markup page) {
    ColumnImportances importances = report.importances();
    if (importances == null && report.importanceCommand() == null) {
      return;
    }
    open(page, "Permutation importance");
    if (importances == null) {
      page.element("p", "To see which columns the model relies on, run:");
      page.element("pre", report.importanceCommand());
    } else {
      page.element(
          "p",
          ("The increase in the loss when a column is shuffled, over %d repeats on %s rows of %s."
                  + " Columns that carry the same information can each look unimportant.")
              .formatted(
                  importances.repeats(),
                  NumberFormats.count(importances.samples()),
                  report.rowsName()));
      ModelTables.importances(page, importances);
    }
    page.close("section").line();
  }

  static Markup open(Markup page, String title) {
    return page.open("section").element("h2", title).line();
  }
}
