package dev.starling.run.local;

import dev.starling.data.Bytes;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.FeatureHistogram;
import dev.starling.data.preprocessing.TableHistograms;
import dev.starling.data.source.HeldOutData;
import dev.starling.data.source.OwnData;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/** The summaries that a node computes of its own table, and their encoding as bytes. */
public enum OwnSummary {
  /** For each categorical column, the rows whose category the schema lacks. Names no category. */
  UNKNOWN_ROWS,

  /** For each categorical column, the rows of each category. */
  CATEGORIES,

  /** The {@link TableHistograms} of the scaled features. */
  HISTOGRAMS;

  /** Summarizes the table in a node's data directory, under the schema of {@code run}; blocks. */
  public byte[] of(Path folder, HeldOutData run) {
    return Bytes.of(out -> write(out, folder, run));
  }

  private void write(DataOutput out, Path folder, HeldOutData run) throws IOException {
    DataSchema schema = run.sets().schema();
    if (this == HISTOGRAMS) {
      write(
          out,
          TableHistograms.of(schema, OwnData.read(folder, run), OwnSummary::binnedWithExtremes));
      return;
    }
    Iterator<CategoryIndex> counted = OwnData.countCategories(folder, run).iterator();
    for (FeatureColumn column : schema.categoricalColumns()) {
      if (this == CATEGORIES) {
        counted.next().write(out);
      } else {
        out.writeLong(unknownRows(column, counted.next()));
      }
    }
  }

  private static long unknownRows(FeatureColumn column, CategoryIndex counted) {
    Set<String> known = new HashSet<>(column.categories());
    known.add(FeatureColumn.MISSING);
    return counted.total() - counted.count(List.copyOf(known));
  }

  /** Keeps the least and the greatest number, because an embedding is constant beyond its knots. */
  private static float[] binnedWithExtremes(float[] numbers) {
    float min = Float.POSITIVE_INFINITY;
    float max = Float.NEGATIVE_INFINITY;
    for (float number : numbers) {
      if (!Float.isNaN(number)) {
        min = Math.min(min, number);
        max = Math.max(max, number);
      }
    }
    float[] binned = FeatureHistogram.binned(numbers, 1);
    for (int row = 0; row < numbers.length; row++) {
      if (numbers[row] == min || numbers[row] == max) {
        binned[row] = numbers[row];
      }
    }
    return binned;
  }

  private static void write(DataOutput out, TableHistograms table) throws IOException {
    out.writeLong(table.rows());
    for (FeatureHistogram histogram : table.histograms()) {
      out.writeInt(histogram.values().length);
      for (int bin = 0; bin < histogram.values().length; bin++) {
        out.writeFloat(histogram.values()[bin]);
        out.writeInt(histogram.counts()[bin]);
      }
    }
  }

  /** Decodes {@link #UNKNOWN_ROWS}. */
  public static LongBuffer readUnknownRows(byte[] summary) {
    return ByteBuffer.wrap(summary).asLongBuffer();
  }

  /** Decodes and merges the {@link #CATEGORIES} of several nodes. */
  public static List<CategoryIndex> mergeCategories(DataSchema schema, Collection<byte[]> nodes) {
    List<CategoryIndex> merged =
        schema.categoricalColumns().stream()
            .map(column -> new CategoryIndex(Integer.MAX_VALUE))
            .toList();
    nodes.stream().map(ByteBuffer::wrap).forEach(in -> merged.forEach(column -> column.merge(in)));
    return merged;
  }

  /** Decodes {@link #HISTOGRAMS}. */
  public static TableHistograms readHistograms(byte[] summary) {
    ByteBuffer in = ByteBuffer.wrap(summary);
    long rows = in.getLong();
    List<FeatureHistogram> histograms = new ArrayList<>();
    while (in.hasRemaining()) {
      float[] values = new float[in.getInt()];
      int[] counts = new int[values.length];
      for (int bin = 0; bin < values.length; bin++) {
        values[bin] = in.getFloat();
        counts[bin] = in.getInt();
      }
      histograms.add(new FeatureHistogram(values, counts));
    }
    return new TableHistograms(rows, histograms);
  }
}
