package dev.starling.data.frozen;

import dev.starling.data.DataSet;
import dev.starling.data.sample.RowCopies;
import dev.starling.random.RandomStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The validation rows of a site's run that began before {@link ReadingRule#RELATED_ROWS}. */
public final class FormerSiteSplit {
  private FormerSiteSplit() {}

  /**
   * Returns 1 for each of {@code count} validation rows, and 0 for the others.
   *
   * @param keepsCopies whether the copies of a row are drawn where the first of them is
   */
  public static byte[] parts(DataSet table, boolean keepsCopies, int count, long seed) {
    int[] order = IntStream.range(0, table.size()).toArray();
    int[] groups = RowCopies.groups(table).filter(any -> keepsCopies).orElseGet(order::clone);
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
