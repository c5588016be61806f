package dev.starling.ops.predict;

import dev.starling.data.sample.PredictionInput.Cell;
import dev.starling.saved.UniqueNames;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * JSON Lines. Each object has the input cells by column name, {@code prediction} and, for
 * classification, {@code probabilities}. Empty cells are null.
 */
record JsonSyntax(List<String> columns, List<String> classes) implements LineSyntax {
  /** The JSON number syntax. Other digit strings, such as 007, are identifiers and stay strings. */
  private static final Pattern NUMBER =
      Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");

  @Override
  public String header() {
    return "";
  }

  @Override
  public List<String> delimiters() {
    UniqueNames names = new UniqueNames();
    List<String> all = new ArrayList<>();
    for (String column : PredictionWriter.names(columns, List.of())) {
      all.add((all.isEmpty() ? "{" : ",") + quoted(names.of(column)) + ":");
    }
    String opening = "," + quoted(names.of("probabilities")) + ":{";
    for (int i = 0; i < classes.size(); i++) {
      all.add((i == 0 ? opening : ",") + quoted(classes.get(i)) + ":");
    }
    all.add(classes.isEmpty() ? "}\n" : "}}\n");
    return all;
  }

  @Override
  public String cell(Cell cell) {
    if (cell.text().isEmpty()) {
      return "null";
    }
    return cell.isNumber() && NUMBER.matcher(cell.text()).matches()
        ? cell.text()
        : quoted(cell.text());
  }

  @Override
  public String probability(float value) {
    String text = String.valueOf(value);
    return Float.isFinite(value) ? text : quoted(text);
  }

  private static String quoted(String text) {
    StringBuilder quoted = new StringBuilder(text.length() + 2).append('"');
    JsonStringEncoder.getInstance().quoteAsString(text, quoted);
    return quoted.append('"').toString();
  }
}
