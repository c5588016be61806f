package dev.starling.data.parquet;

import dev.starling.data.LoadProgress;
import dev.starling.data.text.Pipes;
import dev.starling.data.text.SpillDirectory;
import io.airlift.compress.snappy.SnappyCompressor;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ColumnWriter;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.compression.CompressionCodecFactory.BytesInputCompressor;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.Type;

/**
 * Writes a table as Parquet with Snappy compression. The last row of a text file can still change a
 * column's type, so the rows wait in a temporary file until {@link #writeTo}. On Unix that file has
 * no name, and so cannot outlive the process. Used by one thread at a time.
 */
public final class ParquetOutput implements AutoCloseable {
  private static final String SCHEMA_NAME = "schema";
  private static final long MAX_GROUP_BYTES = 32 << 20;

  private final List<OutputColumn> columns;
  private final long groupBytes;
  private final ParquetProperties properties = ParquetProperties.builder().build();
  private final FileChannel spool;
  private final DataOutputStream spooled;
  private long unwrittenChunks;

  public ParquetOutput(List<OutputColumn> columns) throws IOException {
    this(columns, Math.min(MAX_GROUP_BYTES, Runtime.getRuntime().maxMemory() / 16));
  }

  /**
   * @param groupBytes the size of the segments from which a row group is complete
   */
  ParquetOutput(List<OutputColumn> columns, long groupBytes) throws IOException {
    this.columns = List.copyOf(columns);
    this.groupBytes = groupBytes;
    try {
      spool = Pipes.temporaryFile();
    } catch (IOException fault) {
      throw unspooled(fault);
    }
    spooled = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(spool)));
  }

  /** Appends rows, given as the segment that each column has packed. */
  public void append(List<byte[]> segments) throws IOException {
    try {
      for (byte[] segment : segments) {
        spooled.writeInt(segment.length);
        spooled.write(segment);
      }
      spooled.flush();
    } catch (IOException fault) {
      throw unspooled(fault);
    }
    unwrittenChunks++;
  }

  private static IOException unspooled(IOException fault) {
    return new IOException(
        "the temporary directory %s cannot hold the rows (%s); choose another with STARLING_JAVA_OPTS=-Djava.io.tmpdir=DIR"
            .formatted(SpillDirectory.get(), fault.getMessage()),
        fault);
  }

  /** Writes the file, once, encoding its columns in parallel. {@code out} is left open. */
  public void writeTo(OutputStream out) throws IOException {
    MessageType schema =
        new MessageType(SCHEMA_NAME, columns.stream().<Type>map(OutputColumn::field).toList());
    ParquetFileWriter file =
        new ParquetFileWriter(
            new StreamOutput(out),
            schema,
            ParquetFileWriter.Mode.CREATE,
            groupBytes,
            0,
            null,
            properties);
    DataInputStream in =
        new DataInputStream(new BufferedInputStream(Channels.newInputStream(spool.position(0))));
    file.start();
    while (unwrittenChunks > 0) {
      writeGroup(readGroup(in), file);
      LoadProgress.report(spool.position(), spool.size());
    }
    file.end(Map.of());
  }

  /** Returns the segments of the next row group, by chunk and column. */
  private List<byte[][]> readGroup(DataInputStream in) throws IOException {
    List<byte[][]> group = new ArrayList<>();
    long bytes = 0;
    while (unwrittenChunks > 0 && bytes < groupBytes) {
      byte[][] segments = new byte[columns.size()][];
      for (int column = 0; column < segments.length; column++) {
        segments[column] = new byte[in.readInt()];
        in.readFully(segments[column]);
        bytes += segments[column].length;
      }
      group.add(segments);
      unwrittenChunks--;
    }
    return group;
  }

  private void writeGroup(List<byte[][]> group, ParquetFileWriter file) throws IOException {
    List<ColumnChunkPageWriteStore> encoded =
        IntStream.range(0, columns.size())
            .parallel()
            .mapToObj(column -> encode(group, column))
            .toList();
    file.startBlock(group.stream().mapToLong(segments -> OutputColumn.rowsOf(segments[0])).sum());
    for (ColumnChunkPageWriteStore pages : encoded) {
      try (pages) {
        pages.flushToFileWriter(file);
      }
    }
    file.endBlock();
  }

  private ColumnChunkPageWriteStore encode(List<byte[][]> group, int column) {
    MessageType schema = new MessageType(SCHEMA_NAME, columns.get(column).field());
    ColumnChunkPageWriteStore pages =
        new ColumnChunkPageWriteStore(
            new Snappy(),
            schema,
            properties.getAllocator(),
            properties.getColumnIndexTruncateLength());
    try (ColumnWriteStore store = properties.newColumnWriteStore(schema, pages)) {
      ColumnWriter writer = store.getColumnWriter(schema.getColumns().get(0));
      group.forEach(segments -> columns.get(column).unpack(segments[column], writer, store));
    }
    return pages;
  }

  @Override
  public void close() throws IOException {
    spool.close();
  }

  /** parquet-java's own compressors need Hadoop. */
  private static final class Snappy implements BytesInputCompressor {
    @Override
    public BytesInput compress(BytesInput page) throws IOException {
      SnappyCompressor codec = new SnappyCompressor();
      byte[] plain = page.toInputStream().readNBytes((int) page.size());
      byte[] packed = new byte[codec.maxCompressedLength(plain.length)];
      return BytesInput.from(
          packed, 0, codec.compress(plain, 0, plain.length, packed, 0, packed.length));
    }

    @Override
    public CompressionCodecName getCodecName() {
      return CompressionCodecName.SNAPPY;
    }

    @Override
    public void release() {}
  }
}
