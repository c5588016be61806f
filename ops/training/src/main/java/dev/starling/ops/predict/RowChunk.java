package dev.starling.ops.predict;

import dev.starling.data.sample.PredictionInput.Block;
import dev.starling.data.sample.PredictionInput.Cell;
import dev.starling.data.sample.PredictionInput.Cells;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Consecutive input rows, from one or more blocks, that one thread predicts and encodes. */
record RowChunk(List<Slice> slices) {
  /** At least one row of a block. */
  record Slice(Block block, int first, int count) {}

  int rows() {
    return slices.stream().mapToInt(Slice::count).sum();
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
