package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.table.LibsvmSamples;
import dev.starling.data.text.DataFile;
import dev.starling.data.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Tells by its content what a file of samples is. */
enum FileKind {
  /** Rows and columns. */
  TABLE("csv"),
  /** Lines of index:value. */
  LIBSVM("libsvm"),
  /** A folder of the MNIST family. */
  IMAGES("idx");

  private static final int LOOKED_AT_LINES = 20;

  /** What files begin with that people take for tables, and what to do with them. */
  private static final List<String[]> OTHERS =
      List.of(
          new String[] {"PK\003\004", "a workbook or an archive: save its sheet as CSV"},
          new String[] {"\u00D0\u00CF\u0011\u00E0", "an old Excel workbook: save its sheet as CSV"},
          new String[] {"PAR1", "a Parquet file: write it as CSV"},
          new String[] {"SQLite format 3", "an SQLite database: write the table as CSV"},
          new String[] {"\u0093NUMPY", "a NumPy array: write it with numpy.savetxt"},
          new String[] {"%PDF", "a PDF: save the table as CSV"},
          new String[] {"\u0000\u0000\b", "one of the IDX files: name the folder of all four"});

  private final String prefix;

  FileKind(String prefix) {
    this.prefix = prefix;
  }

  /** What may stand before its name in a source. */
  String prefix() {
    return prefix;
  }

  /**
   * @param encoding of its text; "" when that is to be found out
   * @throws DataException when it is not there, or nothing that can be read
   */
  static FileKind of(Path file, String encoding) {
    if (Files.isDirectory(file)) {
      return IMAGES;
    }
    requireText(file);
    return of(TextFile.of(file, encoding));
  }

  /** What a text is that is no folder of images. */
  static FileKind of(TextFile text) {
    List<String> lines = new ArrayList<>();
    try (BufferedReader reader = text.open()) {
      String line = reader.readLine();
      while (line != null && lines.size() < LOOKED_AT_LINES) {
        lines.add(line);
        line = reader.readLine();
      }
    } catch (IOException fault) {
      throw text.unreadable(fault);
    }
    return LibsvmSamples.isLikely(lines) ? LIBSVM : TABLE;
  }

  /** Refuses files that are known to be something else. */
  static void requireText(Path file) {
    String start;
    try (InputStream in = DataFile.open(file)) {
      start = new String(in.readNBytes(16), StandardCharsets.ISO_8859_1);
    } catch (IOException fault) {
      throw DataFile.unreadable(file.toString(), fault);
    }
    for (String[] other : OTHERS) {
      if (start.startsWith(other[0])) {
        throw new DataException(file + " is " + other[1]);
      }
    }
  }
}
