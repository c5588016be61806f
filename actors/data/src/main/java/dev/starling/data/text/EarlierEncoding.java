package dev.starling.data.text;

import dev.starling.data.DataSchema;
import dev.starling.data.FeatureColumn;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether a file is to be decoded as reading version 2 did. That version took some code
 * pages for windows-1252, so its models hold misspelled names and categories, which a correctly
 * decoded file would not match. A model does not record its version, but its spellings show it.
 * Stateless.
 */
final class EarlierEncoding {
  /** Bounds the search; only lines with non-ASCII characters count. */
  private static final int MAX_LINES = 10_000;

  private EarlierEncoding() {}

  /** Returns whether {@code earlier} has more of the schema's spellings than {@code latest}. */
  static boolean fitsBetter(TextFile earlier, TextFile latest, DataSchema schema) {
    List<String> spellings = new ArrayList<>(schema.target().classes());
    spellings.add(schema.target().name());
    for (FeatureColumn column : schema.columns()) {
      if (!isAscii(column.name())) {
        spellings.add(column.name());
      }
      spellings.addAll(column.categories());
    }
    spellings.removeIf(EarlierEncoding::isAscii);
    return found(earlier, spellings) > found(latest, spellings);
  }

  private static int found(TextFile file, List<String> spellings) {
    List<String> lacking = new ArrayList<>(spellings);
    try (BufferedReader reader = file.open()) {
      int lines = 0;
      while (!lacking.isEmpty() && lines < MAX_LINES) {
        String line = reader.readLine();
        if (line == null) {
          break;
        }
        if (!isAscii(line)) {
          lacking.removeIf(line::contains);
          lines++;
        }
      }
    } catch (IOException undecodable) {
      return 0;
    }
    return spellings.size() - lacking.size();
  }

  private static boolean isAscii(String text) {
    return text.chars().allMatch(c -> c < 0x80);
  }
}
