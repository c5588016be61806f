package dev.starling.ops.predict;

import dev.starling.data.sample.PredictionInput.Cells;
import dev.starling.data.text.OutputCodec;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.agrona.ExpandableArrayBuffer;

/** Writes predictions as lines of UTF-8 text, and flushes the stream after each chunk. */
final class TextPredictions implements PredictionWriter {
  private static final int EXPECTED_FIELD_BYTES = 8;

  private final LineSyntax syntax;
  private final List<String> delimiters;
  private final OutputCodec codec;
  private final OutputStream out;
  private boolean hasBegun;

  TextPredictions(LineSyntax syntax, OutputCodec codec, OutputStream out) {
    this.syntax = syntax;
    this.codec = codec;
    this.out = out;
    delimiters = syntax.delimiters();
  }

  @Override
  public Encoded encode(RowChunk chunk, Predictor answers) {
    Lines lines = new Lines(chunk, answers);
    int rows = chunk.rows();
    for (int row = 0; row < rows; row++) {
      lines.add(row);
    }
    byte[] bytes = codec.compress(lines.text.byteArray(), lines.length);
    return () -> write(bytes);
  }

  @Override
  public void finish() throws IOException {
    write(new byte[0]);
  }

  /** The header waits for the first rows, so that an invalid input leaves no output. */
  private void write(byte[] bytes) throws IOException {
    if (!hasBegun) {
      hasBegun = true;
      byte[] header = utf8(syntax.header());
      out.write(codec.compress(header, header.length));
    }
    out.write(bytes);
    out.flush();
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** The text of one chunk. */
  private final class Lines {
    private final Predictor answers;
    private final int[][] codes;

    /** By column and code: the formatted value, after its delimiter. */
    private final byte[][][] fields;

    /** The delimiter before each probability, and the end of the line. */
    private final byte[][] tail;

    private final ExpandableArrayBuffer text;
    private int length;

    Lines(RowChunk chunk, Predictor answers) {
      this.answers = answers;
      int columns = delimiters.size() - answers.classes().size() - 1;
      codes = new int[columns][];
      fields = new byte[columns][][];
      for (int column = 0; column < columns; column++) {
        Cells cells = column < columns - 1 ? chunk.column(column) : answers.predictions();
        String delimiter = delimiters.get(column);
        codes[column] = cells.codes();
        fields[column] = new byte[cells.values().size()][];
        Arrays.setAll(
            fields[column], code -> utf8(delimiter.concat(syntax.cell(cells.values().get(code)))));
      }
      tail = delimiters.stream().skip(columns).map(TextPredictions::utf8).toArray(byte[][]::new);
      text = new ExpandableArrayBuffer(chunk.rows() * delimiters.size() * EXPECTED_FIELD_BYTES);
    }

    void add(int row) {
      for (int column = 0; column < fields.length; column++) {
        put(fields[column][codes[column][row]]);
      }
      for (int label = 0; label < tail.length - 1; label++) {
        put(tail[label]);
        put(utf8(syntax.probability(answers.probability(row, label))));
      }
      put(tail[tail.length - 1]);
    }

    private void put(byte[] bytes) {
      text.putBytes(length, bytes);
      length += bytes.length;
    }
  }
}
