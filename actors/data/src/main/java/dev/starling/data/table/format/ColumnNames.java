package dev.starling.data.table.format;

import dev.starling.data.Listing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Makes column names unique, so that a model finds each of its columns again. */
public final class ColumnNames {
  private static final int MAX_LISTED = 20;

  private static final Pattern ROW_INDEX_NAMES =
      Pattern.compile(
          "|unnamed: \\d+|index|id|row|rows|row.?names?|row.?id|no\\.?|nr\\.?|#|\\.\\.\\.1");

  private ColumnNames() {}

  public static boolean isOfRowIndex(String name) {
    return ROW_INDEX_NAMES.matcher(name.toLowerCase(Locale.ROOT)).matches();
  }

  /** Lists the first names for a message. */
  public static String listed(List<String> names) {
    return Listing.of(names, MAX_LISTED);
  }

  /** Renames repetitions as pandas does: value, value.1, value.2. Empty names stay empty. */
  public static List<String> unique(List<String> names) {
    Set<String> taken = new HashSet<>(names);
    Map<String, Integer> suffixes = new HashMap<>();
    List<String> unique = new ArrayList<>(names.size());
    for (String name : names) {
      String free = name;
      if (!name.isEmpty() && suffixes.putIfAbsent(name, 0) != null) {
        do {
          free = name + "." + suffixes.merge(name, 1, Integer::sum);
        } while (!taken.add(free));
      }
      unique.add(free);
    }
    return unique;
  }

  /** Returns {@link #unique} names, and adds a note if any was changed. */
  public static List<String> unique(List<String> names, List<String> notes) {
    List<String> unique = unique(names);
    for (int column = 0; column < names.size(); column++) {
      if (!unique.get(column).equals(names.get(column))) {
        notes.add(
            "repeated column names are numbered: column %d, a second '%s', is called '%s'"
                .formatted(column + 1, names.get(column), unique.get(column)));
        break;
      }
    }
    return unique;
  }
}
