package dev.starling.data.schema;

import dev.starling.data.DataException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.function.Uncheck;
import tools.jackson.core.JacksonException;

/**
 * The statistics of a site's training table, from which {@link SchemaMerge} derives a schema. A
 * feature is counted in all rows, also in those without a target.
 *
 * @param minRows the least number of persons behind a released category or moment
 * @param withheld the names of the columns that may identify persons, and so release nothing else
 */
public record SiteStatistics(
    int minRows, List<ColumnStatistics> features, ColumnStatistics target, List<String> withheld) {
  public SiteStatistics {
    features = List.copyOf(features);
    withheld = List.copyOf(withheld);
    Set<String> names = new HashSet<>();
    if (minRows < 1
        || !Stream.concat(features.stream(), Stream.of(target))
            .allMatch(column -> names.add(column.name()))) {
      throw new IllegalArgumentException("minRows must be at least 1, and column names distinct");
    }
  }

  /** Returns a line for each withheld column. */
  public List<String> warnings() {
    return withheld.stream()
        .map(name ->
            "column '%s' may identify persons, and is left out; if it is an ordinary category, list it by name under columns in site.conf, and map a name like patient to another"
                .formatted(name))
        .toList();
  }

  public long rows() {
    return target.count();
  }

  public String toJson() {
    return Uncheck.get(() -> SchemaJson.MAPPER.writeValueAsString(this));
  }

  /**
   * Reverses {@link #toJson}.
   *
   * @throws DataException if the text is not valid statistics
   */
  public static SiteStatistics fromJson(String json) {
    try {
      return SchemaEntries.present(
          "statistics", SchemaJson.MAPPER.readValue(json, SiteStatistics.class));
    } catch (JacksonException | IllegalArgumentException error) {
      throw new DataException("a site's statistics are invalid", error)
          .sharing("a site's statistics are invalid");
    }
  }
}
