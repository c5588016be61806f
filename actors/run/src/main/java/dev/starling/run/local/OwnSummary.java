package dev.starling.run.local;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.preprocessing.CategoryIndex;
import dev.starling.data.preprocessing.FeatureHistogram;
import dev.starling.data.preprocessing.TableHistograms;
import dev.starling.data.source.HeldOutData;
import dev.starling.data.source.OwnData;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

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
    DataSchema schema = run.sets().schema();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      if (this == HISTOGRAMS) {
        write(
            out,
            TableHistograms.of(schema, OwnData.read(folder, run), OwnSummary::binnedWithExtremes));
        return bytes.toByteArray();
      }
      List<CategoryIndex> counted = OwnData.countCategories(folder, run);
      List<FeatureColumn> columns = schema.categoricalColumns();
      for (int i = 0; i < columns.size(); i++) {
        if (this == CATEGORIES) {
          counted.get(i).write(out);
        } else {
          out.writeLong(unknownRows(columns.get(i), counted.get(i)));
        }
      }
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
    return bytes.toByteArray();
  }

  private static long unknownRows(FeatureColumn column, CategoryIndex counted) {
    CategoryIndex known = CategoryIndex.of(column.categories());
    long rows = 0;
    for (int i = 0; i < counted.size(); i++) {
      String category = counted.category(i);
      if (known.find(category) < 0 && !category.equals(FeatureColumn.MISSING)) {
        rows += counted.count(i);
      }
    }
    return rows;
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
    for (byte[] summary : nodes) {
      try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(summary))) {
        for (CategoryIndex column : merged) {
          column.merge(in);
        }
      } catch (IOException error) {
        throw new UncheckedIOException(error);
      }
    }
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
