package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import dev.starling.data.frozen.ReadingRule;
import dev.starling.data.frozen.ReadingVersion;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.Spelling;
import dev.starling.data.text.TextFile;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Infers a table's format from the start of the file and the user's options. */
public final class TableFormatGuess {
  /** Number of characters inspected, unless they hold too few lines. */
  private static final int HEAD_CHARS = 1 << 18;

  /** Number of lines inspected at least, unless they exceed {@link #LONG_HEAD_CHARS}. */
  private static final int HEAD_LINES = 8;

  private static final int LONG_HEAD_CHARS = 1 << 21;

  private static final Pattern COMMA_DECIMALS = Pattern.compile("[+-]?\\d*,\\d+");
  private static final Pattern COMMA_THOUSANDS = Pattern.compile("[+-]?[1-9]\\d{0,2}(,\\d{3})+");
  private static final Pattern POINT_DECIMALS = Pattern.compile("[+-]?\\d*\\.\\d+([eE].*)?");
  private static final Pattern POINT_THOUSANDS = Pattern.compile("[+-]?[1-9]\\d{0,2}(\\.\\d{3})+");

  /** Numbers with both separators, such as 1.234,5, whose order settles the notation. */
  private static final Pattern GROUPED_COMMA_DECIMALS =
      Pattern.compile(POINT_THOUSANDS.pattern() + ",\\d+");

  private static final Pattern GROUPED_POINT_DECIMALS =
      Pattern.compile(COMMA_THOUSANDS.pattern() + "\\.\\d+");

  private static final Pattern HIVE_NULL =
      Pattern.compile("\\\\N(?<![^\\s,;|\\x01]..)(?![^\\s,;|\\x01])");

  private final TextFile file;
  private final TableOptions options;
  private final List<String> known;
  private final boolean isTraining;
  private final boolean hasHiveNulls;
  private final ReadingVersion reading;
  private final List<String> warnings = new ArrayList<>();

  private TableFormatGuess(TextFile file, TableOptions options, DataSchema schema) {
    isTraining = schema == null;
    reading = options.reading();
    this.file = file;
    this.options = options;
    known = isTraining || !schema.isNamed() ? List.of() : schema.inputNames();
    hasHiveNulls =
        reading.has(ReadingRule.BACKSLASHES)
            && (isTraining
                || Stream.concat(
                        Stream.of(schema.target().classes()),
                        schema.columns().stream().map(FeatureColumn::categories))
                    .noneMatch(values -> values.contains(Spelling.HIVE_NULL)));
    file.warning().ifPresent(warnings::add);
  }

  /**
   * @param schema its column names help to recognize the header; null if one is to be inferred
   * @throws DataException if the file is empty or not a table
   */
  public static TableFormat of(TextFile file, TableOptions options, DataSchema schema) {
    try {
      return new TableFormatGuess(file, options, schema).read();
    } catch (IOException error) {
      throw file.unreadable(error);
    }
  }

