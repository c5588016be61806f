package dev.starling.data.sample;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.Target;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The samples of a narrow table take few bytes per row, and so must the checks on them. */
class LongTableTest {
  private static final int ROWS = 500_000;

  private final DataSet set = distinctRows();

  private static DataSet distinctRows() {
    float[] values = new float[ROWS];
    for (int row = 0; row < ROWS; row++) {
      values[row] = row;
    }
    return new DataSet("long", 1, 0, values, values);
  }

  /** The first call loads classes. */
  private static double allocatedPerRow(Runnable check) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    check.run();
    long before = threads.getCurrentThreadAllocatedBytes();
    check.run();
    return (double) (threads.getCurrentThreadAllocatedBytes() - before) / ROWS;
  }

  @Test
  void shouldSeekCopiesWithAHashAndTwoIndicesPerRow() {
    int[] rows = IntStream.range(0, ROWS).toArray();
    int[] classes = new int[ROWS];
    assertThat(
            allocatedPerRow(
                () -> assertThat(RowCopies.groups(Cells.of(set), rows, classes)).isEmpty()))
        .isLessThan(Long.BYTES + 2 * Integer.BYTES + 1);
  }

  @Test
  void shouldSeekOutliersWithoutACopyOfTheTargets() {
    DataSchema schema =
        new DataSchema(
            List.of(FeatureColumn.ofNumbers("x", 0, Scale.NONE)), Target.ofNumber("y", Scale.NONE));
    assertThat(
            allocatedPerRow(() ->
                assertThat(Outliers.ofTarget(set, set, schema, Outliers.OF_TRAINING)).isEmpty()))
        .isLessThan(1);
  }
}
