package dev.starling.data.table;

import dev.starling.change.Change;
import dev.starling.data.DataException;
import dev.starling.data.HeapFullException;
import dev.starling.data.ReadingVersion;
import dev.starling.data.SourceSpec;
import dev.starling.data.table.block.Column;
import dev.starling.data.table.block.ColumnBlock;
import dev.starling.data.table.encoding.Labels;
import dev.starling.data.table.format.LeafJson;
import dev.starling.data.table.format.TableFormat;
import dev.starling.data.table.format.TableInput;
import dev.starling.data.table.format.TableOptions;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Joins the files of several sites into one table in memory, so that column types, categories and
 * classes are inferred from all of them. Each file may have its own delimiter, encoding and column
 * order. Two columns are appended: the site, and whether the row is a test row. Not thread-safe.
 */
public final class JoinedTable {

  /** The value of {@link #setColumn} in a test row. */
  public static final String TEST = "test";

  private static final Pattern ROW = Pattern.compile("\\brow (\\d{1,9})\\b");

  private static final int MAX_NOTES = 5;

  /** The text is kept in pieces of about this size, so that growing it never copies much. */
  private static final int CHUNK_CHARS = 1 << 17;

  private final String name;
  private final SourceSpec source;
  private final List<byte[]> texts = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();
  private final NumberText pointNumbers = new NumberText(false);

  /** The origin of each row, by its line in the joined text, unless it follows the previous row. */
  private final NavigableMap<Long, Origin> origins = new TreeMap<>();

  private final List<String> notes = new ArrayList<>();

  private final Set<String> categorical = new HashSet<>();
  private final Set<String> indices = new HashSet<>();
  private long bytes;
  private List<String> columns;
  private Path firstFile;
  private boolean hasHeader;
  private boolean haveOwnMissingMarks = true;

  /** The last line written; line 1 is the header. */
  private long line = 1;

  private record Origin(Path file, long row) {}

  /**
   * @param source its options apply to every file
   */
  public JoinedTable(String name, SourceSpec source) {
    this.name = name;
    this.source = source;
  }

  /** Appends the rows of one site's table. */
  public void addTable(Path path, TableInput file, String site, boolean isTest) {
    SourceSpec spec = columns == null ? source : source.with("header", hasHeader ? "yes" : "no");
    TableOptions options = TableOptions.of(spec);
    TableFormat format = file.format(options, null);
    haveOwnMissingMarks &= format.hasOwnMissingMark();
    int width = format.hasHeader() ? format.columns() : format.lastColumn() + 1;
    List<String> own = IntStream.range(0, width).mapToObj(format::nameOf).toList();
    if (columns == null) {
      hasHeader = format.hasHeader();
    }
    int[] places = places(path, own);
    format.categorical().forEach(column -> categorical.add(own.get(column)));
    format.indices().forEach(column -> indices.add(own.get(column)));
    NumberText numbers = options.numbers(format);
    try (Table table =
        Table.parse(file, format, options, column -> true, block -> {}, rows -> rows)) {
      table.notes().forEach(note -> notes.add(path + ": " + note));
      table.forEachBlock(
          block -> {
            for (ColumnBlock.Irregular row : block.irregular()) {
              if (row.cells() <= format.lastColumn() || row.cells() > format.columns()) {
                throw misfit(path, row.line(), row.cells(), width);
              }
            }
            List<Column> all = IntStream.range(0, block.width()).mapToObj(block::column).toList();
            for (int row = 0; row < block.rows(); row++) {
              for (Column beyond : all.subList(width, all.size())) {
                if (beyond.codes()[row] != Column.EMPTY) {
                  throw misfit(path, block.lines()[row], all.size(), width);
                }
              }
              List<String> cells = new ArrayList<>();
              for (int place : places) {
                String cell = all.get(place).textInRow(row);
                cells.add(format.decimalComma() ? withDecimalPoint(cell, numbers) : cell);
              }
              addRow(new Origin(path, block.lines()[row]), cells, site, isTest);
            }
          });
    }
    flush();
  }

  /**
   * Rewrites a number of a file with decimal commas. A cell that means the same in both notations
   * keeps its spelling, because it may be a code such as 007.
   */
  private String withDecimalPoint(String cell, NumberText commaNumbers) {
    double number = commaNumbers.of(cell);
    return Double.isNaN(number) || number == pointNumbers.of(cell) ? cell : Labels.nameOf(number);
  }

