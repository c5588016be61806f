package dev.starling.data.parquet;

import dev.starling.data.DataException;
import dev.starling.data.Parallel;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.ColumnBuilder;
import dev.starling.data.table.block.Selection;
import dev.starling.data.table.block.ValueType;
import dev.starling.data.text.Compression;
import dev.starling.data.text.DataFile;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.metadata.BlockMetaData;
import org.apache.parquet.hadoop.metadata.ColumnChunkMetaData;
import org.apache.parquet.hadoop.metadata.ColumnPath;
import org.apache.parquet.hadoop.metadata.FileMetaData;
import org.apache.parquet.hadoop.metadata.ParquetMetadata;
import org.apache.parquet.schema.LogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.DecimalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.IntervalLogicalTypeAnnotation;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeLogicalTypeAnnotation;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;

/**
 * The scalar columns of a Parquet file, followed by the elements of some of its vectors. A named
 * pandas index comes first, as in pandas' CSV, and an unnamed one is left out. One row group is in
 * memory at a time, and no file stays open between calls. Immutable.
 */
public final class ParquetFile {
  public static final String TIME_OF_DAY = "time of day";

  /** A Thrift field follows the magic number, which tells it from a CSV column called PAR1. */
  private static final Pattern START = Pattern.compile("PAR1[\\x00-\\x08\\x15-\\x1C&]");

  private static final int START_BYTES = 5;
  private static final Pattern UNNAMED_INDEX =
      Pattern.compile("__index_level_\\d+__|__null_dask_index__");

  /** The rows that show whether a list has one length. */
  private static final int PROBED_ROWS = 1000;

  private final String name;
  private final ChannelInput input;
  private final Footer footer;
  private final List<ColumnDescriptor> columns;
  private final Map<String, Integer> lengths;
  private final Predicate<String> readsAllTimes;

  /**
   * @param filled the columns that are not known to have only nulls
   * @param longTimes the TIME columns with values that are no times of day
   * @param parsed is held softly, since the footers of a folder's files may not fit the heap
   */
  private record Footer(
      List<ColumnDescriptor> columns,
      Set<String> filled,
      Set<String> longTimes,
      Map<String, List<ColumnDescriptor>> vectors,
      WriterMetadata writer,
      long[] rowsOfGroups,
      Reference<ParquetMetadata> parsed) {}

  private interface Decoding<T> {
    T run() throws IOException;
  }

  private ParquetFile(String name, ChannelInput input) {
    this(name, input, null, Map.of(), column -> false, Set.of());
  }

  private ParquetFile(
      String name,
      ChannelInput input,
      Footer known,
      Map<String, Integer> lengths,
      Predicate<String> readsAllTimes,
      Set<String> durations) {
    this.name = name;
    this.input = input;
    footer = known == null ? readFooter() : known;
    this.lengths = new LinkedHashMap<>(lengths);
    this.lengths.keySet().retainAll(vectors());
    this.readsAllTimes = readsAllTimes;
    List<ColumnDescriptor> expanded = leavesOf(this.lengths.keySet());
    columns =
        footer.columns.stream()
            .filter(column -> column.getMaxRepetitionLevel() == 0 && !expanded.contains(column))
            .filter(column -> !UNNAMED_INDEX.matcher(nameOf(column)).matches())
            .map(each -> durations.contains(nameOf(each)) ? TimeColumns.asIntegers(each) : each)
            .sorted(Comparator.comparing(column -> !footer.writer.indices.contains(nameOf(column))))
            .toList();
  }

  /**
   * Returns another reading of this file.
   *
   * @param vectors the length of each vector whose elements become columns
   * @param allTimes the columns in which an interval is milliseconds, and an infinite date missing
   * @param durations the columns in which the type TIME is a number of its units
   */
  public ParquetFile with(
      Map<String, Integer> vectors, Predicate<String> allTimes, Set<String> durations) {
    return new ParquetFile(name, input, footer, vectors, allTimes, durations);
  }

  /** Returns the columns that pandas calls durations, and those whose TIME exceeds a day. */
  public Stream<String> durations() {
    return Stream.concat(footer.writer.pandasDurations.stream(), footer.longTimes.stream());
  }

