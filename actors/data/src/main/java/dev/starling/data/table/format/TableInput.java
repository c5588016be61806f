package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.Parallel;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.parquet.ParquetType;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.Selection;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The stored rows of a table, as text or in another form. Used by one thread. */
public abstract class TableInput {
  private static final Pattern ROW = Pattern.compile("\\b(row|line) (\\d{1,18})\\b(?! of )");

  /** The origin of each line that does not follow the line before it. Empty for a single file. */
  private final NavigableMap<Long, Origin> origins = new TreeMap<>();

  private record Origin(Path file, long row) {}

  public TableInput() {}

  public static TableInput of(TextFile file) {
    return new Text(file, file);
  }

  /**
   * Returns a text that can be read only once.
   *
   * @param head the start of the text, from which the format is inferred
   */
  public static TableInput of(TextFile head, TextFile all) {
    return new Text(head, all);
  }

  public static TableInput of(ParquetFile file) {
    return new ParquetInput(file);
  }

  /**
   * Opens a file or a folder of parts in the form that its content shows.
   *
   * @param asText opens a file that is not Parquet
   * @param order decides the order of the parts
   */
  public static TableInput of(Path path, Function<Path, TextFile> asText, ReadingVersion order) {
    PartFolder folder = PartFolder.of(path, order);
    if (folder.isTable()) {
      return new PartTable(folder, asText);
    }
    return ParquetFile.isParquet(path) ? of(ParquetFile.of(path)) : of(asText.apply(path));
  }

  /** Records that the table's lines from {@code line} on are a file's rows from {@code row} on. */
  protected void addOrigin(long line, Path file, long row) {
    origins.put(line, new Origin(file, row));
  }

  /** Replaces the table's row numbers in a message by the rows of the files that hold them. */
  public String withOwnRows(String message) {
    return ROW.matcher(message).replaceAll(match -> Matcher.quoteReplacement(ownRow(match)));
  }

  private String ownRow(MatchResult match) {
    long line = Long.parseLong(match.group(2));
    Map.Entry<Long, Origin> start = origins.floorEntry(line);
    if (start == null) {
      return match.group();
    }
    long row = start.getValue().row() + line - start.getKey();
    return "%s %d of %s".formatted(match.group(1), row, start.getValue().file());
  }

  /** Returns an error about this table with the rows of its files, and any other unchanged. */
  public DataException withOwnRows(DataException error) {
    String message = error.getMessage();
    String own = message.startsWith(name() + ":") ? withOwnRows(message) : message;
    return own.equals(message) ? error : new DataException(own, error);
  }

  public abstract String name();

  /** Returns the approximate number of rows; 0 if it is unknown. */
  public abstract long expectedRows();

  /**
   * Infers or reads the format.
   *
   * @param known the schema under which the table is read; null if one is to be inferred
   */
  public abstract TableFormat format(TableOptions options, DataSchema known);

  /** Returns the format of this input as one of several, for {@link CommonTypes#formats}. */
  public TableFormat ownFormat(TableOptions options, DataSchema known) {
    return format(options, known);
  }

  /** Returns how this input stores each column; a text infers that from its first rows. */
  Map<String, String> storage(TableFormat format) {
    return format.storage();
  }

  boolean hasBackslashQuotes() {
    return false;
  }

  /** Submits a task for each block of rows below the header, and returns the last line. */
  protected abstract long submit(
      TableFormat format, Selection selection, Consumer<Supplier<ColumnBlock>> tasks);

  /** Returns whether rows must be passed on as soon as they arrive. */
  boolean isStream() {
    return false;
  }

  /** Returns the type that the file declares for a column; empty for a text. */
  public Optional<ParquetType> declaredType(int column) {
    return Optional.empty();
  }

  /**
   * Makes the line of a row independent of the slices that are read. Several threads may then read
   * at once.
   */
  public void numberSlicesApart() {}

  /** Returns this input's own columns, even if {@code format} was inferred from another part. */
  public List<String> columns(TableFormat format) {
    return format.names();
  }

  /** Returns the number of pieces that can be read independently: part files or row groups. */
  public int slices() {
    return 1;
  }

  /** Selects some columns of all rows. */
  public Selection allRows(IntPredicate columns, NumberText numbers) {
    return new Selection(0, slices(), line -> true, columns, numbers);
  }

  /**
   * Decodes blocks, which may have no rows, on all cores.
   *
   * @param format the result of {@link #format}
   * @param work runs on any thread
   * @param sink receives each block with the result of {@code work}, in order and on the calling
   *     thread
   */
  public <T> void read(
      TableFormat format,
      Selection selection,
      Function<ColumnBlock, T> work,
      BiConsumer<ColumnBlock, T> sink) {
    Parallel.<Runnable>inOrder(
        isStream() ? 0 : ColumnBlock.maxAhead(format.columns()),
        tasks ->
            submit(
                format,
                selection,
                decoding ->
                    tasks.accept(() -> {
                      ColumnBlock block = format.converted(decoding.get());
                      T result = work.apply(block);
                      return () -> sink.accept(block, result);
                    })),
        Runnable::run);
  }

  public void read(TableFormat format, Selection selection, Consumer<ColumnBlock> sink) {
    read(format, selection, block -> block, (block, same) -> sink.accept(block));
  }

  /** Returns a view that ends after a number of lines, and reads little beyond them. */
  public TableInput head(long lines) {
    TableInput all = this;
    return new TableInput() {
      private volatile boolean isPast;

      @Override
      public String name() {
        return all.name();
      }

      @Override
      public long expectedRows() {
        return Math.min(lines, all.expectedRows());
      }

      @Override
      public TableFormat format(TableOptions options, DataSchema known) {
        return all.format(options, known);
      }

      @Override
      protected long submit(
          TableFormat format, Selection wanted, Consumer<Supplier<ColumnBlock>> tasks) {
        LongPredicate isInHead =
            line -> {
              if (line > lines) {
                isPast = true;
              }
              return line <= lines;
            };
        try {
          return all.submit(
              format,
              new Selection(0, all.slices(), isInHead, wanted.columns(), wanted.numbers()),
              task -> {
                tasks.accept(task);
                if (isPast) {
                  throw new NoSuchElementException();
                }
              });
        } catch (NoSuchElementException end) {
          return lines;
        }
      }
    };
  }

  private static final class Text extends TableInput {
    private final TextFile head;
    private final TextFile all;

    Text(TextFile head, TextFile all) {
      this.head = head;
      this.all = all;
    }

    @Override
    public String name() {
      return all.name();
    }

    @Override
    public long expectedRows() {
      return all.scannedLines();
    }

    @Override
    public TableFormat format(TableOptions options, DataSchema known) {
      TableFormat format = TableFormatGuess.of(head, options, known);
      return format.withNotes(CommonTypes.assumedUnits(format, known).toList());
    }

    @Override
    protected long submit(
        TableFormat format, Selection selection, Consumer<Supplier<ColumnBlock>> tasks) {
      return new TextBlocks(all, format, selection, tasks).submit(isStream());
    }

    @Override
    Map<String, String> storage(TableFormat format) {
      return CommonTypes.ofText(head, format);
    }

    @Override
    boolean hasBackslashQuotes() {
      return BackslashQuotes.areIn(head);
    }

    @Override
    boolean isStream() {
      return !head.equals(all);
    }

    @Override
    public List<String> columns(TableFormat format) {
      return format.isDelimited() ? format.columnsIn(head) : format.names();
    }
  }
}
