package dev.starling.data.libsvm;

import dev.starling.data.DataSchema;
import dev.starling.data.DataSet;
import dev.starling.data.FeatureColumn;
import dev.starling.data.RowLayout;
import dev.starling.data.Scale;
import dev.starling.data.preprocessing.CompactRows;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Inference input from a LIBSVM file. The format requires a label on every line. */
public final class LibsvmRows implements PredictionInput {
  private static final int MAX_BLOCK_ROWS = 256;
  private static final int MAX_BLOCK_VALUES = 1 << 22;

  private final TextFile file;
  private final DataSchema schema;
  private final NumberText numbers = new NumberText(false);

  /** The scaled features of a line without entries. */
  private final float[] absent;

  private final int first;
  private final boolean takesWeights;

  public LibsvmRows(TextFile file, DataSchema schema) {
    this.file = file;
    first = LibsvmSamples.firstIndex(file, schema);
    takesWeights = LibsvmSamples.takesWeights(schema);
    this.schema = schema;
    absent = new float[schema.features()];
    List<Scale> scales = schema.scales();
    for (int i = 0; i < absent.length; i++) {
      absent[i] = scales.get(i).apply(0);
    }
  }

  @Override
  public List<String> columns() {
    return List.of("label");
  }

  @Override
  public List<String> notes() {
    return file.warning().stream().toList();
  }

  @Override
  public void forEachBlock(Consumer<Block> sink) {
    int maxRows = Math.max(1, Math.min(MAX_BLOCK_ROWS, MAX_BLOCK_VALUES / absent.length));
    float[][] features = {new float[maxRows * absent.length]};
    List<Cell> labels = new ArrayList<>();
    LibsvmLine.forEach(
        file,
        takesWeights,
        (line, number) -> {
          store(line, number, features[0], labels.size() * absent.length);
          labels.add(new Cell(line.label(), !Double.isNaN(numbers.of(line.label()))));
          if (labels.size() == maxRows) {
            sink.accept(block(features[0], labels));
            features[0] = new float[features[0].length];
            labels.clear();
          }
        });
    if (!labels.isEmpty()) {
      sink.accept(block(features[0], labels));
    }
  }

  private Block block(float[] features, List<Cell> labels) {
    int rows = labels.size();
    return new Block(
        new DataSet("the input", RowLayout.plain(absent.length), 0, features, new float[rows]),
        List.of(new Cells(List.copyOf(labels), IntStream.range(0, rows).toArray())));
  }

  /**
   * Writes the dense, scaled features. Indices unknown to the model are ignored, and absent
   * features are 0.
   */
  private void store(LibsvmLine line, long number, float[] features, int offset) {
    System.arraycopy(absent, 0, features, offset, absent.length);
    for (int i = 0; i < line.size(); i++) {
      int at = line.index(i) - first;
      if (at >= 0 && at < absent.length) {
        FeatureColumn column = schema.columns().get(at);
        features[offset + at] = column.scales().get(0).apply(line.value(i));
        if (!Float.isFinite(features[offset + at])) {
          throw CompactRows.outOfRange(file.name(), number, column, line.value(i));
        }
      }
    }
  }
}