  /** Appends the samples of all users in a file of {@link LeafJson}. */
  public void addLeaf(Path path, boolean isTest) {
    long[] sample = {0};
    boolean hasOwnMissingMark = ReadingVersion.of(source).has(Change.OWN_MISSING_MARKS);
    haveOwnMissingMarks &= hasOwnMissingMark;
    LeafJson.forEachSample(
        path,
        (user, cells) -> {
          if (columns == null) {
            places(
                path, IntStream.rangeClosed(1, cells.size()).mapToObj(i -> "column " + i).toList());
          }
          if (cells.size() != columns.size()) {
            throw new DataException(
                "%s: user '%s' has a sample of %d features, but the first sample has %d"
                    .formatted(path, user, cells.size() - 1, columns.size() - 1));
          }
          cells.replaceAll(cell -> hasOwnMissingMark && cell.equals("NaN") ? "" : cell);
          addRow(new Origin(path, ++sample[0]), cells, user, isTest);
        });
    flush();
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

  private static DataException misfit(Path path, long line, int cells, int width) {
    return new DataException(
        "%s: row %d has %d columns where most have %d".formatted(path, line, cells, width));
  }

  private static DataException mismatch(Path lacking, String column, Path having) {
    return new DataException(
        "%s lacks the column '%s' of %s; all clients need the same columns"
            .formatted(lacking, column, having));
  }

  private void addRow(Origin origin, List<String> cells, String site, boolean isTest) {
    if (!origin.equals(originOf(line + 1))) {
      origins.put(line + 1, origin);
    }
    int start = text.length();
    append(cells, site, isTest ? TEST : "train", text);
    line += text.substring(start).lines().count();
    if (text.length() > CHUNK_CHARS) {
      flush();
    }
  }

  private static void append(List<String> cells, String site, String set, StringBuilder to) {
    for (String cell : cells) {
      boolean isPlain = cell.chars().allMatch(c -> c > ' ' && ",;|\"#".indexOf(c) < 0);
      to.append(isPlain ? cell : quoted(cell)).append(',');
    }
    to.append(quoted(site)).append(',').append(quoted(set)).append('\n');
  }

  private static String quoted(String cell) {
    return '"' + cell.replace("\"", "\"\"") + '"';
  }

  private void flush() {
    byte[] chunk = text.toString().getBytes(StandardCharsets.UTF_8);
    bytes += chunk.length;
    HeapFullException.require(
        bytes,
        () -> "%s, of which %,d rows have been joined so far, already".formatted(name, line - 1));
    texts.add(chunk);
    text.setLength(0);
  }

  private Origin originOf(long joinedLine) {
    Map.Entry<Long, Origin> before = origins.floorEntry(joinedLine);
    return before == null
        ? null
        : new Origin(
            before.getValue().file(), before.getValue().row() + joinedLine - before.getKey());
  }

  /** Returns the name of the column of sites: {@code site}, unless the files have such a column. */
  public String siteColumn() {
    return columns.contains("site") ? "site (of the file)" : "site";
  }

  /** Returns the name of the column that marks test rows. */
  public String setColumn() {
    return "set (of the file)";
  }

  /**
   * Returns the joined table.
   *
   * @throws DataException if no file had a row
   */
  public TableFile table() {
    if (origins.isEmpty()) {
      throw new DataException(name + " has no samples; at least one client with rows is needed");
    }
    StringBuilder header = new StringBuilder();
    append(columns, siteColumn(), setColumn(), header);
    List<byte[]> all = new ArrayList<>(texts);
    all.add(0, header.toString().getBytes(StandardCharsets.UTF_8));
    TextFile joined =
        TextFile.of(
            name,
            () ->
                new SequenceInputStream(
                    Collections.enumeration(all.stream().map(ByteArrayInputStream::new).toList())),
            "UTF-8");
    return new TableFile(
        TableInput.of(joined), format -> format.joined(categorical, indices, haveOwnMissingMarks));
  }

  /** Adds a note on the choice of files. */
  public void note(String note) {
    notes.add(note);
  }

  /** Returns the first notes on how the files were read, such as the rows that were dropped. */
  public List<String> notes() {
    List<String> first = new ArrayList<>(notes.subList(0, Math.min(notes.size(), MAX_NOTES)));
    if (notes.size() > MAX_NOTES) {
      first.add("and %,d more notes on the clients' files".formatted(notes.size() - MAX_NOTES));
    }
    return first;
  }

  /** Returns the options with which {@link #table} must be read. */
  public SourceSpec options() {
    return source
        .with("header", "yes")
        .with("decimal", "point")
        .excluding(siteColumn())
        .excluding(setColumn());
  }

  /** Replaces the joined table's row numbers in a message by the rows of the sites' files. */
  public String withOwnRows(String message) {
    return ROW.matcher(message)
        .replaceAll(
            match -> {
              Origin origin = originOf(Long.parseLong(match.group(1)));
              return Matcher.quoteReplacement(
                  origin == null ? match.group() : "row " + origin.row() + " of " + origin.file());
            });
  }
}
