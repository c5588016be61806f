package dev.starling.data.table;

import dev.starling.data.DataSchema;
import dev.starling.data.Parallel;
import dev.starling.data.Scale;
import dev.starling.data.preprocessing.Moments;
import dev.starling.data.preprocessing.SampleBlock;
import dev.starling.data.sample.RowLottery;
import dev.starling.data.sample.StratifiedHoldOut;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.encoding.ColumnEncoder;
import dev.starling.data.table.survey.TableSurvey;
import dev.starling.data.text.NumberText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  /** Blocks of the sampled rows. */
  private final List<byte[]> sample = new ArrayList<>();

  /** The training rows that have a target. */
  private long trainingSamples;

  ScanSurvey(TableSurvey cells, int columns, RowLottery lottery, IntPredicate isExcluded) {
    this.isExcluded = isExcluded;
    this.cells = cells;
    this.lottery = lottery;
    moments = Stream.generate(Moments::new).limit(columns).toArray(Moments[]::new);
  }

  /**
   * @param hasTarget tests the index of a row
   */
  void add(ColumnBlock block, IntPredicate hasTarget) {
    byte[] sets = new byte[block.rows()];
    byte[] isTrainingSample = new byte[sets.length];
    for (int row = 0; row < sets.length; row++) {
      sets[row] = lottery.setOf(block.lines()[row]);
      rowsOfSets[sets[row]]++;
      isTrainingSample[row] =
          (byte) (sets[row] == StratifiedHoldOut.TRAIN && hasTarget.test(row) ? 1 : 0);
      trainingSamples += isTrainingSample[row];
    }
    cells.add(block, isTrainingSample);
    int[] training = ColumnBlock.indices(sets.length, row -> sets[row] == StratifiedHoldOut.TRAIN);
    Parallel.forEach(moments.length, i -> moments[i].add(numbers(block.column(i), training)));
    ColumnBlock sampled = block.select(row -> lottery.isSampled(block.lines()[row]));
    if (sampled.rows() > 0) {
      sample.add(
          sampled
              .withColumns(
                  i -> isExcluded.test(i) ? Column.empty(sampled.rows()) : sampled.column(i))
              .toBytes());
    }
  }

  private static SampleBlock.Values numbers(Column column, int[] rows) {
    char[] all = column.codes();
    char[] codes = new char[rows.length];
    for (int i = 0; i < rows.length; i++) {
      codes[i] = all[rows[i]];
    }
    return new SampleBlock.Values(
        codes,
        column.perEntry(
            entry ->
                column.isText(entry) && Double.isNaN(column.number(entry))
                    ? NumberText.parseBoolean(column.text(entry))
                    : column.number(entry)));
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
      out.writeLong(trainingSamples);
      for (byte[] block : sample) {
        out.writeInt(block.length);
        out.write(block);
      }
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
      trainingSamples += in.readLong();
      while (in.available() > 0) {
        sample.add(in.readNBytes(in.readInt()));
      }
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  /** Returns the sampled rows in the order of the table. */
  Stream<ColumnBlock> sampled() {
    return sample.stream().map(ColumnBlock::fromBytes);
  }

  /**
   * Returns for each one-hot feature the training samples in which it is 1, and 0 for other
   * features.
   */
  int[] rowsOfFeatures(List<ColumnEncoder> encoders) {
    return encoders.stream()
        .map(this::rowsOfFeatures)
        .flatMapToLong(Arrays::stream)
        .mapToInt(rows -> (int) Math.min(Integer.MAX_VALUE, rows))
        .toArray();
  }

  private long[] rowsOfFeatures(ColumnEncoder encoder) {
    long[] rows = new long[encoder.features()];
    for (int i = 0; encoder.categories() != null && i < encoder.categories().size(); i++) {
      rows[i] = cells.column(encoder.column()).trainingRows(encoder.categories().category(i));
    }
    if (encoder.isPooled()) {
      rows[rows.length - 1] = trainingSamples - Arrays.stream(rows).sum();
    }
    return rows;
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
    Map<Integer, Scale> scales = new HashMap<>();
    for (int index : schema.numericColumns()) {
      if (encoders.get(index).time() == null) {
        scales.put(index, moments[encoders.get(index).column()].scale());
      }
    }
    return schema.rescaled(
        scales, schema.target().isNumber() ? moments[target].scale() : Scale.NONE);
  }
}
