package dev.starling.data.schema;

import dev.starling.data.DataSet;
import dev.starling.data.sample.MinCount;
import java.util.List;
import java.util.Optional;

/**
 * A site's rows, encoded by an agreed schema.
 *
 * @param warnings one line each; they name only columns of the schema and hold no value or count
 * @param notes how the training table was read; they may quote cells, and so stay at the site
 */
public record SiteData(
    DataSet train,
    Optional<DataSet> test,
    List<String> warnings,
    List<String> notes,
    RowGroups groups) {
  public SiteData {
    warnings = List.copyOf(warnings);
    notes = List.copyOf(notes);
  }

  /** Returns the least number of persons, for the training rows. */
  public MinCount minCount(int min) {
    return new MinCount(groups.persons(), min);
  }
}
