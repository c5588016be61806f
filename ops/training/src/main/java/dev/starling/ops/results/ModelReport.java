package dev.starling.ops.results;

import dev.starling.check.Check;
import dev.starling.data.Target;
import dev.starling.ops.predict.ColumnImportances;
import dev.starling.summary.ClassScore;
import dev.starling.summary.ClassesSummary;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Objects;

/**
 * The input of the part of a report that describes a model. It knows nothing of gossip, so a run, a
 * site and a submitter can each fill in what they have. Immutable.
 *
 * @param target its classes are those of the scores and predictions
 * @param rowsName the evaluated rows, as a phrase that follows "on": "the test set"
 * @param scores at least one; the curve, predictions and importances belong to the first
 * @param notes sentences to show below the scores
 * @param curve null if there is none
 * @param predictions null if there are none
 * @param importances null if they were not measured
 * @param importanceCommand the command to name in place of the importances; null to name none
 */
@RecordBuilder
public record ModelReport(
    Target target,
    String rowsName,
    List<NamedScore> scores,
    List<String> notes,
    LossCurves curve,
    RowPredictions predictions,
    ColumnImportances importances,
    String importanceCommand)
    implements ModelReportBuilder.With {
  public ModelReport {
    Objects.requireNonNull(target, "target");
    Objects.requireNonNull(rowsName, "rowsName");
    scores = List.copyOf(scores);
    notes = List.copyOf(notes);
    Check.argument(!scores.isEmpty(), "a model's report needs at least one score");
  }

  public static ModelReport of(Target target, String rowsName, List<NamedScore> scores) {
    ClassesSummary classes = scores.isEmpty() ? null : scores.get(0).score().classes();
    // A binary classifier on a numeric target has classes that the schema lacks.
    Target scored =
        target.isNumber() && classes != null
            ? Target.ofClasses(
                target.name(), classes.rows().stream().map(ClassScore::name).toList())
            : target;
    return new ModelReport(scored, rowsName, scores, List.of(), null, null, null, null);
  }

  /** Returns a copy that shows {@code measured}, or names {@code command} if that is null. */
  public ModelReport withImportances(ColumnImportances measured, String command) {
    return new ModelReport(target, rowsName, scores, notes, curve, predictions, measured, command);
  }
}
