package dev.starling.model;

import dev.starling.data.DataSet;
import dev.starling.data.RowLayout;
import dev.starling.data.SparseRows;
import dev.starling.params.Kernels;
import dev.starling.params.ParameterVector;

/** Copies samples into an off-heap dense matrix, however they are stored. Stateless. */
public final class DenseRows {
  private DenseRows() {}

  /**
   * Writes all features of sample {@code row}, including zeros, to {@code to} at {@code offset}.
   */
  public static void copy(DataSet data, int row, ParameterVector to, int offset) {
    if (data.isSparse()) {
      copy(data.sparseRows(), row, to, offset);
    } else if (data.layout().isPlain()) {
      to.copyFrom(offset, data.storedRows(), row * data.features(), data.features());
    } else {
      expand(data, row, to, offset);
    }
  }

  private static void expand(DataSet data, int row, ParameterVector to, int offset) {
    RowLayout layout = data.layout();
    Kernels.clear(to, offset, layout.features());
    for (int value = 0; value < layout.values(); value++) {
      float stored = data.storedRows()[row * layout.values() + value];
      if (!layout.isOneHot(value)) {
        to.set(offset + layout.firstFeature(value), stored);
      } else if (stored >= 0) {
        to.set(offset + (int) stored, 1);
      }
    }
  }

  private static void copy(SparseRows matrix, int row, ParameterVector to, int offset) {
    Kernels.clear(to, offset, matrix.width());
    for (int entry = matrix.start(row); entry < matrix.start(row + 1); entry++) {
      to.set(offset + matrix.column(entry), matrix.value(entry));
    }
  }
}
