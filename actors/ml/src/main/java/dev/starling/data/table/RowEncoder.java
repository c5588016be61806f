package dev.starling.data.table;

import java.util.List;

/** Encodes rows as unscaled features, and counts the unknown categories. Used by one thread. */
final class RowEncoder {
  private final String file;
  private final ColumnEncoder[] encoders;
  private final List<UnknownCategories> unknown;
  private final double[] features;

  RowEncoder(String file, List<ColumnEncoder> encoders) {
    this.file = file;
    this.encoders = encoders.toArray(ColumnEncoder[]::new);
    unknown = encoders.stream().map(UnknownCategories::new).toList();
    features = new double[encoders.stream().mapToInt(ColumnEncoder::features).sum()];
  }

  /** Returns an array that is reused for every row. */
  double[] encode(Row row) {
    int at = 0;
    for (int index = 0; index < encoders.length; index++) {
      ColumnEncoder encoder = encoders[index];
      encoder.encode(file, row, features, at);
      if (encoder.isUnknown(row, features, at)) {
        unknown.get(index).add(row.cell(encoder.column()));
      }
      at += encoder.features();
    }
    return features;
  }

  /** Returns a line for each column that had categories for which there is no feature. */
  List<String> warnings() {
    return unknown.stream().flatMap(column -> column.warning().stream()).toList();
  }
}
