package dev.starling.data.parquet;

import dev.starling.data.HeapFullException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.EncryptionAlgorithm;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ColumnPath;

/**
 * Refuses the footers, row groups and cells of a Parquet file that the heap cannot hold. A footer
 * may take three quarters of the heap, at about 1.2 kB per column and row group, and a cell about a
 * ninth. Stateless.
 */
final class ParquetLimits {
  private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

  /** The footer's length and the magic number. */
  private static final int TAIL_BYTES = 8;

  /** parquet-java holds each column chunk's metadata as Thrift's objects and as its own. */
  private static final int BYTES_PER_CHUNK = 500;

  private static final int BYTES_PER_STATISTICS = 450;
  private static final int FOOTER_COPIES = 3;

  /** No footer takes more heap per byte, so most need no counting. */
  private static final int MAX_FOOTER_EXPANSION = 40;

  /** A cell is held as a page, as a string, and five times while its block is stored. */
  private static final int CELL_COPIES = 7;

  /** As a category, a cell is also written to the model's files. */
  private static final int ADVISED_CELL_COPIES = 24;

  static final long MAX_CELL_BYTES = HeapFullException.usableBytes(HEAP_BYTES) / CELL_COPIES;

  /** Reports a cell above {@link #MAX_CELL_BYTES} to the caller that knows its column. */
  static final class LongCell extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final int rowInBlock;
    private final int bytes;

    LongCell(int rowInBlock, int bytes) {
      this.rowInBlock = rowInBlock;
      this.bytes = bytes;
    }

    HeapFullException in(String file, long[] lines, String column) {
      return HeapFullException.pastLimit(
          "%s: row %d, column '%s' has %,d bytes, and the Java heap limits a cell to %,d"
              .formatted(file, lines[rowInBlock], column, bytes, MAX_CELL_BYTES),
          (long) bytes * ADVISED_CELL_COPIES,
          "shorten the cell or drop its column");
    }
  }

  private ParquetLimits() {}

  /** Checks the footer without holding it. A damaged one passes, for the reader to report. */
  static void requireFooter(String file, ChannelInput input) {
    ChunkCounter counter = new ChunkCounter();
    long length;
    try (SeekableByteChannel channel = input.open()) {
      long end = Math.max(0, channel.size() - TAIL_BYTES);
      byte[] tail = Channels.newInputStream(channel.position(end)).readNBytes(TAIL_BYTES);
      length = end == 0 ? 0 : ByteBuffer.wrap(tail).order(ByteOrder.LITTLE_ENDIAN).getInt();
      if (length > end || HeapFullException.fits(length * MAX_FOOTER_EXPANSION)) {
        return;
      }
      Util.readFileMetaData(
          new BufferedInputStream(Channels.newInputStream(channel.position(end - length))),
          counter);
    } catch (IOException | RuntimeException damaged) {
      return;
    }
    long bytes = counter.bytes + FOOTER_COPIES * length;
    if (!HeapFullException.fits(bytes)) {
      throw HeapFullException.pastLimit(
          "%s has %,d row groups of %,d columns, whose metadata take %s, more than the %s that the Java heap allows"
              .formatted(
                  file,
                  counter.groups,
                  counter.columns,
                  HeapFullException.megabytes(bytes),
                  HeapFullException.megabytes(HeapFullException.usableBytes(HEAP_BYTES))),
          // The footer stays in memory beside the samples.
          bytes + counter.rows * counter.columns * Float.BYTES,
          counter.groups > counter.columns
              ? "write the file with fewer, larger row groups"
              : "write the file with fewer row groups or columns");
    }
  }

  /**
   * Names a row group as the cause of a full heap, if it is large enough to be that. The footer
   * does not tell the sizes of pages, so this cannot be known in advance.
   *
   * @param requested the columns that were being read
   */
  static void blameRowGroup(
      String file, List<BlockMetaData> groups, int group, List<ColumnDescriptor> requested) {
    Set<ColumnPath> paths =
        requested.stream()
            .map(column -> ColumnPath.get(column.getPath()))
            .collect(Collectors.toSet());
    List<ColumnChunkMetaData> chunks =
        groups.get(group).getColumns().stream()
            .filter(chunk -> paths.contains(chunk.getPath()))
            .toList();
    long stored = chunks.stream().mapToLong(ColumnChunkMetaData::getTotalSize).sum();
    long plain = chunks.stream().mapToLong(ColumnChunkMetaData::getTotalUncompressedSize).sum();
    if (plain <= MAX_CELL_BYTES) {
      return;
    }
    ColumnChunkMetaData largest =
        chunks.stream()
            .max(Comparator.comparingLong(ColumnChunkMetaData::getTotalUncompressedSize))
            .orElseThrow();
    long rowsBefore = groups.stream().limit(group).mapToLong(BlockMetaData::getRowCount).sum();
    long ofLargest = largest.getTotalUncompressedSize();
    throw HeapFullException.pastLimit(
        "%s: the row group from row %d to row %d has %s, of which column '%s' has %s, and does not fit the Java heap of %s"
            .formatted(
                file,
                rowsBefore + 1,
                rowsBefore + groups.get(group).getRowCount(),
                HeapFullException.megabytes(plain),
                largest.getPath().toDotString(),
                HeapFullException.megabytes(ofLargest),
                HeapFullException.megabytes(HEAP_BYTES)),
        HEAP_BYTES + stored + plain + CELL_COPIES * ofLargest,
        "write smaller row groups and shorten any huge cell");
  }

  private static final class ChunkCounter extends Util.FileMetaDataConsumer {
    private long rows;
    private int groups;
    private int columns;
    private long bytes;

    @Override
    public void addRowGroup(RowGroup group) {
      groups++;
      columns = group.getColumnsSize();
      for (ColumnChunk chunk : group.getColumns()) {
        boolean hasStatistics = chunk.isSetMeta_data() && chunk.getMeta_data().isSetStatistics();
        bytes += BYTES_PER_CHUNK + (hasStatistics ? BYTES_PER_STATISTICS : 0);
      }
    }

    @Override
    public void setNumRows(long all) {
      rows = all;
    }

    @Override
    public void setVersion(int version) {}

    @Override
    public void setSchema(List<SchemaElement> schema) {}

    @Override
    public void addKeyValueMetaData(KeyValue entry) {}

    @Override
    public void setCreatedBy(String writer) {}

    @Override
    public void setEncryptionAlgorithm(EncryptionAlgorithm algorithm) {}

    @Override
    public void setFooterSigningKeyMetadata(byte[] key) {}
  }
}
