package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.SourceSpec;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.sample.HoldOutColumn;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.block.ColumnBuilder;
import dev.starling.data.table.block.Selection;
import dev.starling.data.table.block.ValueType;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.encoding.TableColumns;
import dev.starling.data.table.format.ColumnNames;
import dev.starling.data.table.format.CommonTypes;
import dev.starling.data.table.format.LeafJson;
import dev.starling.data.table.format.Note;
import dev.starling.data.table.format.RowErrors;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.text.NormalCell;
import dev.starling.data.text.NumberText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Streams the files of several clients as one table, so that column types, categories and classes
 * are inferred from all of them. Each file may have its own delimiter, encoding and column order.
 * Two columns are appended: the client, and whether the row is a test row. Not thread-safe.
 */
public final class JoinedTable extends TableInput {

  /** The value of {@link #setColumn} in a test row. */
  public static final String TEST = "test";

  private static final int MAX_NOTES = 5;

  private final String name;
  private final SourceSpec source;

  /** Each passes on the blocks of one file. */
  private final List<BiConsumer<Selection, Consumer<ColumnBlock>>> readers = new ArrayList<>();

  private final NumberText pointNumbers = new NumberText(false);

  private final Set<Note> notes = new LinkedHashSet<>();

  private final Set<Integer> categorical = new HashSet<>();
  private final Set<Integer> indices = new HashSet<>();
  private List<String> columns;
  private Path firstFile;
  private Map<String, String> storage = Map.of();

  /** The default target, if the elements of vectors follow it; otherwise "". */
  private String target = "";

  private boolean haveOwnMissingMarks = true;

  /** The last line passed on; line 1 is the header. */
  private long line;

  /**
   * @param places where the file has each of the joined columns
   */
  private record ClientTable(
      Path path,
      TableInput file,
      TableFormat format,
      int[] places,
      String client,
      boolean isTest) {}

  /**
   * @param source its options apply to every file
   */
  public JoinedTable(String name, SourceSpec source) {
    this.name = name;
    this.source = source;
  }

  /** Returns the formats of the clients' tables. The first decides whether all have a header. */
  public List<TableFormat> formatsOf(List<TableInput> files, DataSchema known) {
    SourceSpec[] spec = {source};
    SourceSpec features =
        source
            .excluding(source.option("by"))
            .excluding(HoldOutColumn.parse(source.option("holdout-by")).name());
    return CommonTypes.formats(
        files,
        TableOptions.of(features),
        known,
        i -> {
          TableFormat format = files.get(i).ownFormat(TableOptions.of(spec[0]), null);
          if (i == 0) {
            spec[0] = source.with("header", format.hasHeader() ? "yes" : "no");
            if (known == null
                && format.hasLists()
                && source.option("target").isEmpty()
                && format.lastColumn() < format.columns() - 1) {
              target = format.nameOf(TableColumns.target(format, TableOptions.of(source), name));
            }
          }
          return format;
        });
  }

  /** Appends the rows of one client's table. */
  public void addTable(
      Path path, TableInput file, TableFormat format, String client, boolean isTest) {
    storage = format.storage();
    haveOwnMissingMarks &= format.hasOwnMissingMark();
    List<String> own = IntStream.range(0, width(format)).mapToObj(format::nameOf).toList();

    int[] places = places(path, own);
    format.categorical().forEach(column -> categorical.add(columns.indexOf(own.get(column))));
    format.indices().forEach(column -> indices.add(columns.indexOf(own.get(column))));
    ClientTable table = new ClientTable(path, file, format, places, client, isTest);
    readers.add((selection, sink) -> readTable(table, selection, sink));
  }