  private TableFormat read() throws IOException {
    String head = head(Quoting.RFC_4180);
    if (head.isBlank()) {
      throw new DataException(file.name() + " is empty; at least one row of numbers is needed");
    }
    // With a schema, the categories of the model decide whether NA is one.
    boolean hasOwnMissingMark = isTraining && reading.has(ReadingRule.OWN_MISSING_MARKS);
    if (JsonLines.isLikely(head)) {
      return JsonLines.format(file, isTraining, hasOwnMissingMark, warnings);
    }
    if (reading.has(ReadingRule.ARFF) && Arff.isLikely(head)) {
      return Arff.format(file, hasOwnMissingMark, warnings);
    }
    boolean hasBackslashes =
        reading.has(ReadingRule.BACKSLASHES)
            && (file.scannedLines() > 0 || head.contains("\\\""))
            && BackslashQuotes.areIn(file);
    boolean isHive =
        reading.has(ReadingRule.BACKSLASHES)
            && head.lines().limit(2).allMatch(line -> line.indexOf(Separator.HIVE.mark()) >= 0);
    Quoting quoting = hasBackslashes ? Quoting.SPARK : isHive ? Quoting.HIVE : Quoting.RFC_4180;
    head = quoting == Quoting.RFC_4180 ? head : head(quoting);
    // The guesses take NA for a missing value, and would take a first row with other text for a
    // header.
    head = hasHiveNulls ? HIVE_NULL.matcher(head).replaceAll("NA") : head;
    int lineEnd = head.indexOf('\n');
    Separator declared = SeparatorGuess.declared(lineEnd < 0 ? head : head.substring(0, lineEnd));
    SeparatorGuess guess =
        declared == null
            ? (isHive
                ? SeparatorGuess.by(Separator.HIVE, file.name(), head)
                : SeparatorGuess.of(file.name(), head))
            : SeparatorGuess.by(declared, file.name(), head.substring(lineEnd + 1));
    if (guess.rows().isEmpty()) {
      throw new DataException(file.name() + " is empty; at least one row of numbers is needed");
    }
    int titles = titles(guess);
    boolean decimalComma = decimalComma(guess);
    NumberText numbers = options.numbers(decimalComma);
    List<List<String>> rows =
        guess.rows().stream().skip(titles).map(SeparatorGuess.SampleRow::cells).toList();
    List<String> names = names(rows, guess.columns(), numbers);
    NonSamples nonSamples =
        reading.has(ReadingRule.NON_SAMPLE_ROWS) && !names.isEmpty()
            ? NonSamples.below(rows, numbers, warnings)
            : NonSamples.NONE;
    int separatorLines = declared == null ? 0 : 1;
    return new TableFormat(
        reading.has(ReadingRule.CHECKED_QUOTES)
            ? new CheckedQuotes(guess.separator(), quoting, hasHiveNulls)
            : guess.separator(),
        decimalComma,
        titles + separatorLines,
        guess.columns(),
        lastColumn(guess),
        ColumnNames.unique(names, warnings),
        guess.rows().get(titles).line() + separatorLines,
        warnings.stream().map(Note::of).toList(),
        nonSamples,
        Set.of(),
        Set.of(),
        false,
        Map.of(),
        Map.of());
  }

  /** Returns the head of the file as complete lines: two at least, however long they are. */
  private String head(Quoting quoting) throws IOException {
    StringBuilder head = new StringBuilder();
    char[] chunk = new char[HEAD_CHARS];
    int lines = 0;
    int end = 0;
    try (Reader reader = quoting.converted(file.open())) {
      do {
        int length = fill(chunk, reader);
        for (int i = 0; i < length; i++) {
          if (chunk[i] == '\n' || (chunk[i] == '\r' && i + 1 < length && chunk[i + 1] != '\n')) {
            lines++;
            end = head.length() + i + 1;
          }
        }
        head.append(chunk, 0, length);
        if (length < HEAD_CHARS) {
          return head.toString();
        }
      } while (lines < (head.length() < LONG_HEAD_CHARS ? HEAD_LINES : 2));
    }
    return end == 0 ? head.toString() : head.substring(0, end);
  }

  /** Reads until {@code chunk} is full or the text ends, and returns the number of characters. */
  private static int fill(char[] chunk, Reader reader) throws IOException {
    int length = 0;
    int count = reader.read(chunk);
    while (count > 0) {
      length += count;
      count = reader.read(chunk, length, chunk.length - length);
    }
    return length;
  }

  private static int lastColumn(SeparatorGuess guess) {
    return guess.rows().stream()
        .filter(row -> row.size() == guess.columns())
        .flatMapToInt(SeparatorGuess.SampleRow::filled)
        .max()
        .orElse(0);
  }

  /** Counts the title rows above the table: leading rows with a single value or too few cells. */
  private static int titles(SeparatorGuess guess) {
    int titles = 0;
    for (SeparatorGuess.SampleRow row : guess.rows()) {
      boolean isNarrow = row.size() < guess.columns() - 1 || row.size() == 1;
      boolean isPadded = guess.columns() > 2 && row.filled().count() == 1;
      if (guess.columns() == 1 || !(isNarrow || isPadded)) {
        return titles;
      }
      titles++;
    }
    return 0;
  }

