package dev.starling.ops.results;

import dev.starling.metrics.MetricsSeries;
import dev.starling.rundir.LearnerRow;
import dev.starling.rundir.SplitTable;
import dev.starling.rundir.StalenessDetail;
import dev.starling.summary.RunSummary;
import java.util.List;
import java.util.Objects;

/**
 * The data from which a report is rendered. Immutable.
 *
 * @param metrics the run's rows, with their legend label
 * @param others further runs to compare with; may be empty
 * @param split the partition of the training data; null if unknown
 * @param learners one row per learner, by ascending id; may be empty
 * @param config the resolved configuration, as text
 * @param versions versions of Starling, Java and the libraries, as text
 * @param command the command line that repeats the run; null if there is none
 * @param staleness data for the staleness plots; null if there are none
 * @param dataNotes one line per inference or preprocessing step applied to the data; may be empty
 * @param model the saved model; null if there is none
 */
public record ReportInput(
    RunSummary summary,
    MetricsSeries metrics,
    List<MetricsSeries> others,
    SplitTable split,
    List<LearnerRow> learners,
    String config,
    String versions,
    String command,
    StalenessDetail staleness,
    List<String> dataNotes,
    ModelReport model) {
  public ReportInput {
    Objects.requireNonNull(summary, "summary");
    Objects.requireNonNull(metrics, "metrics");
    others = List.copyOf(others);
    learners = List.copyOf(learners);
    dataNotes = List.copyOf(dataNotes);
    Objects.requireNonNull(config, "config");
    Objects.requireNonNull(versions, "versions");
  }
}
