package dev.starling.data.sample;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * The least number of persons behind a value that leaves a site. Immutable.
 *
 * @param persons each row's person; all different in a table without a column of persons
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record MinCount(int[] persons, int min) {
  /** Returns the values that enough persons have in one of their rows. */
  public <V> Set<V> common(IntFunction<V> valueOfRow) {
    Map<V, Set<Integer>> seen = new HashMap<>();
    for (int row = 0; row < persons.length; row++) {
      Set<Integer> ofValue = seen.computeIfAbsent(valueOfRow.apply(row), any -> new HashSet<>());
      if (ofValue.size() < min) {
        ofValue.add(persons[row]);
      }
    }
    seen.values().removeIf(ofValue -> ofValue.size() < min);
    return seen.keySet();
  }

  public boolean isMetBy(IntPredicate rows) {
    return common(rows::test).contains(true);
  }
}