  private Footer readFooter() {
    ParquetLimits.requireFooter(name, input);
    try (ParquetFileReader reader = open(null)) {
      FileMetaData file = reader.getFileMetaData();
      Set<String> filled = new HashSet<>();
      Set<String> longTimes = new HashSet<>();
      for (BlockMetaData group : reader.getRowGroups()) {
        for (ColumnChunkMetaData chunk : group.getColumns()) {
          if (chunk.isEncrypted()) {
            throw refused("is an encrypted Parquet file: write it without encryption", null);
          }
          if (!PageCodecs.supports(chunk.getCodec())) {
            throw refused(
                "uses the Parquet codec "
                    + chunk.getCodec()
                    + "; write it with snappy, zstd, gzip or lz4_raw",
                null);
          }
          if (group.getRowCount() > 0
              && chunk.getStatistics().getNumNulls() != chunk.getValueCount()) {
            filled.add(chunk.getPath().toDotString());
          }
          if (TimeColumns.exceedDay(chunk.getStatistics())) {
            longTimes.add(chunk.getPath().toDotString());
          }
        }
      }
      MessageType schema = file.getSchema();
      return new Footer(
          schema.getColumns(),
          filled,
          longTimes,
          VectorDecoder.find(schema),
          new WriterMetadata(file.getKeyValueMetaData(), schema),
          reader.getRowGroups().stream().mapToLong(BlockMetaData::getRowCount).toArray(),
          new SoftReference<>(reader.getFooter()));
    } catch (IOException error) {
      throw damaged(error);
    }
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

  /**
   * @param parsed null to read the footer
   */
  private ParquetFileReader open(ParquetMetadata parsed) {
    ParquetReadOptions options =
        ParquetReadOptions.builder(new PlainParquetConfiguration())
            .withCodecFactory(new PageCodecs())
            .usePageChecksumVerification(true)
            .build();
    return decode(() ->
        parsed == null
            ? ParquetFileReader.open(input, options)
            : ParquetFileReader.open(input, parsed, options, input.newStream()));
  }

  private static String nameOf(ColumnDescriptor column) {
    return String.join(".", column.getPath());
  }

  public String name() {
    return name;
  }

  /**
   * Returns the column names, such as {@code size.height} in a struct and {@code rgb.0} in a
   * vector.
   */
  public List<String> names() {
    List<String> names = new ArrayList<>(columns.stream().map(ParquetFile::nameOf).toList());
    lengths.forEach(
        (vector, length) -> IntStream.range(0, length).forEach(i -> names.add(vector + "." + i)));
    return names;
  }

  /** Returns the number of columns before the elements of vectors. */
  public int scalars() {
    return columns.size();
  }

  /** Returns the positions of the columns that pandas stored as its index. */
  public Set<Integer> indices() {
    return positionsOf(footer.writer.indices::contains);
  }

  /** Returns the positions of the type and size of Spark's vectors that are not read. */
  public Set<Integer> vectorFields() {
    return positionsOf(leavesOf(vectors()).stream().map(ParquetFile::nameOf).toList()::contains);
  }

  /** Returns the positions of pandas' categories, and optionally of those of Arrow and Polars. */
  public Set<Integer> categorical(boolean ofArrow) {
    WriterMetadata writer = footer.writer;
    return positionsOf(column ->
        !writer.indices.contains(column)
            && (writer.pandasCategories.contains(column)
                || (ofArrow && writer.arrowCategories.contains(column))));
  }

  private Set<Integer> positionsOf(Predicate<String> isWanted) {
    return IntStream.range(0, columns.size())
        .filter(column -> isWanted.test(nameOf(columns.get(column))))
        .boxed()
        .collect(Collectors.toSet());
  }

  /** Returns the names of the lists and maps that are not read. */
  public List<String> repeated() {
    List<ColumnDescriptor> expanded = leavesOf(lengths.keySet());
    return footer.columns.stream()
        .filter(column -> column.getMaxRepetitionLevel() > 0 && !expanded.contains(column))
        .map(column -> column.getPath()[0])
        .distinct()
        .toList();
  }

  /** Returns the names of the lists of numbers and of Spark's vectors. */
  public Set<String> vectors() {
    return Collections.unmodifiableSet(footer.vectors.keySet());
  }

  private List<ColumnDescriptor> leavesOf(Collection<String> vectors) {
    return vectors.stream().flatMap(vector -> footer.vectors.get(vector).stream()).toList();
  }

  /** Returns the distinct lengths in the first rows in which a vector has elements. */
  public List<Integer> lengthsOf(String vector) {
    List<Integer> found = new ArrayList<>();
    return decode(() -> {
      try (ParquetFileReader reader = open(footer.parsed.get())) {
        reader.setRequestedSchema(footer.vectors.get(vector));
        for (int group = 0; group < rowGroups() && found.size() < PROBED_ROWS; group++) {
          if (footer.rowsOfGroups[group] > 0) {
            try (PageReadStore pages = reader.readRowGroup(group)) {
              VectorDecoder rows = new VectorDecoder(footer.vectors.get(vector), pages);
              IntStream.generate(rows::next)
                  .limit(pages.getRowCount())
                  .filter(length -> length > 0)
                  .limit(PROBED_ROWS)
                  .forEach(found::add);
            }
          }
        }
        return found.stream().distinct().toList();
      }
    });
  }

  public long rows() {
    return Arrays.stream(footer.rowsOfGroups).sum();
  }

  public int rowGroups() {
    return footer.rowsOfGroups.length;
  }

  /** Returns the type for copies of a column; empty for an element of a vector. */
  public Optional<ParquetType> typeOf(int column) {
    return column < scalars()
        ? Optional.of(ParquetType.of(columns.get(column).getPrimitiveType()))
        : Optional.empty();
  }

  /**
   * Returns a scalar column's unit, {@link #TIME_OF_DAY}, or a name that types share if they spell
   * their values alike; empty if the column has only nulls.
   */
  public Optional<String> storageOf(int position) {
    String column = nameOf(columns.get(position));
    PrimitiveType type = columns.get(position).getPrimitiveType();
    LogicalTypeAnnotation logical = type.getLogicalTypeAnnotation();
    String storage =
        switch (CellReader.of(type, readsAllTimes.test(column)).type()) {
          case INTEGER ->
              logical instanceof IntervalLogicalTypeAnnotation
                  ? "ms"
                  : footer.writer.units.getOrDefault(column, "integer");
          case FLOAT, DOUBLE -> "float";
          case FIXED_POINT -> "decimals " + ((DecimalLogicalTypeAnnotation) logical).getScale();
          case DECIMAL ->
              logical instanceof TimeLogicalTypeAnnotation
                  ? TIME_OF_DAY
                  : type.getPrimitiveTypeName().name();
          default -> "time";
        };
    return footer.filled.contains(column) ? Optional.of(storage) : Optional.empty();
  }

  /**
   * Decodes the selected columns on all cores, and leaves the others unread. Null and NaN become
   * empty cells.
   *
   * @throws DataException if a row group is damaged
   */
  public void read(Selection selection, Consumer<ColumnBlock> sink) {
    int[] used = IntStream.range(0, columns.size()).filter(selection.columns()).toArray();
    long[] rowsOfGroups = footer.rowsOfGroups;
    List<String> vectors =
        lengths.keySet().stream()
            .filter(vector ->
                IntStream.range(startOf(vector), startOf(vector) + lengths.get(vector))
                    .anyMatch(selection.columns()))
            .toList();
    int width = names().size();
    long rowsBefore = Arrays.stream(rowsOfGroups, 0, selection.fromSlice()).sum();
    List<ColumnDescriptor> requested =
        Stream.concat(Arrays.stream(used).mapToObj(columns::get), leavesOf(vectors).stream())
            .toList();
    try (ParquetFileReader reader = open(footer.parsed.get())) {
      reader.setRequestedSchema(requested);
      for (int group :
          IntStream.range(selection.fromSlice(), selection.toSlice())
              .filter(each -> rowsOfGroups[each] != 0)
              .toArray()) {
        try (PageReadStore pages = decode(() -> reader.readRowGroup(group))) {
          ColumnDecoder[] decoders = new ColumnDecoder[width];
          Map<String, VectorDecoder> lists = new LinkedHashMap<>();
          vectors.forEach(vector ->
              lists.put(
                  vector, decode(() -> new VectorDecoder(footer.vectors.get(vector), pages))));
          Parallel.forEach(
              used.length,
              i -> decoders[used[i]] = decode(() -> decoder(pages, columns.get(used[i]))));
          int maxRows = maxBlockRows(reader.getRowGroups().get(group), decoders);
          long end = rowsBefore + pages.getRowCount();
          while (rowsBefore < end) {
            int rows = (int) Math.min(end - rowsBefore, maxRows);
            sink.accept(nextBlock(decoders, lists, rowsBefore, rows, selection));
            rowsBefore += rows;
          }
        } catch (OutOfMemoryError full) {
          ParquetLimits.blameRowGroup(name, reader.getRowGroups(), group, requested);
          throw full;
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
    int fullRows = ColumnBlock.maxRows(decoders.length);
    long entries = 0;
    long rowBytes = 0;
    for (int i = 0; i < columns.size(); i++) {
      ColumnDescriptor column = columns.get(i);
      entries += decoders[i] == null ? 0 : decoders[i].maxDistinct(fullRows);
      if (decoders[i] != null
          && column.getPrimitiveType().getPrimitiveTypeName() == PrimitiveTypeName.BINARY) {
        long bytes = storedBytes.getOrDefault(ColumnPath.get(column.getPath()), 0L);
        rowBytes += Math.max(bytes / group.getRowCount(), decoders[i].meanEntryBytes());
      }
    }
    long rows = Math.max(1, ColumnBlock.MAX_CHARS / Math.max(1, rowBytes));
    entries += (long) fullRows * (decoders.length - scalars());
    return (int) Math.min(rows, ColumnBlock.maxRows(decoders.length, entries));
  }

  private ColumnDecoder decoder(PageReadStore pages, ColumnDescriptor column) throws IOException {
    if (pages.getPageReader(column).getTotalValueCount() != pages.getRowCount()) {
      throw new IOException("a column does not have one value per row");
    }
    return new ColumnDecoder(
        column, pages.getPageReader(column), readsAllTimes.test(nameOf(column)));
  }

  private ColumnBlock nextBlock(
      ColumnDecoder[] decoders,
      Map<String, VectorDecoder> lists,
      long rowsBefore,
      int rows,
      Selection selection) {
    int[] wanted = ColumnBlock.indices(rows, row -> selection.lines().test(rowsBefore + 1 + row));
    long[] lines = new long[wanted.length];
    Arrays.setAll(lines, i -> rowsBefore + 1 + wanted[i]);
    Column[] cells = new Column[decoders.length];
    Column unread = Column.empty(lines.length);
    Parallel.forEach(
        cells.length,
        i -> {
          try {
            cells[i] =
                decoders[i] == null
                    ? unread
                    : decode(() -> decoders[i].next(rows, wanted, selection.numbers()));
          } catch (ParquetLimits.LongCell cell) {
            throw cell.in(name, lines, nameOf(columns.get(i)));
          }
        });
    lists.forEach((vector, decoder) -> {
      double[][] elements = nextElements(vector, decoder, rowsBefore, rows);
      ValueType type = VectorDecoder.typeOf(footer.vectors.get(vector));
      int start = startOf(vector);
      Parallel.forEach(
          elements.length,
          i -> {
            ColumnBuilder column = new ColumnBuilder(type, selection.numbers(), wanted.length, 0);
            for (int row : wanted) {
              column.add(column.entryOfNumber(elements[i][row]));
            }
            cells[start + i] = column.build();
          });
    });
    return ColumnBlock.of(lines, cells.length, i -> cells[i]);
  }

  private int startOf(String vector) {
    return scalars()
        + lengths.keySet().stream()
            .takeWhile(other -> !other.equals(vector))
            .mapToInt(lengths::get)
            .sum();
  }

  private double[][] nextElements(String vector, VectorDecoder decoder, long rowsBefore, int rows) {
    double[][] elements = new double[lengths.get(vector)][rows];
    IntStream.range(0, rows)
        .forEach(row -> {
          int length = decode(() -> decoder.next(elements, row));
          if (length != 0 && length != elements.length) {
            long line = rowsBefore + 1 + row;
            throw new DataException(
                    "%s: row %d has %d elements in '%s' instead of %d; pad the lists to one length, or exclude them with --without"
                        .formatted(name, line, length, vector, elements.length))
                .sharing("row %d has a list of another length; all rows need the same", line);
          }
        });
    return elements;
  }

  /** The library reports damage by unchecked exceptions of many types, which may quote values. */
  private <T> T decode(Decoding<T> step) {
    try {
      return step.run();
    } catch (ParquetLimits.LongCell sound) {
      throw sound;
    } catch (IOException | RuntimeException error) {
      throw damaged(error);
    }
  }

  private DataException damaged(Exception cause) {
    return refused("is a damaged or truncated Parquet file; copy or write it again", cause);
  }

  private DataException refused(String reason, Exception cause) {
    return new DataException(name + " " + reason, cause).sharing("the file " + reason);
  }
}
