package dev.starling.sim.sweep;

import dev.starling.data.text.CommaLine;
import dev.starling.sim.experiment.Experiment;
import java.util.ArrayList;
import java.util.List;

/** Formats the results of a sweep as {@code summary.csv}. Stateless. */
public final class SweepSummary {
  private SweepSummary() {}

  public static String csv(Experiment experiment, List<SweepResult> results) {
    StringBuilder text = new StringBuilder(CommaLine.of(header(experiment))).append('\n');
    results.forEach(result -> text.append(CommaLine.of(cells(experiment, result))).append('\n'));
    return text.toString();
  }

  /** Returns the data dictionary of {@code rows.csv} and {@code summary.csv}, as CSV. */
  public static String dictionary(Experiment experiment) {
    StringBuilder text = new StringBuilder("file,column,meaning\n");
    for (List<String> line : SweepRow.dictionary(experiment)) {
      text.append(CommaLine.of(List.of(SweepRows.FILE, line.get(0), line.get(1)))).append('\n');
    }
    for (List<String> line :
        List.of(
            List.of("figure", "name of the metric; the settings are as in rows.csv"),
            List.of("runs", "number of seeds; 0 for a prediction that was not simulated"),
            List.of("mean", "mean over the seeds"),
            List.of("standard_error", "standard error of the mean"),
            List.of(
                "low95",
                "lower end of the 95 % confidence interval (Student's t), clipped to the metric's range"),
            List.of("high95", "upper end of the same interval"),
            List.of("theory", "analytical prediction; empty if there is none"),
            List.of("theory_kind", "exact, estimate, upper_bound or none"),
            List.of("deviation", "(mean - theory)/theory"),
            List.of(
                "verdict",
                "MET: within 3 % or four standard errors; TOO COARSE: fewer than 20 seeds, or a"
                    + " standard error above 1 % (10 % of a theory below 0.001); ESTIMATE: the prediction is approximate and is not tested; NO THEORY: measured only, as there is no prediction; CLOSED FORM: predicted only"),
            List.of(
                "learning_rate",
                "initial learning rate, stated or derived; empty if it is tuned, or if the engine is not learners"))) {
      text.append(CommaLine.of(List.of("summary.csv", line.get(0), line.get(1)))).append('\n');
    }
    return text.toString();
  }

  private static List<String> header(Experiment experiment) {
    List<String> cells = new ArrayList<>();
    cells.add("arm");
    experiment.keys().forEach(key -> cells.add(key.column()));
    cells.addAll(
        List.of(
            "figure",
            "runs",
            "mean",
            "standard_error",
            "low95",
            "high95",
            "theory",
            "theory_kind",
            "deviation",
            "verdict",
            "learning_rate"));
    return cells;
  }

  private static List<String> cells(Experiment experiment, SweepResult result) {
    List<String> cells = new ArrayList<>();
    cells.add(result.point().arm());
    cells.addAll(result.point().settings(experiment.keys()));
    double mean = result.measured().mean();
    cells.add(result.figure().key());
    cells.add(Integer.toString(result.measured().runs()));
    cells.add(SweepRow.cell(mean));
    cells.add(SweepRow.cell(result.measured().standardError()));
    cells.add(SweepRow.cell(result.low()));
    cells.add(SweepRow.cell(result.high()));
    cells.add(SweepRow.cell(result.theory()));
    cells.add(SweepRow.kindName(result.kind()));
    cells.add(SweepRow.cell(result.deviation()));
    cells.add(result.verdict().label());
    cells.add(
        result.point().trial().learningRate().map(rate -> SweepRow.cell(rate.value())).orElse(""));
    return cells;
  }
}
