package dev.starling.data;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Translates one column of a table into agreed terms. A cell is tested against {@code missing},
 * then looked up in {@code values}, and a number x then becomes x · multiply / divide + add. The
 * names of the components are keys of {@code model.json}.
 *
 * @param from the column's name in the table
 * @param missing cells that stand for a missing value; numbers match in any notation
 * @param lowercase whether text is converted to lower case; {@code values} matches either form
 * @param values replacements of whole cells
 */
public record ColumnMapping(
    String from,
    List<String> missing,
    boolean lowercase,
    Map<String, String> values,
    double multiply,
    double divide,
    double add) {
  public ColumnMapping {
    Objects.requireNonNull(from, "from");
    missing = List.copyOf(missing);
    values = Collections.unmodifiableMap(new TreeMap<>(values));
  }
}
