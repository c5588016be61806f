package dev.starling.data.libsvm;

import dev.starling.data.DataException;
import dev.starling.data.sample.SampleWeights;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.ObjLongConsumer;

/**
 * Parser for one line of LIBSVM's text format, {@code label index:value index:value …}. {@code #}
 * starts a comment and {@code qid:N} is ignored. The label may be followed by a sample weight,
 * {@code label:weight}, as in XGBoost. The buffers are reused for the next line. Used by one
 * thread.
 */
final class LibsvmLine {
  private static final String QUERY = "qid:";

  private final String file;
  private final boolean hasWeights;
  private final NumberText numbers = new NumberText(false);
  private char[] chars = new char[0];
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
   * Parses the lines of a file, and passes each that holds a sample to {@code action}, with its
   * number.
   *
   * @throws DataException if an index or value is malformed, or the indices are not ascending
   */
  static void forEach(TextFile file, boolean hasWeights, ObjLongConsumer<LibsvmLine> action) {
    LibsvmLine line = new LibsvmLine(file.name(), hasWeights);
    long number = 0;
    try (BufferedReader lines = file.open()) {
      for (String text = lines.readLine(); text != null; text = lines.readLine()) {
        if (line.read(text, ++number)) {
          action.accept(line, number);
        }
      }
    } catch (IOException error) {
      throw file.unreadable(error);
    }
  }

  private boolean read(String line, long number) {
    int comment = line.indexOf('#');
    String content = (comment < 0 ? line : line.substring(0, comment)).strip();
    if (content.isEmpty()) {
      return false;
    }
    if (chars.length < content.length()) {
      chars = new char[content.length()];
    }
    content.getChars(0, content.length(), chars, 0);
    int end = tokenEnd(0, content.length());
    readLabel(content.substring(0, end), number);
    size = 0;
    while (end < content.length()) {
      int start = end + 1;
      end = tokenEnd(start, content.length());
      if (end > start && !content.startsWith(QUERY, start)) {
        add(content, start, end, number);
      }
    }
    return true;
  }

  private int tokenEnd(int start, int length) {
    int end = start;
    while (end < length && chars[end] != ' ' && (chars[end] < '\t' || chars[end] > '\r')) {
      end++;
    }
    return end;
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

  private void add(String content, int start, int end, long line) {
    int colon = content.indexOf(':', start);
    int index = colon <= start || colon >= end ? -1 : index(content, start, colon);
    if (index < 0) {
      throw new DataException(
              "%s: row %d contains '%s'; expected index:value"
                  .formatted(file, line, content.substring(start, end)))
          .sharing("row %d has an entry that is not index:value", line);
    }
    if (size > 0 && index <= indices[size - 1]) {
      throw new DataException(
          "%s: row %d has the index %d after %d; indices must be in ascending order"
              .formatted(file, line, index, indices[size - 1]));
    }
    double value = numbers.of(chars, colon + 1, end);
    if (Double.isNaN(value)) {
      throw new DataException(
              "%s: row %d, feature %d contains '%s'; expected a finite number"
                  .formatted(file, line, index, content.substring(colon + 1, end)))
          .sharing("row %d has a value that is not a finite number", line);
    }
    if (size == indices.length) {
      indices = Arrays.copyOf(indices, 2 * size);
      values = Arrays.copyOf(values, 2 * size);
    }
    indices[size] = index;
    values[size++] = value;
  }

  private static int index(String text, int from, int to) {
    try {
      return Integer.parseInt(text, from, to, 10);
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
