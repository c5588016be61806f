package dev.starling.ops.predict;

import dev.starling.data.DataSet;
import dev.starling.data.sample.PredictionInput.Block;
import dev.starling.data.sample.PredictionInput.Cell;
import dev.starling.data.sample.PredictionInput.Cells;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** Consecutive input rows, from one or more blocks, that one thread predicts and encodes. */
record RowChunk(List<Slice> slices) {
  /** At least one row of a block. */
  record Slice(Block block, int first, int count) {}

  int rows() {
    return slices.stream().mapToInt(Slice::count).sum();
  }

  /**
   * Returns the features as one data set. A batch from several data sets would be expanded to
   * one-hot rows, and would lose the marks of missing values.
   */
  DataSet samples() {
    DataSet first = slices.get(0).block().rows();
    if (slices.size() == 1 && first.size() == rows()) {
      return first;
    }
    int width = first.layout().values();
    float[] stored = new float[rows() * width];
    BitSet missing = new BitSet(stored.length);
    int at = 0;
    for (Slice slice : slices) {
      DataSet source = slice.block().rows();
      System.arraycopy(
          source.storedRows(), slice.first() * width, stored, at, slice.count() * width);
      for (int row = slice.first(); row < slice.first() + slice.count(); row++) {
        for (int value = 0; value < width; value++) {
          if (source.isMissing(row, value)) {
            missing.set(at + value);
          }
        }
        at += width;
      }
    }
    return new DataSet(first.name(), first.layout(), 0, stored, new float[rows()])
        .withMissing(missing)
        .withDataset(first.dataset());
  }

  /** Returns a column with only the values that these rows use, so that each is formatted once. */
  Cells column(int column) {
    List<Cell> values = new ArrayList<>();
    int[] codes = new int[rows()];
    int row = 0;
    for (Slice slice : slices) {
      Cells cells = slice.block().columns().get(column);
      int[] newCodes = new int[cells.values().size()];
      Arrays.fill(newCodes, -1);
      for (int i = slice.first(); i < slice.first() + slice.count(); i++) {
        int code = cells.codes()[i];
        if (newCodes[code] < 0) {
          newCodes[code] = values.size();
          values.add(cells.values().get(code));
        }
        codes[row++] = newCodes[code];
      }
    }
    return new Cells(values, codes);
  }
}
