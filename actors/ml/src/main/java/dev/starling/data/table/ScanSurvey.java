package dev.starling.data.table;

import dev.starling.data.BinaryText;
import dev.starling.data.DataSchema;
import dev.starling.data.Scale;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.sample.RowLottery;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.text.NumberText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The mergeable result of reading chunks of a table: the evidence for the column types, the moments
 * of the training rows, and the sampled rows. Used by one thread.
 */
final class ScanSurvey {
  private final TableSurvey cells;
  private final RowLottery lottery;
  private final IntPredicate isExcluded;
  private final Moments[] moments;
  private final long[] rowsOfSets = new long[RowLottery.SETS];

  /** The line, the number of cells and the cells of each sampled row. */
  private final ByteArrayOutputStream sample = new ByteArrayOutputStream();

  ScanSurvey(TableSurvey cells, int columns, RowLottery lottery, IntPredicate isExcluded) {
    this.isExcluded = isExcluded;
    this.cells = cells;
    this.lottery = lottery;
    moments = Stream.generate(Moments::new).limit(columns).toArray(Moments[]::new);
  }

  /** Adds a row whose numbers are parsed. */
  void add(Row row) {
    cells.add(row);
    byte set = lottery.setOf(row.line());
    rowsOfSets[set]++;
    for (int column = 0; set == StratifiedHoldOut.TRAIN && column < moments.length; column++) {
      double number = row.number(column);
      moments[column].add(
          Double.isNaN(number)
              ? NumberText.parseBoolean(row.chars(column), row.start(column), row.end(column))
              : number);
    }
    if (lottery.isSampled(row.line())) {
      addToSample(row);
    }
  }

  private void addToSample(Row row) {
    try (DataOutputStream out = new DataOutputStream(sample)) {
      out.writeLong(row.line());
      out.writeInt(row.size());
      for (int column = 0; column < row.size(); column++) {
        BinaryText.write(out, isExcluded.test(column) ? "" : row.cell(column));
      }
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  byte[] toBytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      cells.requireWholeRows().write(out);
      for (Moments column : moments) {
        column.write(out);
      }
      for (long rows : rowsOfSets) {
        out.writeLong(rows);
      }
      sample.writeTo(out);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
    return bytes.toByteArray();
  }

  /** Adds the {@link #toBytes} of the next chunk. */
  void merge(byte[] chunk) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(chunk))) {
      cells.merge(in);
      for (Moments column : moments) {
        column.merge(in);
      }
      for (int set = 0; set < rowsOfSets.length; set++) {
        rowsOfSets[set] += in.readLong();
      }
      in.transferTo(sample);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  /** Passes on the sampled rows in the order of the table; their numbers are not parsed. */
  void forEachSampled(Consumer<Row> action) {
    Row row = new Row();
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(sample.toByteArray()))) {
      while (in.available() > 0) {
        long line = in.readLong();
        List<String> texts = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
          texts.add(BinaryText.read(in));
        }
        action.accept(row.set(line, texts));
      }
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  TableSurvey cells() {
    return cells;
  }

  /** Returns the rows of a set, including those without a target. */
  long rows(int set) {
    return rowsOfSets[set];
  }

  /**
   * Returns {@code schema} with the mean and deviation of all training rows for each numeric
   * column.
   */
  DataSchema standardized(DataSchema schema, List<ColumnEncoder> encoders, int target) {
    List<Scale> scales = new ArrayList<>(schema.scales());
    int first = 0;
    for (ColumnEncoder encoder : encoders) {
      if (encoder.categories() == null && encoder.time() == null) {
        scales.set(first, moments[encoder.column()].scale());
      }
      first += encoder.features();
    }
    return schema.scaled(scales, schema.target().isNumber() ? moments[target].scale() : Scale.NONE);
  }
}
