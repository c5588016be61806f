package dev.starling.data.table.format;

import dev.starling.data.DataException;
import dev.starling.data.text.TextFile;
import java.io.IOException;
import java.io.LineNumberReader;
import java.io.Reader;
import java.text.DateFormat;
import java.text.ParsePosition;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.Predicate;

/**
 * Reads Weka's attribute-relation file format (ARFF), dense or sparse, as a table. Values are
 * checked against their attributes. Relational attributes and instance weights are refused.
 *
 * <p>The maintained readers for Java, in Weka and Smile, are under the GPL.
 */
final class Arff implements RowSyntax {
  private static final String MISSING = "?";

  /**
   * @param categories the values of a nominal attribute in their order; otherwise empty
   * @param dates the declared format of a date attribute; otherwise null
   */
  private record Attribute(
      String name, boolean isNumeric, Set<String> categories, DateFormat dates) {}

  /** False to keep the mark of a missing value, unless that is also a declared value. */
  private final boolean yieldsEmptyCells;

  private Arff(boolean yieldsEmptyCells) {
    this.yieldsEmptyCells = yieldsEmptyCells;
  }

  static boolean isLikely(String head) {
    return head.lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("%"))
        .findFirst()
        .filter(line -> line.matches("(?is)@relation(\\s.*)?"))
        .isPresent();
  }

  static TableFormat format(TextFile file, boolean hasOwnMissingMark, List<String> warnings)
      throws IOException {
    try (Reader text = file.open()) {
      List<Attribute> attributes = header(file.name(), new LineNumberReader(text));
      Set<Integer> nominal = new HashSet<>();
      for (int column = 0; column < attributes.size(); column++) {
        if (!attributes.get(column).categories().isEmpty()) {
          nominal.add(column);
        }
      }
      List<String> names = attributes.stream().map(Attribute::name).toList();
      return TableFormat.declared(
          new Arff(hasOwnMissingMark),
          ColumnNames.unique(names),
          nominal,
          hasOwnMissingMark,
          warnings);
    }
  }

  @Override
  public void forEachRow(String name, Reader text, Predicate<Row> wanted) throws IOException {
    LineNumberReader lines = new LineNumberReader(text);
    List<Attribute> attributes = header(name, lines);
    Row row = new Row(0);
    boolean continues = wanted.test(row.set(0, attributes.stream().map(Attribute::name).toList()));
    while (continues) {
      ArffTokens tokens = next(name, lines);
      continues = tokens != null && wanted.test(row.set(tokens.line(), cells(tokens, attributes)));
    }
  }

  /** Returns the next line that is neither empty nor a comment; null at the end. */
  private static ArffTokens next(String name, LineNumberReader lines) throws IOException {
    for (String text = lines.readLine(); text != null; text = lines.readLine()) {
      ArffTokens tokens = new ArffTokens(name, lines.getLineNumber(), text);
      if (!tokens.isAtEnd()) {
        return tokens;
      }
    }
    return null;
  }

  private static List<Attribute> header(String name, LineNumberReader lines) throws IOException {
    List<Attribute> attributes = new ArrayList<>();
    for (ArffTokens tokens = next(name, lines); tokens != null; tokens = next(name, lines)) {
      String keyword = tokens.value().toLowerCase(Locale.ROOT);
      if (keyword.equals("@data") && !attributes.isEmpty() && tokens.isAtEnd()) {
        return attributes;
      }
      if (keyword.equals("@attribute")) {
        attributes.add(attribute(tokens));
        TableLimits.requireColumns(name, tokens.line(), attributes.size());
      } else if (!keyword.equals("@relation")) {
        throw tokens.error("is not @attribute, or @data alone after the attributes", keyword);
      }
    }
    String cause = " is an ARFF file without a line @data";
    throw new DataException(name + cause).sharing("the file" + cause);
  }

  private static Attribute attribute(ArffTokens tokens) {
    String name = tokens.value();
    if (tokens.skip('{')) {
      Set<String> categories = new LinkedHashSet<>();
      while (!tokens.skip('}')) {
        categories.add(tokens.value().strip());
        tokens.skip(',');
      }
      return new Attribute(name, false, categories, null);
    }
    String type = tokens.value().toLowerCase(Locale.ROOT);
    return switch (type) {
      case "numeric", "real", "integer" -> new Attribute(name, true, Set.of(), null);
      case "string" -> new Attribute(name, false, Set.of(), null);
      case "date" -> new Attribute(name, false, Set.of(), tokens.isAtEnd() ? null : dates(tokens));
      default ->
          throw tokens.error("declares a type other than numeric, nominal, string or date", type);
    };
  }

  /** ARFF defines its date formats as those of {@link SimpleDateFormat}. */
  private static DateFormat dates(ArffTokens tokens) {
    StringBuilder pattern = new StringBuilder(tokens.value());
    while (!tokens.isAtEnd()) {
      pattern.append(' ').append(tokens.value());
    }
    SimpleDateFormat format;
    try {
      format = new SimpleDateFormat(pattern.toString(), Locale.ENGLISH);
    } catch (IllegalArgumentException invalid) {
      throw tokens.error("declares an invalid date format", pattern.toString());
    }
    format.setLenient(false);
    format.setTimeZone(TimeZone.getTimeZone(ZoneOffset.UTC));
    // The default depends on the current date; this is the century of POSIX.
    format.set2DigitYearStart(Date.from(Instant.parse("1969-01-01T00:00:00Z")));
    return format;
  }

  /** Returns the date in ISO 8601; null if {@code value} does not have the format. */
  private static String isoDate(String value, DateFormat format) {
    ParsePosition end = new ParsePosition(0);
    Date date = format.parse(value, end);
    return date == null || end.getIndex() < value.length() ? null : date.toInstant().toString();
  }

  private List<String> cells(ArffTokens tokens, List<Attribute> attributes) {
    List<String> cells = tokens.skip('{') ? sparse(tokens, attributes) : dense(tokens, attributes);
    tokens.skip(',');
    if (tokens.skip('{')) {
      throw tokens.error("has an instance weight; write the weights as an attribute", "");
    }
    if (!tokens.isAtEnd()) {
      throw tokens.error("has more values than attributes", attributes.size() + " are declared");
    }
    return cells;
  }

  private List<String> dense(ArffTokens tokens, List<Attribute> attributes) {
    List<String> cells = new ArrayList<>(attributes.size());
    for (Attribute attribute : attributes) {
      if (!cells.isEmpty()) {
        tokens.skip(',');
      }
      if (tokens.isAtEnd()) {
        throw tokens.error("has fewer values than attributes", attributes.size() + " are declared");
      }
      cells.add(checked(tokens, attribute));
    }
    return cells;
  }

  private List<String> sparse(ArffTokens tokens, List<Attribute> attributes) {
    List<String> cells = new ArrayList<>(attributes.stream().map(this::omitted).toList());
    int previous = -1;
    while (!tokens.skip('}')) {
      String text = tokens.value();
      int index = text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
      if (index <= previous || index >= attributes.size()) {
        throw tokens.error("has an index that does not ascend or belongs to no attribute", text);
      }
      cells.set(index, checked(tokens, attributes.get(index)));
      previous = index;
      tokens.skip(',');
    }
    return cells;
  }

  /** Returns the value of an attribute that a sparse row omits. */
  private String omitted(Attribute attribute) {
    return attribute.isNumeric()
        ? "0"
        : attribute.categories().stream().findFirst().orElse(missing(attribute, MISSING));
  }

  private String missing(Attribute attribute, String mark) {
    return yieldsEmptyCells || attribute.categories().contains(MISSING) ? "" : mark;
  }

  private String checked(ArffTokens tokens, Attribute attribute) {
    boolean mayBeDeclared = tokens.isAtQuote() && attribute.categories().contains(MISSING);
    String value = tokens.value().strip();
    if ((value.equals(MISSING) && !mayBeDeclared)
        || (attribute.isNumeric() && value.equalsIgnoreCase("nan"))) {
      return missing(attribute, value);
    }
    String cell = attribute.dates() == null ? value : isoDate(value, attribute.dates());
    boolean fits =
        attribute.isNumeric()
            ? tokens.isNumber(value)
            : attribute.categories().isEmpty() || attribute.categories().contains(value);
    if (!fits || cell == null) {
      throw tokens.error(
          "has a value that its @attribute does not allow",
          "'%s' in column '%s'".formatted(value, attribute.name()));
    }
    return cell;
  }
}
