package dev.starling.data.parquet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.starling.data.DataException;
import dev.starling.data.Parallel;
import dev.starling.data.ShareableText;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.Selection;
import dev.starling.data.text.Compression;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnPath;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.hadoop.metadata.FileMetaData;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/**
 * The scalar columns of a Parquet file. A named pandas index comes first, as in pandas' CSV, and an
 * unnamed one is left out. One row group is in memory at a time, and no file stays open between
 * calls. Immutable.
 */
public final class ParquetFile {
  /** A Thrift field follows the magic number, which tells it from a CSV column called PAR1. */
  private static final Pattern START = Pattern.compile("PAR1[\\x00-\\x08\\x15-\\x1C&]");

  private static final int START_BYTES = 5;
  private static final Pattern UNNAMED_INDEX =
      Pattern.compile("__index_level_\\d+__|__null_dask_index__");

  private final String name;
  private final ChannelInput input;
  private final List<ColumnDescriptor> columns = new ArrayList<>();
  private final Set<String> indices = new HashSet<>();
  private final Set<String> categorical = new HashSet<>();
  private final Set<String> repeated = new LinkedHashSet<>();
  private final long[] rowsOfGroups;

  private interface Decoding<T> {
    T run() throws IOException;
  }

  private ParquetFile(String name, ChannelInput input) {
    this.name = name;
    this.input = input;
    try (ParquetFileReader reader = open()) {
      requireKnownCodecs(reader);
      FileMetaData file = reader.getFileMetaData();
      readPandasMetadata(file.getKeyValueMetaData().getOrDefault("pandas", "{}"));
      file.getSchema().getColumns().forEach(this::add);
      rowsOfGroups =
          reader.getRowGroups().stream().mapToLong(group -> group.getRowCount()).toArray();
    } catch (IOException error) {
      throw damaged(error);
    }
    if (columns.isEmpty()) {
      throw refused(
          "has no column of single values; write each element of a list as a column", null);
    }
    columns.sort(Comparator.comparing(column -> !indices.contains(nameOf(column))));
  }

  /** Returns whether the name of a file is that of a Parquet file. */
  public static boolean hasExtension(Path file) {
    return Compression.withoutExtension(file.toString()).matches("(?is).*\\.(parquet|parq|pq)");
  }

  /** Returns whether a file or pipe, after any decompression, starts as Parquet does. */
  public static boolean isParquet(Path file) {
    try (InputStream in = DataFile.open(file)) {
      return isParquet(in);
    } catch (IOException error) {
      throw DataFile.unreadable(file.toString(), error);
    }
  }

  /** Consumes the first bytes of a stream, and returns whether they are those of Parquet. */
  public static boolean isParquet(InputStream in) throws IOException {
    return START
        .matcher(new String(in.readNBytes(START_BYTES), StandardCharsets.ISO_8859_1))
        .matches();
  }

  /**
   * Reads the footer of a file.
   *
   * @throws DataException if the file is damaged, or uses an unknown codec
   */
  public static ParquetFile of(Path file) {
    try (InputStream in = DataFile.open(file)) {
      return isSeekable(file)
          ? new ParquetFile(file.toString(), () -> Files.newByteChannel(file))
          : of(file.toString(), in);
    } catch (IOException error) {
      throw DataFile.unreadable(file.toString(), error);
    }
  }

  /** Reads a stream into memory, because the footer at its end is needed first. */
  public static ParquetFile of(String name, InputStream in) throws IOException {
    byte[] bytes = in.readAllBytes();
    return new ParquetFile(name, () -> new SeekableInMemoryByteChannel(bytes));
  }

