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

/** Data file formats, detected from the content. */
enum FileKind {
  /** A delimited table. */
  TABLE("csv"),
  /** Sparse lines of index:value pairs. */
  LIBSVM("libsvm"),
  /** A directory of MNIST-style IDX files. */
  IMAGES("idx");

  private static final int SAMPLED_LINES = 20;

  /** Magic numbers of unsupported formats that users mistake for tables, each with advice. */
  private static final List<String[]> OTHERS =
      List.of(
          new String[] {"PK\003\004", "a workbook or an archive: export the sheet as CSV"},
          new String[] {
            "\u00D0\u00CF\u0011\u00E0", "an old Excel workbook: export the sheet as CSV"
          },
          new String[] {"PAR1", "a Parquet file: write it as CSV"},
          new String[] {"SQLite format 3", "an SQLite database: write the table as CSV"},
          new String[] {"\u0093NUMPY", "a NumPy array: write it with numpy.savetxt"},
          new String[] {"%PDF", "a PDF: save the table as CSV"},
          new String[] {"\u0000\u0000\b", "one of the IDX files: name the folder of all four"});

  private final String prefix;

  FileKind(String prefix) {
    this.prefix = prefix;
  }

  /** Returns the format's optional prefix in a data source name. */
  String prefix() {
    return prefix;
  }

  /**
   * @param encoding the text encoding; "" to detect it
   * @throws DataException if the file is missing or unreadable
   */
  static FileKind of(Path file, String encoding) {
    if (Files.isDirectory(file)) {
      return IMAGES;
    }
    requireText(file);
    return of(TextFile.of(file, encoding));
  }

  /** Detects whether a text file is a table or in LIBSVM format. */
  static FileKind of(TextFile text) {
    List<String> lines = new ArrayList<>();
    try (BufferedReader reader = text.open()) {
      String line = reader.readLine();
      while (line != null && lines.size() < SAMPLED_LINES) {
        lines.add(line);
        line = reader.readLine();
      }
    } catch (IOException error) {
      throw text.unreadable(error);
    }
    return LibsvmSamples.isLikely(lines) ? LIBSVM : TABLE;
  }

  /** Rejects files in a known binary format. */
  static void requireText(Path file) {
    String start;
    try (InputStream in = DataFile.open(file)) {
      start = new String(in.readNBytes(16), StandardCharsets.ISO_8859_1);
    } catch (IOException error) {
      throw DataFile.unreadable(file.toString(), error);
    }
    for (String[] other : OTHERS) {
      if (start.startsWith(other[0])) {
        throw new DataException(file + " is " + other[1]);
      }
    }
  }
}