  /** Appends the samples of all users in a file of {@link LeafJson}. */
  public void addLeaf(Path path, boolean isTest) {
    haveOwnMissingMarks &= ReadingVersion.of(source).has(ReadingRule.OWN_MISSING_MARKS);
    if (columns == null) {
      LeafJson.forEachSample(
          path,
          (user, cells) -> {
            places(
                path, IntStream.rangeClosed(1, cells.size()).mapToObj(i -> "column " + i).toList());
            return false;
          });
    }
    readers.add((selection, sink) -> readLeaf(path, isTest, selection.numbers(), sink));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public long expectedRows() {
    return 0;
  }

  @Override
  public TableFormat format(TableOptions options, DataSchema known) {
    List<String> names =
        Stream.concat(columns.stream().map(NormalCell::of), Stream.of(clientColumn(), setColumn()))
            .toList();
    List<String> warnings = new ArrayList<>();
    TableFormat format =
        TableFormat.declared(
            null, ColumnNames.unique(names, warnings), categorical, haveOwnMissingMarks, warnings);
    return format.joined(indices, options.reading().has(ReadingRule.CHECKED_QUOTES), storage);
  }

  /** Passes on all rows, whichever are selected, since the tables of clients are never sharded. */
  @Override
  protected long submit(
      TableFormat format, Selection selection, Consumer<Supplier<ColumnBlock>> tasks) {
    line = 1;
    readers.forEach(reader -> reader.accept(selection, block -> tasks.accept(() -> block)));
    requireSamples(line > 1);
    return line;
  }

  private void requireSamples(boolean hasSamples) {
    if (!hasSamples) {
      throw new DataException(name + " has no samples; at least one client with rows is needed");
    }
  }

  private void readTable(ClientTable own, Selection selection, Consumer<ColumnBlock> sink) {
    BitSet used = new BitSet();
    IntStream.range(0, columns.size())
        .filter(selection.columns())
        .forEach(column -> used.set(own.places[column]));
    TableOptions options = TableOptions.of(source);
    try (Table table =
        Table.parse(own.file, own.format, options, used::get, block -> {}, rows -> rows)) {
      table
          .notes()
          .forEach(note -> notes.add(new Note(own.path + ": " + note.text(), note.isWarning())));
      table.forEachBlock(block -> {
        requireWholeRows(own.path, own.format, block);
        List<Column> cells = new ArrayList<>();
        for (int place : own.places) {
          cells.add(block.column(place));
        }
        if (own.format.decimalComma()) {
          UnaryOperator<String> withPoint = cell -> withDecimalPoint(cell, table.numbers());
          cells.replaceAll(column -> column.mapped(withPoint, selection.numbers()));
        }
        cells.add(Column.repeating(own.client, block.rows(), selection.numbers()));
        sink.accept(joined(own.path, block.lines(), cells, own.isTest));
      });
    }
  }

  private static int width(TableFormat format) {
    return format.hasHeader() ? format.columns() : format.lastColumn() + 1;
  }

  private static void requireWholeRows(Path path, TableFormat format, ColumnBlock block) {
    for (ColumnBlock.Irregular row : block.irregular()) {
      if (row.cells() <= format.lastColumn() || row.cells() > format.columns()) {
        throw RowErrors.misfit(path.toString(), row.line(), row.cells(), width(format), false);
      }
    }
    List<Column> beyond =
        IntStream.range(width(format), block.width()).mapToObj(block::column).toList();
    for (int row = 0; row < block.rows(); row++) {
      for (Column column : beyond) {
        if (column.codes()[row] != Column.EMPTY) {
          throw RowErrors.misfit(
              path.toString(), block.lines()[row], block.width(), width(format), false);
        }
      }
    }
  }

  private void readLeaf(Path path, boolean isTest, NumberText numbers, Consumer<ColumnBlock> sink) {
    boolean hasOwnMissingMark = ReadingVersion.of(source).has(ReadingRule.OWN_MISSING_MARKS);
    long linesBefore = line;
    List<List<String>> rows = new ArrayList<>();
    Runnable flush =
        () -> {
          List<Column> cells =
              IntStream.rangeClosed(0, columns.size())
                  .mapToObj(i -> columnOf(rows, i, numbers))
                  .toList();
          long first = line - linesBefore + 1;
          sink.accept(
              joined(path, LongStream.range(first, first + rows.size()).toArray(), cells, isTest));
          rows.clear();
        };
    LeafJson.forEachSample(
        path,
        (user, cells) -> {
          if (cells.size() != columns.size()) {
            throw new DataException(
                "%s: user '%s' has a sample of %d features, but the first sample has %d"
                    .formatted(path, user, cells.size() - 1, columns.size() - 1));
          }
          cells.replaceAll(cell -> hasOwnMissingMark && cell.equals("NaN") ? "" : cell);
          cells.add(user);
          rows.add(cells);
          if (rows.size() == ColumnBlock.maxRows(cells.size())) {
            flush.run();
          }
          return true;
        });
    flush.run();
  }

  private static Column columnOf(List<List<String>> rows, int position, NumberText numbers) {
    ColumnBuilder column = new ColumnBuilder(ValueType.DECIMAL, numbers);
    rows.forEach(row -> column.add(column.entryOf(row.get(position))));
    return column.build();
  }

  /** Gives the rows of a file the next lines, and appends the column that marks test rows. */
  private ColumnBlock joined(Path file, long[] rows, List<Column> cells, boolean isTest) {
    long[] lines = new long[rows.length];
    for (int i = 0; i < rows.length; i++) {
      lines[i] = ++line;
      if (i == 0 || rows[i] != rows[i - 1] + 1) {
        addOrigin(line, file, rows[i]);
      }
    }
    Column set = Column.repeating(isTest ? TEST : "train", rows.length, pointNumbers);
    return ColumnBlock.of(lines, cells.size() + 1, i -> i < cells.size() ? cells.get(i) : set);
  }

  /**
   * Rewrites a number of a file with decimal commas. A cell that means the same in both notations
   * keeps its spelling, because it may be a code such as 007.
   */
  private String withDecimalPoint(String cell, NumberText commaNumbers) {
    double number = commaNumbers.of(cell);
    return Double.isNaN(number) || number == pointNumbers.of(cell) ? cell : Labels.nameOf(number);
  }

  /** Returns where a file has each column of the first file. */
  private int[] places(Path path, List<String> own) {
    if (columns == null) {
      columns = own;
      firstFile = path;
    }
    if (own.equals(columns)) {
      return IntStream.range(0, own.size()).toArray();
    }
    int[] places = columns.stream().mapToInt(own::indexOf).toArray();
    for (int column = 0; column < places.length; column++) {
      if (places[column] < 0) {
        throw mismatch(path, columns.get(column), firstFile);
      }
    }
    Optional<String> extra = own.stream().filter(each -> !columns.contains(each)).findFirst();
    if (extra.isPresent()) {
      throw mismatch(firstFile, extra.get(), path);
    }
    return places;
  }

  private static DataException mismatch(Path lacking, String column, Path having) {
    return new DataException(
        "%s lacks the column '%s' of %s; all clients need the same columns"
            .formatted(lacking, column, having));
  }

  /**
   * Returns the name of the column of clients: {@code site}, unless the files have such a column.
   */
  public String clientColumn() {
    requireSamples(columns != null);
    return columns.contains("site") ? "site (of the file)" : "site";
  }

  /** Returns the name of the column that marks test rows. */
  public String setColumn() {
    return "set (of the file)";
  }

  /** Adds a note on the choice of files. */
  public void note(Note note) {
    notes.add(note);
  }

  /** Returns the first notes on how the files were read, such as the rows that were dropped. */
  public List<Note> notes() {
    List<Note> first = new ArrayList<>(notes.stream().limit(MAX_NOTES).toList());
    if (notes.size() > MAX_NOTES) {
      first.add(
          Note.of("and %,d more notes on the clients' files".formatted(notes.size() - MAX_NOTES)));
    }
    return first;
  }

  /** Returns the options with which this table must be read. */
  public SourceSpec options() {
    return (target.isEmpty() ? source : source.with("target", target))
        .with("header", "yes")
        .with("decimal", "point")
        .excluding(clientColumn())
        .excluding(setColumn());
  }
}
