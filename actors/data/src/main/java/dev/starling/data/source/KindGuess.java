package dev.starling.data.source;

import dev.starling.data.DataException;
import dev.starling.data.SourceKind;
import dev.starling.data.SourceSpec;
import dev.starling.data.parquet.ParquetFile;
import dev.starling.data.table.format.PartFolder;
import dev.starling.data.text.DataFile;
import dev.starling.data.text.NumberText;
import dev.starling.data.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects from its content whether a file is a table or in LIBSVM format. Stateless. */
final class KindGuess {
  private static final int SAMPLED_LINES = 20;
  private static final int SAMPLED_CHARS = 1 << 20;

  /** A label and index:value pairs; the groups are the label and the first pair. */
  private static final Pattern PAIRS =
      Pattern.compile("(\\S+)(?:\\s+((?:qid|\\d+):\\S+)(?:\\s+(?:qid|\\d+):\\S+)*+)?");

  private static final Pattern DATE_AND_TIME =
      Pattern.compile("\\d[-/.]\\w+[-/.]\\d+,? \\d\\d?:\\d\\d");
  private static final Pattern DELIMITER = Pattern.compile("[,;|\"]");

  private KindGuess() {}

  /**
   * Detects the format from the start of a file, or of the largest part in a folder.
   *
   * @throws DataException if the file is missing or unreadable
   */
  static SourceKind of(Path file, SourceSpec source) {
    if (Files.isDirectory(file)) {
      return PartFolder.of(file).parts().stream()
          .max(PartFolder.BY_SIZE)
          .map(part -> of(part.path(), source))
          .orElse(SourceKind.TABLE);
    }

    if (ParquetFile.isParquet(file)) {
      return SourceKind.TABLE;
    }
    String ofAscii = TextFile.encodingOfAscii(requireText(file));
    String encoding = source.option("encoding").isEmpty() ? ofAscii : source.option("encoding");
    return of(TextFile.of(file, encoding));
  }

  /** Detects whether a text file is a table or in LIBSVM format. */
  static SourceKind of(TextFile text) {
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
    int votesForLibsvm = 0;
    for (String line : lines) {
      String content = line.replaceFirst("(?s)#.*", "").strip();
      Matcher pairs = PAIRS.matcher(content);
      if (!content.isEmpty() && !pairs.matches()) {
        return SourceKind.TABLE;
      }
      if (!content.isEmpty() && pairs.group(2) != null) {
        votesForLibsvm += isRowOfTable(pairs.group(1), pairs.group(2)) ? -1 : 1;
      }
    }
    return votesForLibsvm > 0 ? SourceKind.LIBSVM : SourceKind.TABLE;
  }

  /**
   * Returns whether a line that has the shape of LIBSVM's, as {@code 2024-01-31 17:30:00,0.5} does,
   * is delimited cells with a space in one of them.
   */
  private static boolean isRowOfTable(String label, String pair) {
    NumberText numbers = new NumberText(false);
    String line = label + " " + pair;
    boolean isUnparsable =
        Double.isNaN(numbers.of(pair.substring(pair.indexOf(':') + 1))) && !pair.startsWith("qid");
    return DATE_AND_TIME.matcher(line).find()
        || (isUnparsable && Double.isNaN(numbers.of(label)) && DELIMITER.matcher(line).find());
  }

  /** Rejects files in a known format that is not read, and returns the first bytes of others. */
  static byte[] requireText(Path file) {
    byte[] start = DataFile.head(file, OtherFormats.START_BYTES);
    OtherFormats.refuse(file.toString(), start);
    return start;
  }
}
