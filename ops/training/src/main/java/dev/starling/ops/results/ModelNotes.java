package dev.starling.ops.results;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.NumberedColumns;
import dev.starling.data.drift.DriftCheck;
import dev.starling.data.source.UnusedData;
import dev.starling.keys.Keys;
import dev.starling.model.Model;
import dev.starling.model.ModelSpec;
import dev.starling.model.ModelTraits;
import dev.starling.model.Models;
import dev.starling.run.RunAssembly;
import dev.starling.run.RunDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the {@code notes} of a summary: limits of a model that are no failure. Used by one
 * thread.
 *
 * <p>A note says, for example, that most ReLU units of a hidden layer are dead, that a continued
 * model cannot use new columns or categories, or that a table of 10,000 rows or more suits the
 * model {@code tabular}.
 */
final class ModelNotes {
  private static final long LARGE_TABLE_ROWS = 10_000;

  private final RunDescription run;

  private final List<String> ofScores;
  private final List<String> ofData;
  private Optional<String> ofUnits = Optional.empty();

  /** Inspects the data at once, because their files may change during training. */
  ModelNotes(RunAssembly assembly) {
    run = assembly.description();
    ofScores = new ArrayList<>(assembly.screening().warnings());
    assembly
        .ownSets()
        .ifPresent(sets ->
            ofScores.add(
                sets.describe()
                    + "; the scores of model.npy alone, and those of evaluate, are on the whole test set"));
    if (assembly.data().train().dataset() != null) {
      ofData = assembly.data().notes();
    } else if (!isTable(assembly.data())) {
      ofData = List.of();
    } else if (assembly.start().isPresent()) {
      ofData = differencesFromStart(assembly);
    } else {
      ofData = tabularAdvice(assembly).stream().toList();
    }
  }

  /** With local data, the rows that are compared are those of the held-out table. */
  private List<String> differencesFromStart(RunAssembly assembly) {
    DataSplit data = assembly.data();
    List<String> unused =
        run.data().placement().isLocal() ? List.of() : UnusedData.notes(run.data().here(), data);
    // The findings quote statistics of the rows, which the budget of DP-SGD does not cover.
    if (run.privacy().isEnabled()) {
      return unused;
    }
    return new DriftCheck(data.schema(), assembly.startProfile(), true)
        .add(data.train()).warnings(unused).stream()
            .map(line ->
                line.startsWith("column") ? "compared with the model of --from, " + line : line)
            .toList();
  }

  private boolean isTable(DataSplit data) {
    return run.data().here().isTable()
        && !data.train().isSparse()
        && !(data.schema().columns() instanceof NumberedColumns);
  }

  private Optional<String> tabularAdvice(RunAssembly assembly) {
    long rows =
        assembly.trainingRows()
            + assembly.data().validation().size()
            + assembly.data().test().size();
    boolean applies =
        run.model().equals(Keys.MODEL.defaultText())
            && rows >= LARGE_TABLE_ROWS
            && !run.privacy().isEnabled()
            && !run.data().placement().isLocal()
            && !run.isStaged();
    return applies
        ? Optional.of(
            "on a table of this size, --model tabular usually has a lower loss than " + run.model())
        : Optional.empty();
  }

  /** Looks for dead units in the saved model. */
  void inspect(ModelSpec kind, float[] theta, DataSet samples) {
    if (ModelTraits.of(run.model()) == ModelTraits.MLP) {
      try (Model model = kind.create(samples.features(), samples.classes(), 1)) {
        ofUnits = DeadUnits.note(Models.layers(model), theta, samples);
      }
    }
  }

  /** Adds a reason why the saved model or its scores may mislead. */
  void add(String note) {
    ofScores.add(note);
  }

  /** Returns all notes; null if there are none. */
  List<String> all() {
    List<String> notes = new ArrayList<>(ofScores);
    ofUnits.ifPresent(notes::add);
    notes.addAll(ofData);
    return notes.isEmpty() ? null : notes;
  }
}
