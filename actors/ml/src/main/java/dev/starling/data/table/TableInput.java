package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.text.TextFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;

/** The stored rows of a table, as text or in another form. Used by one thread. */
public abstract class TableInput {
  TableInput() {}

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

  abstract String name();

  /** Returns the approximate number of rows; 0 if it is unknown. */
  abstract long expectedRows();

  /**
   * Infers or reads the format.
   *
   * @param known the schema under which the table is read; null if one is to be inferred
   */
  abstract TableFormat format(TableOptions options, DataSchema known);

  /** Passes on the rows below the header, in the format that {@link #format} has returned. */
  abstract void forEachRow(TableFormat format, Consumer<Row> action, Consumer<Row> repeatedHeaders);

  /** Returns this input's own columns, even if {@code format} was inferred from another part. */
  List<String> columns(TableFormat format) {
    return format.names();
  }

  /** Returns the number of pieces that can be read independently: part files or row groups. */
  int slices() {
    return 1;
  }

  /**
   * Passes on some rows of one slice. Several threads may call this at once, after {@link #format}.
   *
   * @param wanted tests each row's line, which does not depend on the slices that have been read
   */
  void forEachRow(TableFormat format, int slice, LongPredicate wanted, Consumer<Row> action) {
    forEachRow(
        format,
        row -> {
          if (wanted.test(row.line())) {
            action.accept(row);
          }
        },
        header -> {});
  }

  private static final class Text extends TableInput {
    private final TextFile head;
    private final TextFile all;

    Text(TextFile head, TextFile all) {
      this.head = head;
      this.all = all;
    }

    @Override
    String name() {
      return all.name();
    }

    @Override
    long expectedRows() {
      return all.scannedLines();
    }

    @Override
    TableFormat format(TableOptions options, DataSchema known) {
      return known == null
          ? TableFormatGuess.of(head, options)
          : TableFormatGuess.of(head, options, known);
    }

    @Override
    void forEachRow(TableFormat format, Consumer<Row> action, Consumer<Row> repeatedHeaders) {
      format.forEachRow(all, action, repeatedHeaders);
    }

    @Override
    List<String> columns(TableFormat format) {
      return format.isDelimited() ? format.columnsIn(head) : format.names();
    }
  }

  private static final class Parquet extends TableInput {
    private final ParquetFile file;

    Parquet(ParquetFile file) {
      this.file = file;
    }

    @Override
    String name() {
      return file.name();
    }

    @Override
    long expectedRows() {
      return file.rows();
    }

    @Override
    TableFormat format(TableOptions options, DataSchema known) {
      List<String> notes = new ArrayList<>();
      if (!file.repeated().isEmpty()) {
        notes.add(
            "lists and maps are not read: %s (write each element as a column to use them)"
                .formatted(ColumnMatch.listed(file.repeated())));
      }
      List<String> names =
          ColumnNames.unique(file.names().stream().map(Row::normalized).toList(), notes);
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
    void forEachRow(TableFormat format, Consumer<Row> action, Consumer<Row> repeatedHeaders) {
      Row row = new Row();
      file.forEachRow(0, file.rowGroups(), (line, cells) -> action.accept(row.set(line, cells)));
    }

    @Override
    int slices() {
      return file.rowGroups();
    }

    @Override
    void forEachRow(TableFormat format, int slice, LongPredicate wanted, Consumer<Row> action) {
      Row row = new Row();
      file.forEachRow(
          slice, slice + 1, wanted, (line, cells) -> action.accept(row.set(line, cells)));
    }
  }
}
