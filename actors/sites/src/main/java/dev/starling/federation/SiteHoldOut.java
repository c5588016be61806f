package dev.starling.federation;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.sample.RowCopies;
import dev.starling.data.sample.Screening;
import dev.starling.random.RandomStream;
import dev.starling.run.RunDescription;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Draws a site's validation rows. Their number depends only on the size of the table, so that peers
 * learn nothing of copies or outliers.
 *
 * <p>For early stopping, a site holds out a fifth of its rows, and scores up to 1,000 of them. On a
 * plateau it holds out a tenth. It holds out none if it has too few rows, and none for early
 * stopping if its policy releases no scores; it then follows the other sites. With {@code tabular},
 * a site validates only after its {@code min-steps}, and counts only while it is present.
 *
 * @param rows the rows to hold out of the training set; 0 for none
 * @param minRows outliers stay among them if fewer rows would be behind a loss
 * @param seed secret, and the same after a restart
 * @param asRead the table before categories were hidden or numbers binned, in which copies are
 *     sought
 */
public record SiteHoldOut(int rows, int minRows, long seed, DataSet asRead) {

  SiteHoldOut withRows(int newRows) {
    return new SiteHoldOut(newRows, minRows, seed, asRead);
  }

  /**
   * Splits the rows; a set without rows is a placeholder.
   *
   * @param all the rows of {@link #asRead}, as the learner sees them
   * @param warnings receives lines that must not leave the site
   */
  DataSplit split(RunDescription run, DataSet all, DataSchema schema, List<String> warnings) {
    DataSet blank =
        new DataSet(
            "no rows", all.features(), all.classes(), new float[all.features()], new float[1]);
    if (rows == 0) {
      return new DataSplit(all, blank, blank, schema);
    }
    int[] order = IntStream.range(0, all.size()).toArray();
    RandomStream.named(seed, "split", 0).shuffle(order);
    if (run.screensHeldOutRows()) {
      RowCopies.groups(asRead)
          .ifPresent(
              groups -> {
                keepTogether(order, groups);
                warnings.add(RowCopies.note(groups));
              });
    }
    DataSet train = all.subset(Arrays.copyOfRange(order, rows, order.length));
    DataSet validation = all.subset(Arrays.copyOf(order, rows));
    if (run.screensHeldOutRows()) {
      List<String> ofOutliers = new ArrayList<>();
      DataSet rest = Screening.validationWithoutOutliers(validation, train, schema, ofOutliers);
      if (rest.size() >= minRows) {
        validation = rest;
        warnings.addAll(ofOutliers);
      }
    }
    return new DataSplit(train, validation, blank, schema);
  }

  /** Moves each row to the place of its group's first row in the table. */
  private static void keepTogether(int[] order, int[] groups) {
    int[] placeOfRow = new int[order.length];
    for (int place = 0; place < order.length; place++) {
      placeOfRow[order[place]] = place;
    }
    int[] placeOfGroup = new int[RowCopies.count(groups)];
    for (int row = groups.length - 1; row >= 0; row--) {
      placeOfGroup[groups[row]] = placeOfRow[row];
    }
    long[] keys = new long[order.length];
    Arrays.setAll(keys, row -> (long) placeOfGroup[groups[row]] << Integer.SIZE | row);
    Arrays.sort(keys);
    Arrays.setAll(order, place -> (int) keys[place]);
  }
}
