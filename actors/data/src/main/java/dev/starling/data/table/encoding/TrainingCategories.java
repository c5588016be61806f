package dev.starling.data.table.encoding;

import dev.starling.data.FeatureColumn;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.table.survey.ColumnSurvey;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.text.NumberText;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects a categorical column's categories from the training rows alone. A category that only
 * held-out rows have would otherwise get a feature with untrained weights. Used by one thread.
 */
public final class TrainingCategories {
  private final ColumnEncoder encoder;
  private final CategoryIndex counted = new CategoryIndex(TableSurvey.MAX_COUNTED);
  private boolean hasMissingValues;

  /**
   * @param encoder has the categories of all rows
   */
  public TrainingCategories(ColumnEncoder encoder) {
    this.encoder = encoder;
    // A category such as NA stays even if only held-out rows have it, or else those would be
    // missing.
    encoder.categories().categories().stream()
        .filter(category -> !category.isEmpty() && NumberText.isMissing(category))
        .forEach(category -> counted.add(category, 0));
  }

  public void add(ColumnBlock block) {
    Column cells = block.column(encoder.column());
    int[] rows = cells.rowsOfEntries();
    for (int entry = 0; entry < rows.length; entry++) {
      if (encoder.isMissing(cells, entry)) {
        hasMissingValues |= rows[entry] > 0;
      } else {
        counted.increase(counted.intern(cells.text(entry), 0), rows[entry], rows[entry]);
      }
    }
  }

  /** Adds the training rows that a survey has counted. */
  public void add(TableSurvey survey) {
    ColumnSurvey cells = survey.column(encoder.column());
    hasMissingValues |= cells.trainingRows(FeatureColumn.MISSING) > 0;
    for (String category : cells.texts().categories()) {
      long rows = cells.trainingRows(category);
      if (rows > 0) {
        counted.increase(counted.intern(category, 0), rows, rows);
      }
    }
  }

  /** Returns the encoder with the categories of the rows that were added. */
  public ColumnEncoder encoder(TableOptions options) {
    List<String> categories =
        new ArrayList<>(
            encoder.isPooled()
                ? FrequentCategories.of(counted, options)
                : counted.categories().stream().sorted().toList());
    // An encoder needs a category, even if the training rows repeat none.
    if (hasMissingValues || categories.isEmpty()) {
      categories.add(FeatureColumn.MISSING);
    }
    return encoder.with(categories, encoder.isPooled());
  }
}
