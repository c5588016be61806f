package dev.starling.ops.text;

import static dev.starling.summary.NumberFormats.ABSENT;
import static dev.starling.summary.NumberFormats.count;

import dev.starling.data.text.TextCell;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table for people, with a row for each item of a list, defined column by column. {@link #text}
 * renders it for a terminal, and an HTML report as a table. The cells hold raw text, which only the
 * renderers escape. A null is shown as a dash. Not thread-safe.
 *
 * @param <T> the type of the items
 */
public final class FactTable<T> {
  private static final int NAME_COLUMNS_MAX = 32;

  /** The type of a column's content, which decides how it is rendered. */
  public enum Content {
    /** Names from the user's data, which are truncated if they are long. */
    NAME,
    WORDS,
    FIGURE,
    /** Figures on a background whose shade shows the cell's share. */
    SHADED,
    /** Bars whose length shows the cell's share. */
    BAR
  }

  /**
   * @param share in [0, 1]; 0 unless the cell is shaded or a bar
   */
  public record Cell(String text, Content content, double share) {}

  private final List<T> items;
  private final List<Cell> titles = new ArrayList<>();
  private final List<List<Cell>> rows = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private Predicate<T> isMarked = item -> false;

  public FactTable(List<T> items) {
    this.items = List.copyOf(items);
    items.forEach(item -> rows.add(new ArrayList<>()));
  }

  /** Begins a table whose items are the indices of its rows, from 0. */
  public static FactTable<Integer> ofIndices(int rows) {
    return new FactTable<>(IntStream.range(0, rows).boxed().toList());
  }

  /**
   * Begins a table of the first items, with a note if there are more.
   *
   * @param what the end of that note, after "showing 20 of 50"
   */
  public static <T> FactTable<T> ofFirst(int rowsMax, List<T> items, String what) {
    return new FactTable<>(items.stream().limit(rowsMax).toList()).outOf(items.size(), what);
  }

  /** Adds a note, such as "showing 20 of 50 clients", if the table has fewer than all items. */
  public FactTable<T> outOf(int all, String what) {
    return all > items.size()
        ? note("showing " + items.size() + " of " + count(all) + " " + what)
        : this;
  }

  /** Adds a line below the table. */
  public FactTable<T> note(String text) {
    notes.add(text);
    return this;
  }

  public FactTable<T> names(String title, Function<T, String> name) {
    return column(title, Content.NAME, name, item -> 0);
  }

  public FactTable<T> words(String title, Function<T, String> words) {
    return column(title, Content.WORDS, words, item -> 0);
  }

  public FactTable<T> figures(String title, Function<T, String> figure) {
    return column(title, Content.FIGURE, figure, item -> 0);
  }

  /** Adds a column of integers, with thousands separators. */
  public FactTable<T> counts(String title, ToLongFunction<T> count) {
    return figures(title, item -> count(count.applyAsLong(item)));
  }

  /** Adds a column of figures, unless the value of every item is null. */
  public FactTable<T> figuresIfAny(
      String title, Function<T, Double> value, Function<Double, String> format) {
    return items.stream().map(value).allMatch(Objects::isNull)
        ? this
        : figures(title, value.andThen(format));
  }

  /** Adds a column of counts, each shaded by its share of {@code whole}. */
  public FactTable<T> shaded(String title, ToLongFunction<T> count, ToLongFunction<T> whole) {
    return column(
        title,
        Content.SHADED,
        item -> count.applyAsLong(item) == 0 ? "·" : count(count.applyAsLong(item)),
        item -> (double) count.applyAsLong(item) / Math.max(1, whole.applyAsLong(item)));
  }

  /** Adds a column of bars in proportion to {@code length}; a terminal does not show them. */
  public FactTable<T> bars(ToDoubleFunction<T> length) {
    double longest = items.stream().mapToDouble(length).reduce(Double.MIN_VALUE, Math::max);
    return column(
        "", Content.BAR, item -> "", item -> Math.max(0, length.applyAsDouble(item)) / longest);
  }

  private FactTable<T> column(
      String title, Content content, Function<T, String> text, ToDoubleFunction<T> share) {
    titles.add(new Cell(title, content, 0));
    for (int row = 0; row < items.size(); row++) {
      String cell = Objects.requireNonNullElse(text.apply(items.get(row)), ABSENT);
      rows.get(row).add(new Cell(cell, content, share.applyAsDouble(items.get(row))));
    }
    return this;
  }

  /** Highlights the rows of these items on a page. */
  public FactTable<T> marking(Predicate<T> which) {
    isMarked = which;
    return this;
  }

  public boolean isMarked(int row) {
    return isMarked.test(items.get(row));
  }

  public List<Cell> titles() {
    return List.copyOf(titles);
  }

  public List<List<Cell>> rows() {
    return rows.stream().map(List::copyOf).toList();
  }

  public List<String> notes() {
    return List.copyOf(notes);
  }

  /**
   * Renders the table for a terminal, as newline-terminated lines. Each column is as wide as its
   * widest cell, in any script.
   */
  public String text() {
    List<List<Cell>> all = Stream.concat(Stream.of(titles), rows.stream()).toList();
    int[] widths = new int[titles.size()];
    Arrays.setAll(
        widths,
        column -> all.stream().mapToInt(row -> width(row.get(column))).reduce(1, Math::max));
    return Stream.concat(all.stream().map(row -> line(row, widths)), notes.stream())
        .map(line -> FactList.printable(line) + "\n")
        .collect(Collectors.joining());
  }

  private static int width(Cell cell) {
    int columnsMax = cell.content() == Content.NAME ? NAME_COLUMNS_MAX : Integer.MAX_VALUE;
    return TextCell.width(TextCell.cut(cell.text(), columnsMax));
  }

  private static String line(List<Cell> row, int[] widths) {
    StringJoiner line = new StringJoiner("  ");
    for (int column = 0; column < widths.length; column++) {
      Cell cell = row.get(column);
      line.add(
          switch (cell.content()) {
            case NAME, WORDS -> TextCell.left(cell.text(), widths[column]);
            case FIGURE, SHADED, BAR -> TextCell.right(cell.text(), widths[column]);
          });
    }
    return line.toString().stripTrailing();
  }
}