  private boolean decimalComma(SeparatorGuess guess) {
    if (options.decimal() != TableOptions.Decimal.AUTO) {
      return options.decimal() == TableOptions.Decimal.COMMA;
    }
    int commas = 0;
    int points = 0;
    String unclear = null;
    boolean countsGrouped = reading.has(ReadingRule.GROUPED_DECIMALS);
    for (SeparatorGuess.SampleRow row : guess.rows()) {
      for (String cell : row.cells()) {
        if (COMMA_THOUSANDS.matcher(cell).matches() || POINT_THOUSANDS.matcher(cell).matches()) {
          unclear = unclear == null ? cell : unclear;
        } else if (countsGrouped && GROUPED_COMMA_DECIMALS.matcher(cell).matches()) {
          commas++;
        } else if (countsGrouped && GROUPED_POINT_DECIMALS.matcher(cell).matches()) {
          points++;
        } else {
          commas += COMMA_DECIMALS.matcher(cell).matches() ? 1 : 0;
          points += POINT_DECIMALS.matcher(cell).matches() ? 1 : 0;
        }
      }
    }
    if (unclear != null && commas == 0 && points == 0) {
      return unclear(guess, unclear);
    }
    return commas > points;
  }

  /**
   * Resolves an ambiguous comma or point before three digits, which may be a thousands or a decimal
   * separator.
   */
  private boolean unclear(SeparatorGuess guess, String cell) {
    boolean isComma = cell.indexOf(',') >= 0;
    boolean decimalComma = isComma && guess.separator() != Separator.COMMA;
    boolean isDecimal = isComma == decimalComma;
    warnings.add(
        "'%s' is read as %s (override with decimal=%s in the data source, as in '%s?decimal=%s')"
            .formatted(
                cell,
                isDecimal ? "a decimal number" : "thousands",
                decimalComma ? "point" : "comma",
                file.name(),
                decimalComma ? "point" : "comma"));
    return decimalComma;
  }

  /**
   * Returns the first row, with an empty cell appended if all other rows end in a trailing
   * delimiter.
   */
  private static List<String> padded(List<List<String>> rows, int columns) {
    List<String> first = rows.get(0);
    boolean endsEmpty =
        rows.stream().allMatch(row -> row.size() != columns || row.get(columns - 1).isEmpty());
    return first.size() == columns - 1 && endsEmpty
        ? Stream.concat(first.stream(), Stream.of("")).toList()
        : first;
  }

  private List<String> names(List<List<String>> rows, int columns, NumberText numbers) {
    List<String> first = padded(rows, columns);
    if (first.size() == columns - 1 && columns > 2) {
      // R writes no header cell for its column of row names.
      return Stream.concat(Stream.of(""), first.stream()).toList();
    }
    if (options.header() != TableOptions.Header.AUTO) {
      return options.header() == TableOptions.Header.YES ? first : List.of();
    }
    if (first.stream().anyMatch(Set.copyOf(known)::contains)) {
      return first;
    }
    List<List<String>> alike = new ArrayList<>(List.of(first));
    // Repetitions of a header would make its names look like values of their columns.
    boolean mayRepeat =
        reading.has(ReadingRule.NON_SAMPLE_ROWS) && Set.copyOf(first).size() == first.size();
    rows.stream()
        .skip(1)
        .filter(row -> row.size() == first.size())
        .filter(row -> !mayRepeat || !row.equals(first))
        .forEach(alike::add);
    HeaderGuess guessed = new HeaderGuess(alike, first.size(), numbers, reading);
    if (guessed.isDoubtful()) {
      warnings.add(
          guessed.isHeader()
              ? "the first row is read as a header (override with --header no)"
              : "the first row is read as a sample (override with --header yes)");
    }
    return guessed.isHeader() ? first : List.of();
  }
}
