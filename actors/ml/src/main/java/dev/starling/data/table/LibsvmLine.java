package dev.starling.data.table;

import dev.starling.data.DataException;
import dev.starling.data.ShareableText;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.text.NumberText;
import java.util.Arrays;

/**
 * Parser for one line of LIBSVM's text format, {@code label index:value index:value …}. {@code #}
 * starts a comment and {@code qid:N} is ignored. The label may be followed by a sample weight,
 * {@code label:weight}, as in XGBoost. The buffers are reused for the next line. Used by one
 * thread.
 */
final class LibsvmLine {
  private static final String QUERY = "qid";

  private final String file;
  private final boolean hasWeights;
  private final NumberText numbers = new NumberText(false);
  private int[] indices = new int[64];
  private double[] values = new double[64];
  private int size;
  private String label = "";
  private double weight;

  /**
   * @param hasWeights false to take {@code 1:0.5} for a label, as before reading version 3
   */
  LibsvmLine(String file, boolean hasWeights) {
    this.hasWeights = hasWeights;
    this.file = file;
  }

  /**
   * Parses a line.
   *
   * @return whether the line holds a sample
   * @throws DataException if an index or value is malformed, or the indices are not ascending
   */
  boolean read(String line, long number) {
    int comment = line.indexOf('#');
    String content = (comment < 0 ? line : line.substring(0, comment)).strip();
    if (content.isEmpty()) {
      return false;
    }
    String[] tokens = content.strip().split("\\s+", -1);
    readLabel(tokens[0], number);
    size = 0;
    for (int i = 1; i < tokens.length; i++) {
      if (!tokens[i].startsWith(QUERY + ":")) {
        add(tokens[i], number);
      }
    }
    return true;
  }

  private void readLabel(String token, long line) {
    int colon = hasWeights ? token.lastIndexOf(':') : -1;
    String text = token.substring(colon + 1);
    double number = colon < 1 ? Double.NaN : numbers.of(text);
    boolean isWeighted = !Double.isNaN(number);
    label = isWeighted ? token.substring(0, colon) : token;
    weight = isWeighted ? SampleWeights.checked(number, text, file, line) : Double.NaN;
  }

  /** Returns the sample weight; NaN if the line has none. */
  double weight() {
    return weight;
  }

  private void add(String token, long line) {
    int colon = token.indexOf(':');
    int index = colon < 1 ? -1 : index(token.substring(0, colon));
    if (index < 0) {
      throw ShareableText.attach(
          new DataException(
              "%s: row %d contains '%s'; expected index:value".formatted(file, line, token)),
          "row %d has an entry that is not index:value",
          line);
    }
    if (size > 0 && index <= indices[size - 1]) {
      throw new DataException(
          "%s: row %d has the index %d after %d; indices must be in ascending order"
              .formatted(file, line, index, indices[size - 1]));
    }
    double value = numbers.of(token.substring(colon + 1));
    if (Double.isNaN(value)) {
      throw ShareableText.attach(
          new DataException(
              "%s: row %d, feature %d contains '%s'; expected a finite number"
                  .formatted(file, line, index, token.substring(colon + 1))),
          "row %d has a value that is not a finite number",
          line);
    }
    if (size == indices.length) {
      indices = Arrays.copyOf(indices, 2 * size);
      values = Arrays.copyOf(values, 2 * size);
    }
    indices[size] = index;
    values[size++] = value;
  }

  private static int index(String text) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException noNumber) {
      return -1;
    }
  }

  String label() {
    return label;
  }

  /** Returns the number of index:value pairs. */
  int size() {
    return size;
  }

  int index(int i) {
    return indices[i];
  }

  double value(int i) {
    return values[i];
  }
}
