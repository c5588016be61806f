package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.table.LibsvmSamples;
import dev.starling.data.text.DataFile;
import dev.starling.data.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Data file formats, detected from the content. */
enum FileKind {
  /** A table: delimited, JSON lines or ARFF. */
  TABLE("csv"),
  /** Sparse lines of index:value pairs. */
  LIBSVM("libsvm"),
  /** A directory of MNIST-style IDX files. */
  IMAGES("idx");

  private static final int SAMPLED_LINES = 20;
  private static final int SAMPLED_CHARS = 1 << 20;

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
      long chars = 0;
      while (line != null && lines.size() < SAMPLED_LINES && chars < SAMPLED_CHARS) {
        lines.add(line);
        chars += line.length();
        line = reader.readLine();
      }
    } catch (IOException error) {
      throw text.unreadable(error);
    }
    return LibsvmSamples.isLikely(lines) ? LIBSVM : TABLE;
  }

  /** Rejects files in a known format that is not read. */
  static void requireText(Path file) {
    try (InputStream in = DataFile.open(file)) {
      OtherFormats.refuse(file.toString(), in.readNBytes(OtherFormats.START_BYTES));
    } catch (IOException error) {
      throw DataFile.unreadable(file.toString(), error);
    }
  }
}
