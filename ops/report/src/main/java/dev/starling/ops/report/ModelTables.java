package dev.starling.ops.report;

import dev.starling.data.Target;
import dev.starling.ops.predict.ColumnImportances;
import dev.starling.ops.results.NamedScore;
import dev.starling.ops.results.RowPredictions;
import dev.starling.ops.text.ImportanceText;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.ModelScore;
import dev.starling.summary.NumberFormats;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the tables of a {@link ModelReport}. Stateless. */
final class ModelTables {
  private static final int MATRIX_CLASSES_MAX = 20;
  private static final int CONFUSIONS_MAX = 15;
  private static final int IMPORTANCES_MAX = 20;

  private record Metric(
      String title, Function<ModelScore, Double> value, Function<Double, String> format) {}

  private record Confusion(int actual, int predicted) {}

  private ModelTables() {}

  /** Adds a row per model, and a column per metric that any model has. */
  static void scores(Markup page, Target target, List<NamedScore> scores) {
    List<Metric> metrics =
        metrics(target).stream()
            .filter(
                metric ->
                    scores.stream().anyMatch(row -> metric.value().apply(row.score()) != null))
            .toList();
    page.open("div", "class", "wide");
    page.openTable(
        "scores",
        Stream.concat(Stream.of(""), metrics.stream().map(Metric::title)).toArray(String[]::new));
    for (NamedScore row : scores) {
      page.row(
          row.name(),
          metrics.stream()
              .map(metric -> metric.format().apply(metric.value().apply(row.score())))
              .toArray(String[]::new));
    }
    page.closeTable().close("div");
  }

  private static List<Metric> metrics(Target target) {
    Function<Double, String> fixed = value -> NumberFormats.fixed(value, 3);
    if (target.isNumber()) {
      return List.of(
          new Metric("RMSE", ModelScore::rmse, NumberFormats::precise),
          new Metric("R²", ModelScore::r2, fixed),
          new Metric("loss", ModelScore::loss, NumberFormats::precise));
    }
    return List.of(
        new Metric("log loss", ModelScore::loss, NumberFormats::precise),
        new Metric("accuracy", ModelScore::accuracy, NumberFormats::share),
        new Metric(
            "balanced accuracy",
            score -> score.classes() == null ? null : score.classes().balancedAccuracy(),
            NumberFormats::share),
        new Metric("ROC AUC", ofMetrics(ClassifierMetrics::rocAuc), fixed),
        new Metric("PR AUC", ofMetrics(ClassifierMetrics::prAuc), fixed),
        new Metric("F1", ofMetrics(ClassifierMetrics::f1), fixed));
  }

  private static Function<ModelScore, Double> ofMetrics(Function<ClassifierMetrics, Double> part) {
    return score -> score.metrics() == null ? null : part.apply(score.metrics());
  }

  /** Adds the confusion matrix, or its largest cells off the diagonal if there are many classes. */
  static void confusion(Markup page, List<String> classes, RowPredictions rows) {
    Map<Confusion, Long> counts =
        IntStream.range(0, rows.rows())
            .mapToObj(row -> new Confusion(rows.label(row), rows.predictedClass(row)))
            .collect(
                Collectors.groupingBy(cell -> cell, LinkedHashMap::new, Collectors.counting()));
    if (classes.size() <= MATRIX_CLASSES_MAX) {
      matrix(page, classes, counts);
    } else {
      frequentConfusions(page, classes, counts);
    }
  }

  private static void matrix(Markup page, List<String> classes, Map<Confusion, Long> counts) {
    page.element("h3", "Confusion matrix");
    page.open("div", "class", "wide").open("table", "class", "confusion").open("thead").open("tr");
    page.element("th", "actual ↓ predicted →");
    classes.forEach(name -> LearnerTables.name(page, name, "label"));
    page.close("tr").close("thead").open("tbody").line();
    for (int actual = 0; actual < classes.size(); actual++) {
      long[] cells = new long[classes.size()];
      for (int predicted = 0; predicted < cells.length; predicted++) {
        cells[predicted] = counts.getOrDefault(new Confusion(actual, predicted), 0L);
      }
      LearnerTables.name(page.open("tr"), classes.get(actual), "name");
      long ofClass = Arrays.stream(cells).sum();
      Arrays.stream(cells).forEach(count -> LearnerTables.heatCell(page, count, ofClass));
      page.close("tr").line();
    }
    page.closeTable().close("div");
    page.element("p", "The shade is a cell's share of its row.", "class", "caption");
  }

  private static void frequentConfusions(
      Markup page, List<String> classes, Map<Confusion, Long> counts) {
    List<Confusion> errors =
        counts.keySet().stream()
            .filter(cell -> cell.actual() != cell.predicted())
            .sorted(Comparator.<Confusion, Long>comparing(counts::get).reversed())
            .limit(CONFUSIONS_MAX)
            .toList();
    page.element("h3", "Most frequent confusions");
    if (errors.isEmpty()) {
      page.element("p", "Every row was predicted correctly.");
      return;
    }
    page.openTable("classes", "actual", "predicted", "samples");
    for (Confusion cell : errors) {
      LearnerTables.name(page.open("tr"), classes.get(cell.actual()), "name");
      LearnerTables.name(page, classes.get(cell.predicted()), "name");
      page.element("td", NumberFormats.count(counts.get(cell))).close("tr").line();
    }
    page.closeTable();
  }

  /** Adds the most important columns, each with a bar. */
  static void importances(Markup page, ColumnImportances importances) {
    List<ColumnImportances.Column> shown =
        importances.columns().stream().limit(IMPORTANCES_MAX).toList();
    double largest = shown.stream().mapToDouble(ModelTables::barLength).max().orElse(0);
    int decimals = ImportanceText.decimals(importances);
    page.openTable("classes importance", "column", "increase in loss", "standard deviation", "");
    for (ColumnImportances.Column column : shown) {
      LearnerTables.name(page.open("tr"), column.name(), "name");
      page.element("td", NumberFormats.fixed(column.mean(), decimals));
      page.element("td", NumberFormats.fixed(column.std(), decimals));
      String percent = NumberFormats.percent(largest == 0 ? 0 : barLength(column) / largest);
      page.open("td", "class", "bar").element("div", "", "style", "width:" + percent + "%");
      page.close("td").close("tr").line();
    }
    page.closeTable();
    if (shown.size() < importances.columns().size()) {
      page.element(
          "p",
          "Showing %d of %s columns."
              .formatted(shown.size(), NumberFormats.count(importances.columns().size())),
          "class",
          "caption");
    }
  }

  private static double barLength(ColumnImportances.Column column) {
    return column.mean() == null ? 0 : Math.max(0, column.mean());
  }
}
