package dev.starling.sim.sweep;

import static dev.starling.sim.sweep.ResultColumn.ofNumber;

import dev.starling.sim.experiment.CsvLog;
import dev.starling.sim.experiment.Experiment;
import dev.starling.sim.experiment.Trial.LearningRate;
import java.util.ArrayList;
import java.util.List;

/** Formats the results of a sweep as {@code summary.csv}. Stateless. */
public final class SweepSummary {
  private static final List<ResultColumn<SweepResult>> COLUMNS =
      List.of(
          new ResultColumn<>(
              "figure",
              "name of the metric; the settings are as in rows.csv",
              row -> row.figure().key()),
          new ResultColumn<>(
              "runs",
              "number of seeds; 0 for a prediction that was not simulated",
              row -> Integer.toString(row.measured().runs())),
          ofNumber("mean", "mean over the seeds", row -> row.measured().mean()),
          ofNumber(
              "standard_error",
              "standard error of the mean",
              row -> row.measured().standardError()),
          ofNumber(
              "low95",
              "lower end of the 95 % confidence interval (Student's t), clipped to the metric's range",
              SweepResult::low),
          ofNumber("high95", "upper end of the same interval", SweepResult::high),
          ofNumber("theory", "analytical prediction; empty if there is none", SweepResult::theory),
          new ResultColumn<>(
              "theory_kind",
              "exact, estimate, upper_bound or none",
              row -> SweepRow.kindName(row.kind())),
          ofNumber("deviation", "(mean - theory)/theory", SweepResult::deviation),
          new ResultColumn<>(
              "verdict",
              "MET: within 3 % or four standard errors; TOO COARSE: fewer than 20 seeds, or a"
                  + " standard error above 1 % (10 % of a theory below 0.001); ESTIMATE: the prediction is approximate and is not tested; NO THEORY: measured only, as there is no prediction; CLOSED FORM: predicted only; MISSED RATES: a run in real time did not sustain its rates",
              row -> row.verdict().label()),
          ofNumber(
              "learning_rate",
              "initial learning rate, stated or derived; empty if it is tuned, if another release has derived it, or if the engine is not learners",
              row ->
                  row.point()
                      .trial()
                      .learningRate()
                      .filter(any -> !row.point().hasUnknownRate())
                      .map(LearningRate::value)
                      .orElse(Double.NaN)),
          new ResultColumn<>(
              "reference",
              "figure that the experiment file quotes, with its source",
              SweepResult::reference));

  private SweepSummary() {}

  public static String csv(Experiment experiment, List<SweepResult> results) {
    return ResultColumn.csv(
        experiment, row -> row.point().cells(experiment.keys()), COLUMNS, results);
  }

  /** Returns the data dictionary of {@code rows.csv} and {@code summary.csv}, as CSV. */
  public static String dictionary(Experiment experiment) {
    List<List<String>> lines = new ArrayList<>(List.of(List.of("file", "column", "meaning")));
    SweepRow.columns(experiment)
        .forEach((name, meaning) -> lines.add(List.of(SweepRows.FILE, name, meaning)));
    return CsvLog.text(lines) + ResultColumn.dictionary("summary.csv", COLUMNS);
  }
}
