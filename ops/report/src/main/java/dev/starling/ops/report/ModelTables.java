package dev.starling.ops.report;

import dev.starling.data.Target;
import dev.starling.ops.results.ModelReport;
import dev.starling.ops.results.NamedScore;
import dev.starling.ops.results.RowPredictions;
import dev.starling.ops.text.FactTable;
import dev.starling.summary.ClassifierMetrics;
import dev.starling.summary.NumberFormats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The tables of a {@link ModelReport}. Stateless. */
final class ModelTables {
  private static final int MATRIX_CLASSES_MAX = 20;
  private static final int CONFUSIONS_MAX = 15;

  private record Confusion(int actual, int predicted) {}

  private ModelTables() {}

  /** Returns a row per model, and a column per metric that any model has. */
  static FactTable<NamedScore> scores(Target target, List<NamedScore> scores) {
    Function<Double, String> fixed = value -> NumberFormats.fixed(value, 3);
    return new FactTable<>(scores)
        .words("", NamedScore::name)
        .figuresIfAny("RMSE", row -> row.score().rmse(), NumberFormats::precise)
        .figuresIfAny("R²", row -> row.score().r2(), fixed)
        .figuresIfAny(
            target.isNumber() ? "loss" : "log loss",
            row -> row.score().loss(),
            NumberFormats::precise)
        .figuresIfAny("accuracy", row -> row.score().accuracy(), NumberFormats::share)
        .figuresIfAny("balanced accuracy", ModelTables::balancedAccuracy, NumberFormats::share)
        .figuresIfAny("ROC AUC", ofMetrics(ClassifierMetrics::rocAuc), fixed)
        .figuresIfAny("PR AUC", ofMetrics(ClassifierMetrics::prAuc), fixed)
        .figuresIfAny("F1", ofMetrics(ClassifierMetrics::f1), fixed);
  }

  private static Double balancedAccuracy(NamedScore row) {
    return row.score().classes() == null ? null : row.score().classes().balancedAccuracy();
  }

  private static Function<NamedScore, Double> ofMetrics(Function<ClassifierMetrics, Double> part) {
    return row -> row.score().metrics() == null ? null : part.apply(row.score().metrics());
  }

  /** Adds the confusion matrix, or its largest cells off the diagonal if there are many classes. */
  static void addConfusions(HtmlPage page, List<String> classes, RowPredictions rows) {
    if (classes.size() <= MATRIX_CLASSES_MAX) {
      page.heading("Confusion matrix").table("confusion", matrix(classes, rows));
      return;
    }
    Map<Confusion, Long> errors =
        IntStream.range(0, rows.rows())
            .mapToObj(row -> new Confusion(rows.label(row), rows.predictedClass(row)))
            .filter(cell -> cell.actual() != cell.predicted())
            .collect(
                Collectors.groupingBy(cell -> cell, LinkedHashMap::new, Collectors.counting()));
    page.heading("Most frequent confusions");
    if (errors.isEmpty()) {
      page.paragraph("Every row was predicted correctly.");
      return;
    }
    List<Confusion> byCount = new ArrayList<>(errors.keySet());
    byCount.sort(Comparator.comparing(errors::get, Comparator.reverseOrder()));
    page.table(
        "classes",
        FactTable.ofFirst(CONFUSIONS_MAX, byCount, "confusions")
            .names("actual", cell -> classes.get(cell.actual()))
            .names("predicted", cell -> classes.get(cell.predicted()))
            .counts("samples", errors::get));
  }

  private static FactTable<Integer> matrix(List<String> classes, RowPredictions rows) {
    long[][] counts = new long[classes.size()][classes.size()];
    IntStream.range(0, rows.rows())
        .forEach(row -> counts[rows.label(row)][rows.predictedClass(row)]++);
    ToLongFunction<Integer> ofClass = actual -> Arrays.stream(counts[actual]).sum();
    FactTable<Integer> table =
        FactTable.ofIndices(classes.size()).names("actual ↓ predicted →", classes::get);
    IntStream.range(0, classes.size())
        .forEach(k -> table.shaded(classes.get(k), actual -> counts[actual][k], ofClass));
    return table.note("the shade is a cell's share of its row");
  }
}
