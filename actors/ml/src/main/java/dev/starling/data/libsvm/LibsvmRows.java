package dev.starling.data.libsvm;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.Scale;
import dev.starling.data.preprocessing.CompactRows;
import dev.starling.data.sample.PredictionInput;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.util.List;
import java.util.function.Consumer;

/** Inference input from a LIBSVM file. The format requires a label on every line. */
public final class LibsvmRows implements PredictionInput {
  private final TextFile file;
  private final DataSchema schema;
  private final NumberText numbers = new NumberText(false);

  /** The scaled features of a line without entries. */
  private final float[] absent;

  private final float[] features;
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
    features = new float[absent.length];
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
    RowBlocks blocks = new RowBlocks(sink);
    LibsvmLine.forEach(
        file,
        takesWeights,
        (line, number) -> blocks.add(List.of(label(line)), features(line, number)));
    blocks.flush();
  }

  private Cell label(LibsvmLine line) {
    return new Cell(line.label(), !Double.isNaN(numbers.of(line.label())));
  }

  /**
   * Returns the dense, scaled features. Indices unknown to the model are ignored, and absent
   * features are 0.
   */
  private float[] features(LibsvmLine line, long number) {
    System.arraycopy(absent, 0, features, 0, absent.length);
    for (int i = 0; i < line.size(); i++) {
      int at = line.index(i) - first;
      if (at >= 0 && at < features.length) {
        FeatureColumn column = schema.columns().get(at);
        features[at] = column.scales().get(0).apply(line.value(i));
        if (!Float.isFinite(features[at])) {
          throw CompactRows.outOfRange(file.name(), number, column, line.value(i));
        }
      }
    }
    return features;
  }
}
