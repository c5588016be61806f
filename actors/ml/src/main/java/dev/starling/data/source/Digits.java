package dev.starling.data.source;

import dev.starling.data.DataSet;
import dev.starling.data.DataSplit;
import dev.starling.data.SourceSpec;
import dev.starling.data.sample.SampleReader;
import dev.starling.data.table.TableFile;
import dev.starling.data.text.TextFile;
import java.util.ArrayList;
import java.util.List;

/** Loads the embedded handwritten digits, scaling pixel counts of 0 to 16 to features in [0, 1]. */
final class Digits {
  static final int CLASSES = 10;
  private static final int BRIGHTEST = 16;

  private Digits() {}

  static DataSplit open(long seed) {
    SourceSpec spec = SourceSpec.parse("csv:digits?header=no&classes=" + CLASSES);
    TextFile text =
        TextFile.of("digits", () -> DataSources.resource("digits/digits.csv.gz"), "UTF-8");
    DataSplit counts;
    try (TableFile table = new TableFile(text)) {
      counts = SampleReader.split(table.open(spec, new ArrayList<>()), seed, List.of());
    }
    return new DataSplit(
        bright(counts.train()),
        bright(counts.validation()),
        bright(counts.test()),
        IdxFolder.pixels(counts.train().features(), BRIGHTEST, CLASSES));
  }

  private static DataSet bright(DataSet counts) {
    float[] scaled = counts.featureArray().clone();
    float[] targets = new float[counts.size()];
    for (int i = 0; i < scaled.length; i++) {
      scaled[i] /= BRIGHTEST;
    }
    for (int row = 0; row < targets.length; row++) {
      targets[row] = counts.target(row);
    }
    return new DataSet(counts.name(), counts.features(), CLASSES, scaled, targets);
  }
}
