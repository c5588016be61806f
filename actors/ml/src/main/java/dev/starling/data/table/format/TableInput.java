package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.Parallel;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.parquet.ParquetType;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.Selection;
import dev.starling.data.text.NormalCell;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** The stored rows of a table, as text or in another form. Used by one thread. */
public abstract class TableInput {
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
    return new Parquet(file);
  }

  /**
   * Opens a file or a folder of parts in the form that its content shows.
   *
   * @param asText opens a file that is not Parquet
   */
  public static TableInput of(Path path, Function<Path, TextFile> asText) {
    PartFolder folder = PartFolder.of(path);
    if (folder.isTable()) {
      return new PartTable(folder, asText);
    }
    return ParquetFile.isParquet(path) ? of(ParquetFile.of(path)) : of(asText.apply(path));
  }

  /** Replaces the table's row numbers in a message by the rows of the files that hold them. */
  public String withOwnRows(String message) {
    return message;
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
                    tasks.accept(
                        () -> {
                          ColumnBlock block = decoding.get();
                          T result = work.apply(block);
                          return () -> sink.accept(block, result);
                        })),
        Runnable::run);
  }

  public void read(TableFormat format, Selection selection, Consumer<ColumnBlock> sink) {
    read(format, selection, block -> block, (block, same) -> sink.accept(block));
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
      return known == null
          ? TableFormatGuess.of(head, options)
          : TableFormatGuess.of(head, options, known);
    }

    @Override
    protected long submit(
        TableFormat format, Selection selection, Consumer<Supplier<ColumnBlock>> tasks) {
      return new TextBlocks(all, format, selection, tasks).submit(isStream());
    }

    @Override
    boolean isStream() {
      return head != all;
    }

    @Override
    public List<String> columns(TableFormat format) {
      return format.isDelimited() ? format.columnsIn(head) : format.names();
    }
  }

  private static final class Parquet extends TableInput {
    private final ParquetFile file;

    Parquet(ParquetFile file) {
      this.file = file;
    }

    @Override
    public String name() {
      return file.name();
    }

    @Override
    public long expectedRows() {
      return file.rows();
    }

    @Override
    public TableFormat format(TableOptions options, DataSchema known) {
      List<String> notes = new ArrayList<>();
      if (!file.repeated().isEmpty()) {
        notes.add(
            "lists and maps are not read: %s (write each element as a column to use them)"
                .formatted(ColumnNames.listed(file.repeated())));
      }
      List<String> names =
          ColumnNames.unique(file.names().stream().map(NormalCell::of).toList(), notes);
      TableLimits.requireColumns(name(), 1, names.size());
      // With a schema, the categories of the model decide whether NA is one.
      return new TableFormat(
          null,
          false,
          0,
          names.size(),
          names.size() - 1,
          names,
          0,
          notes,
          NonSamples.NONE,
          file.categorical(),
          file.indices(),
          known == null);
    }

    @Override
    protected long submit(
        TableFormat format, Selection selection, Consumer<Supplier<ColumnBlock>> tasks) {
      file.read(selection, block -> tasks.accept(() -> block));
      return file.rows();
    }

    @Override
    public int slices() {
      return file.rowGroups();
    }

    @Override
    public Optional<ParquetType> declaredType(int column) {
      return Optional.of(file.typeOf(column));
    }
  }
}
