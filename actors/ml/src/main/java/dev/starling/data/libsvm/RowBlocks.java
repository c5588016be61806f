package dev.starling.data.libsvm;

import dev.starling.data.DataSet;
import dev.starling.data.RowLayout;
import dev.starling.data.sample.PredictionInput.Block;
import dev.starling.data.sample.PredictionInput.Cell;
import dev.starling.data.sample.PredictionInput.Cells;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Collects single rows of dense features into blocks. Used by one thread. */
public final class RowBlocks {
  private static final int MAX_ROWS = 256;
  private static final int MAX_VALUES = 1 << 22;

  private final Consumer<Block> sink;
  private final List<List<Cell>> rows = new ArrayList<>();
  private float[] features;
  private int width;

  public RowBlocks(Consumer<Block> sink) {
    this.sink = sink;
  }

  /** Adds a row, copying its features. */
  public void add(List<Cell> cells, float[] row) {
    if (rows.isEmpty()) {
      width = row.length;
      features = new float[width * Math.max(1, Math.min(MAX_ROWS, MAX_VALUES / width))];
    }
    System.arraycopy(row, 0, features, rows.size() * width, width);
    rows.add(cells);
    if (rows.size() * width == features.length) {
      flush();
    }
  }

  /** Passes on the remaining rows, if there are any. */
  public void flush() {
    if (rows.isEmpty()) {
      return;
    }
    int[] codes = IntStream.range(0, rows.size()).toArray();
    List<Cells> columns =
        IntStream.range(0, rows.get(0).size())
            .mapToObj(
                column -> new Cells(rows.stream().map(row -> row.get(column)).toList(), codes))
            .toList();
    rows.clear();
    sink.accept(
        new Block(
            new DataSet("the input", RowLayout.plain(width), 0, features, new float[codes.length]),
            columns));
  }
}
