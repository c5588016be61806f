package dev.starling.data.table;

import dev.starling.data.SourceSpec;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a user says of a table, in the options of its source.
 *
 * @param target name or number, from 1, of the column to tell; "" for the last
 * @param without names or numbers of columns that are left out
 * @param keep names or numbers of columns that would be left out as row numbers, and are not
 * @param encoding such as {@code windows-1251}; "" to find out
 */
public record TableOptions(
    String target,
    List<String> without,
    List<String> keep,
    Header header,
    Decimal decimal,
    Missing missing,
    String encoding) {
  /** Options that only tables with columns take. */
  static final Set<String> NAMES =
      new TreeSet<>(
          List.of(
              "target",
              "without",
              "keep",
              "header",
              "decimal",
              "missing",
              "encoding",
              "validation",
              "test"));

  /** Whether the first row names the columns. */
  enum Header {
    AUTO,
    YES,
    NO
  }

  /** What parts a number from its decimals. */
  enum Decimal {
    AUTO,
    POINT,
    COMMA
  }

  /** What becomes of a cell that holds nothing. */
  enum Missing {
    /** The median stands for a number, a word of its own for a word. */
    FILL,
    /** Its row is left out. */
    DROP,
    /** The file is refused. */
    REFUSE
  }

  public static TableOptions of(SourceSpec spec) {
    return new TableOptions(
        spec.options().getOrDefault("target", ""),
        spec.list("without"),
        spec.list("keep"),
        spec.choice("header", Header.AUTO),
        spec.choice("decimal", Decimal.AUTO),
        spec.choice("missing", Missing.FILL),
        spec.options().getOrDefault("encoding", ""));
  }
}