  private static boolean isSeekable(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream raw = Files.newInputStream(file)) {
      return isParquet(raw);
    }
  }

  private ParquetFileReader open() {
    return decode(
        () ->
            ParquetFileReader.open(
                input,
                ParquetReadOptions.builder(new PlainParquetConfiguration())
                    .withCodecFactory(new PageCodecs())
                    .usePageChecksumVerification(true)
                    .build()));
  }

  private void requireKnownCodecs(ParquetFileReader reader) {
    Optional<CompressionCodecName> unknown =
        decode(
            () ->
                reader.getRowGroups().stream()
                    .flatMap(group -> group.getColumns().stream())
                    .map(chunk -> chunk.getCodec())
                    .filter(codec -> !PageCodecs.supports(codec))
                    .findFirst());
    if (unknown.isPresent()) {
      throw refused(
          "uses the Parquet codec "
              + unknown.get()
              + "; write it with snappy, zstd, gzip or lz4_raw",
          null);
    }
  }

  private void readPandasMetadata(String json) throws IOException {
    JsonNode pandas = new ObjectMapper().readTree(json);
    for (JsonNode index : pandas.path("index_columns")) {
      if (index.isTextual()) {
        indices.add(index.asText());
      }
    }
    for (JsonNode column : pandas.path("columns")) {
      if (column.path("pandas_type").asText().equals("categorical")) {
        categorical.add(column.path("name").asText());
      }
    }
    categorical.removeAll(indices);
  }

  private void add(ColumnDescriptor column) {
    if (column.getMaxRepetitionLevel() > 0) {
      repeated.add(column.getPath()[0]);
    } else if (!UNNAMED_INDEX.matcher(nameOf(column)).matches()) {
      columns.add(column);
    }
  }

  private static String nameOf(ColumnDescriptor column) {
    return String.join(".", column.getPath());
  }

  public String name() {
    return name;
  }

  /** Returns the column names; a field of a struct is named as in {@code size.height}. */
  public List<String> names() {
    return columns.stream().map(ParquetFile::nameOf).toList();
  }

  /** Returns the positions of the columns that pandas stored as its index. */
  public Set<Integer> indices() {
    return positionsOf(indices);
  }

  /** Returns the positions of the columns that pandas stored as categories. */
  public Set<Integer> categorical() {
    return positionsOf(categorical);
  }

  private Set<Integer> positionsOf(Set<String> names) {
    return IntStream.range(0, columns.size())
        .filter(column -> names.contains(nameOf(columns.get(column))))
        .boxed()
        .collect(Collectors.toSet());
  }

  /** Returns the names of the columns with lists or maps, which are not read. */
  public List<String> repeated() {
    return List.copyOf(repeated);
  }

  public long rows() {
    return Arrays.stream(rowsOfGroups).sum();
  }

  public int rowGroups() {
    return rowsOfGroups.length;
  }

  public ParquetType typeOf(int column) {
    return ParquetType.of(columns.get(column).getPrimitiveType());
  }

  /**
   * Decodes the selected columns on all cores, and leaves the others unread. Null and NaN become
   * empty cells.
   *
   * @throws DataException if a row group is damaged
   */
  public void read(Selection selection, Consumer<ColumnBlock> sink) {
    int[] used = IntStream.range(0, columns.size()).filter(selection.columns()).toArray();
    long rowsBefore = Arrays.stream(rowsOfGroups, 0, selection.fromSlice()).sum();
    try (ParquetFileReader reader = open()) {
      reader.setRequestedSchema(Arrays.stream(used).mapToObj(columns::get).toList());
      for (int group :
          IntStream.range(selection.fromSlice(), selection.toSlice())
              .filter(each -> rowsOfGroups[each] != 0)
              .toArray()) {
        try (PageReadStore pages = decode(() -> reader.readRowGroup(group))) {
          ColumnDecoder[] decoders = new ColumnDecoder[columns.size()];
          Parallel.forEach(
              used.length,
              i -> decoders[used[i]] = decode(() -> decoder(pages, columns.get(used[i]))));
          int maxRows = maxBlockRows(reader.getRowGroups().get(group), decoders);
          long end = rowsBefore + pages.getRowCount();
          while (rowsBefore < end) {
            int rows = (int) Math.min(end - rowsBefore, maxRows);
            sink.accept(nextBlock(decoders, rowsBefore, rows, selection));
            rowsBefore += rows;
          }
        }
      }
    } catch (IOException error) {
      throw damaged(error);
    }
  }

  /** Limits a block by its cells, and by the estimated length of its strings. */
  private int maxBlockRows(BlockMetaData group, ColumnDecoder[] decoders) {
    Map<ColumnPath, Long> storedBytes = new HashMap<>();
    group
        .getColumns()
        .forEach(chunk -> storedBytes.put(chunk.getPath(), chunk.getTotalUncompressedSize()));
    long rowBytes = 0;
    for (int i = 0; i < decoders.length; i++) {
      ColumnDescriptor column = columns.get(i);
      if (decoders[i] != null
          && column.getPrimitiveType().getPrimitiveTypeName() == PrimitiveTypeName.BINARY) {
        long bytes = storedBytes.getOrDefault(ColumnPath.get(column.getPath()), 0L);
        rowBytes += Math.max(bytes / group.getRowCount(), decoders[i].meanEntryBytes());
      }
    }
    long rows = Math.max(1, ColumnBlock.MAX_CHARS / Math.max(1, rowBytes));
    return (int) Math.min(rows, ColumnBlock.maxRows(decoders.length));
  }

  private static ColumnDecoder decoder(PageReadStore pages, ColumnDescriptor column)
      throws IOException {
    if (pages.getPageReader(column).getTotalValueCount() != pages.getRowCount()) {
      throw new IOException("a column does not have one value per row");
    }
    return new ColumnDecoder(column, pages.getPageReader(column));
  }

  private ColumnBlock nextBlock(
      ColumnDecoder[] decoders, long rowsBefore, int rows, Selection selection) {
    int[] wanted = ColumnBlock.indices(rows, row -> selection.lines().test(rowsBefore + 1 + row));
    long[] lines = new long[wanted.length];
    Arrays.setAll(lines, i -> rowsBefore + 1 + wanted[i]);
    Column[] cells = new Column[decoders.length];
    Column unread = Column.empty(lines.length);
    Parallel.forEach(
        cells.length,
        i ->
            cells[i] =
                decoders[i] == null
                    ? unread
                    : decode(() -> decoders[i].next(rows, wanted, selection.numbers())));
    return ColumnBlock.of(lines, cells.length, i -> cells[i]);
  }

  /** The library reports damage by unchecked exceptions of many types, which may quote values. */
  private <T> T decode(Decoding<T> step) {
    try {
      return step.run();
    } catch (IOException | RuntimeException error) {
      throw damaged(error);
    }
  }

  private DataException damaged(Exception cause) {
    return refused("is a damaged or truncated Parquet file; copy or write it again", cause);
  }

  private DataException refused(String reason, Exception cause) {
    return ShareableText.attach(
        new DataException(name + " " + reason, cause), "the file " + reason);
  }
}
