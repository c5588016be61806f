package dev.starling.data.parquet;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.ValuesType;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.values.RequiresPreviousReader;
import org.apache.parquet.column.values.ValuesReader;

/**
 * The decoders of one data page of a column without lists. Used by one thread.
 *
 * @param levels writes a number of definition levels to the start of an array
 * @param ids null unless the page refers to the dictionary
 * @param values null if it does
 */
record PageValues(ObjIntConsumer<int[]> levels, HybridRuns ids, ValuesReader values) {

  /**
   * @param previous the column's page before; null for the first
   */
  static PageValues of(ColumnDescriptor column, DataPage page, PageValues previous)
      throws IOException {
    int width = BytesUtils.getWidthFromMaxInt(column.getMaxDefinitionLevel());
    ObjIntConsumer<int[]> levels;
    ByteBufferInputStream in;
    Encoding encoding;
    if (page instanceof DataPageV2 second) {
      levels =
          width == 0
              ? PageValues::zeros
              : new HybridRuns(width, second.getDefinitionLevels().toInputStream())::read;
      in = second.getData().toInputStream();
      encoding = second.getDataEncoding();
    } else {
      DataPageV1 first = (DataPageV1) page;
      in = first.getBytes().toInputStream();
      levels = width == 0 ? PageValues::zeros : levelsOf(column, first, width, in);
      encoding = first.getValueEncoding();
    }
    if (encoding.usesDictionary()) {
      // A page of nulls may lack even the width.
      return new PageValues(levels, new HybridRuns(in.available() == 0 ? 0 : in.read(), in), null);
    }
    ValuesReader values = encoding.getValuesReader(column, ValuesType.VALUES);
    values.initFromPage(page.getValueCount(), in);
    // Old writers let the prefixes of strings reach into the page before (PARQUET-246).
    if (values instanceof RequiresPreviousReader delta
        && previous != null
        && previous.values instanceof RequiresPreviousReader) {
      delta.setPreviousReader(previous.values);
    }
    return new PageValues(levels, null, values);
  }

  private static ObjIntConsumer<int[]> levelsOf(
      ColumnDescriptor column, DataPageV1 page, int width, ByteBufferInputStream in)
      throws IOException {
    if (page.getDlEncoding() == Encoding.RLE) {
      return new HybridRuns(width, in.sliceStream(BytesUtils.readIntLittleEndian(in)))::read;
    }
    ValuesReader reader = page.getDlEncoding().getValuesReader(column, ValuesType.DEFINITION_LEVEL);
    reader.initFromPage(page.getValueCount(), in);
    return (levels, count) ->
        IntStream.range(0, count).forEach(i -> levels[i] = reader.readInteger());
  }

  private static void zeros(int[] levels, int count) {
    Arrays.fill(levels, 0, count, 0);
  }
}
