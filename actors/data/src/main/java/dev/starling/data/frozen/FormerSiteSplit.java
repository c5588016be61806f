package dev.starling.data.frozen;

import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The validation rows of a site's run that began before {@link ReadingRule#RELATED_ROWS}. */
public final class FormerSiteSplit {
  private FormerSiteSplit() {}

  /**
   * Returns whether a run that is stored with this {@link ReadingVersion#number} has this split.
   */
  public static boolean appliesTo(int reading) {
    return reading < ReadingRule.RELATED_ROWS.since;
  }

  /**
   * Returns 1 for each of {@code count} validation rows, and 0 for the others.
   *
   * @param copies the group of each row, if the copies of a row are drawn where the first is
   */
  public static byte[] parts(int size, Optional<int[]> copies, int count, long seed) {
    int[] order = IntStream.range(0, size).toArray();
    int[] groups = copies.orElseGet(order::clone);
    Map<Integer, List<Integer>> rows =
        Arrays.stream(order).boxed().collect(Collectors.groupingBy(row -> groups[row]));
    RandomStream.named(seed, "split", 0).shuffle(order);
    byte[] parts = new byte[groups.length];
    Arrays.stream(order)
        .filter(row -> rows.get(groups[row]).get(0) == row)
        .boxed()
        .flatMap(first -> rows.get(groups[first]).stream())
        .limit(count)
        .forEach(row -> parts[row] = 1);
    return parts;
  }
}
